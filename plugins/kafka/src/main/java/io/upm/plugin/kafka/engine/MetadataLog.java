package io.upm.plugin.kafka.engine;

import io.upm.plugin.kafka.log.BatchCursor;
import io.upm.plugin.kafka.log.LocalLog;
import io.upm.plugin.kafka.log.MetadataTail;
import io.upm.plugin.kafka.log.Segment;
import io.upm.plugin.kit.topology.NamesFact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.ControlRecordUtils;

/**
 * The end of a node's metadata log, and the voters according to it. Kafka reports these only while
 * there is a leader, so they are read from the files.
 *
 * @param voters directory ids by node id; empty for a node that has fetched nothing yet
 */
public record MetadataLog(int epoch, long endOffset, Map<Integer, String> voters) {
  /** The health fact of a node whose log has stopped growing, as it does without a quorum. */
  public static final String FACT = "stalledMetadata";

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
    Path partition = directory.resolve(MetadataTail.PARTITION);
    var log = new MetadataLog(0, 0, Map.of());
    if (Files.notExists(partition)) {
      return log;
    }
    List<Path> snapshots = MetadataTail.snapshots(partition);
    if (!snapshots.isEmpty()) {
      String[] name = String.valueOf(snapshots.getLast().getFileName()).split("[-.]", -1);
      log =
          new MetadataLog(
              Integer.parseInt(name[1]),
              Long.parseLong(name[0]),
              log.continuedBy(snapshots.getLast()).voters());
    }
    for (Segment segment : new LocalLog(partition).segmentsFrom(0)) {
      log = log.continuedBy(segment.file());
    }
    return log;
  }

  /**
   * Only control batches are decoded. One that is cut short or damaged ends the file, as it does
   * for Kafka.
   */
  private MetadataLog continuedBy(Path file) throws IOException {
    MetadataLog log = this;
    try (BatchCursor batches = BatchCursor.open(file)) {
      while (batches.next()) {
        Map<Integer, String> latest = log.voters();
        if (batches.isControl() && batches.size() < LARGEST_CONTROL_BATCH) {
          if (!batches.isIntact()) {
            break;
          }
          latest = voters(batches, latest);
        }
        log = new MetadataLog(batches.leaderEpoch(), batches.nextOffset(), latest);
      }
    }
    return log;
  }

  private static Map<Integer, String> voters(BatchCursor batch, Map<Integer, String> before)
      throws IOException {
    Map<Integer, String> voters = before;
    for (var control : batch.records()) {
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
