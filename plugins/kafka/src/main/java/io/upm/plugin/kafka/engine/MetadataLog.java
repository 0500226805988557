package io.upm.plugin.kafka.engine;

import io.upm.plugin.kit.topology.NamesFact;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.ControlRecordUtils;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;

/**
 * The end of a node's metadata log, and the voters according to it. Kafka reports these only while
 * there is a leader, so they are read from the files.
 *
 * @param voters directory ids by node id; empty for a node that has fetched nothing yet
 */
public record MetadataLog(int epoch, long endOffset, Map<Integer, String> voters) {
  /** The health fact of a node whose log has stopped growing, as it does without a quorum. */
  public static final String FACT = "stalledMetadata";

  static final String PARTITION = "__cluster_metadata-0";

  private static final int LENGTH_AT = 8;
  private static final int EPOCH_AT = 12;
  private static final int FORMAT_AT = 16;
  private static final int FORMAT = 2;
  private static final int CHECKSUM_AT = 17;
  private static final int ATTRIBUTES_AT = 21;
  private static final int LAST_OFFSET_DELTA_AT = 23;
  private static final int CONTROL_FLAG = 0x20;
  private static final int HEADER = DefaultRecordBatch.RECORD_BATCH_OVERHEAD;
  private static final int LARGEST_CONTROL_BATCH = 1 << 20;

  public static MetadataLog parse(String text) {
    String[] fields = text.split(" ", -1);
    var voters = new TreeMap<Integer, String>();
    for (String voter : NamesFact.split(fields[2])) {
      String[] parts = voter.split(":", 2);
      voters.put(Integer.valueOf(parts[0]), parts[1]);
    }
    return new MetadataLog(Integer.parseInt(fields[0]), Long.parseLong(fields[1]), voters);
  }

  public String text() {
    return "%s %s %s"
        .formatted(
            epoch,
            endOffset,
            new TreeMap<>(voters)
                .entrySet().stream()
                    .map(voter -> voter.getKey() + ":" + voter.getValue())
                    .collect(Collectors.joining(",")));
  }

  /** Reads the newest snapshot and all segments of a {@code metadata.log.dir}. */
  static MetadataLog read(Path directory) throws IOException {
    Path partition = directory.resolve(PARTITION);
    var log = new MetadataLog(0, 0, Map.of());
    List<Path> snapshots = files(partition, "\\d+-\\d+\\.checkpoint");
    if (!snapshots.isEmpty()) {
      String[] name = String.valueOf(snapshots.getLast().getFileName()).split("[-.]", -1);
      log =
          new MetadataLog(
              Integer.parseInt(name[1]),
              Long.parseLong(name[0]),
              log.continuedBy(snapshots.getLast()).voters());
    }
    for (Path segment : files(partition, "\\d+\\.log")) {
      log = log.continuedBy(segment);
    }
    return log;
  }

  private static List<Path> files(Path directory, String pattern) throws IOException {
    if (Files.notExists(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> String.valueOf(file.getFileName()).matches(pattern))
          .sorted()
          .toList();
    }
  }

  /**
   * Only control batches are decoded. One that is cut short or damaged ends the file, as it does
   * for Kafka.
   */
  private MetadataLog continuedBy(Path file) throws IOException {
    MetadataLog log = this;
    long left = Files.size(file);
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      var header = ByteBuffer.allocate(HEADER);
      while (in.readNBytes(header.array(), 0, HEADER) == HEADER) {
        int size = Records.LOG_OVERHEAD + header.getInt(LENGTH_AT);
        if (size < HEADER || size > left) {
          break;
        }
        left -= size;
        Map<Integer, String> latest = log.voters();
        if ((header.getShort(ATTRIBUTES_AT) & CONTROL_FLAG) != 0 && size < LARGEST_CONTROL_BATCH) {
          var batch =
              ByteBuffer.allocate(size).put(header.array()).put(in.readNBytes(size - HEADER));
          if (!isIntact(batch)) {
            break;
          }
          latest = voters(batch, latest);
        } else {
          in.skipNBytes(size - HEADER);
        }
        long end = header.getLong(0) + header.getInt(LAST_OFFSET_DELTA_AT) + 1;
        log = new MetadataLog(header.getInt(EPOCH_AT), end, latest);
      }
    }
    return log;
  }

  /** The checksum covers all that follows it. */
  private static boolean isIntact(ByteBuffer batch) {
    var checksum = new CRC32C();
    checksum.update(batch.array(), ATTRIBUTES_AT, batch.position() - ATTRIBUTES_AT);
    return batch.get(FORMAT_AT) == FORMAT && batch.getInt(CHECKSUM_AT) == (int) checksum.getValue();
  }

  private static Map<Integer, String> voters(ByteBuffer batch, Map<Integer, String> before) {
    Map<Integer, String> voters = before;
    for (var control : MemoryRecords.readableRecords(batch.flip()).records()) {
      if (ControlRecordType.parse(control.key()) == ControlRecordType.KRAFT_VOTERS) {
        voters =
            ControlRecordUtils.deserializeVotersRecord(control.value()).voters().stream()
                .collect(
                    Collectors.toMap(
                        VotersRecord.Voter::voterId, one -> one.voterDirectoryId().toString()));
      }
    }
    return voters;
  }
}
