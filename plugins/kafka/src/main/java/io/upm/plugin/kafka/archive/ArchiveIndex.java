package io.upm.plugin.kafka.archive;

import static io.upm.plugin.kafka.log.BinaryFiles.readId;
import static io.upm.plugin.kafka.log.BinaryFiles.readList;
import static io.upm.plugin.kafka.log.BinaryFiles.writeId;
import static io.upm.plugin.kafka.log.BinaryFiles.writeList;

import io.upm.plugin.kafka.archive.Extent.DataObject;
import io.upm.plugin.kafka.config.ExcludedTopics;
import io.upm.plugin.kafka.log.BinaryFiles;
import io.upm.plugin.kafka.log.PartitionId;
import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.spi.store.Encoding.Compression;
import io.upm.spi.store.StoredObject;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The content of a round or a backup. A round also repeats its broker's earlier positions, journal
 * and gaps, so that the newest one is all that an archiver must read.
 */
public record ArchiveIndex(
    Instant time,
    ExcludedTopics excluded,
    List<PartitionEntry> entries,
    List<JournalEntry> journal,
    List<Gap> gaps) {
  /** The name of its object. */
  public static final String NAME = "index";

  /** Returns an index without a journal and gaps. */
  public static ArchiveIndex of(
      Instant time, ExcludedTopics excluded, List<PartitionEntry> entries) {
    return new ArchiveIndex(time, excluded, entries, List.of(), List.of());
  }

  public Map<PartitionId, ArchivePosition> positions() {
    return entries.stream()
        .filter(entry -> !entry.position().equals(ArchivePosition.NONE))
        .collect(Collectors.toMap(PartitionEntry::id, PartitionEntry::position));
  }

  public List<DataObject> objects() {
    return entries.stream()
        .flatMap(entry -> entry.extents().stream())
        .map(Extent::object)
        .distinct()
        .toList();
  }

  public void write(Path file) throws IOException {
    var numbers = new HashMap<DataObject, Integer>();
    try (DataOutputStream out = BinaryFiles.create(file)) {
      out.writeLong(time.toEpochMilli());
      BinaryFiles.writeText(out, excluded.patterns());
      writeList(
          out,
          objects(),
          object -> {
            numbers.put(object, numbers.size());
            write(out, object);
          });
      writeList(out, entries, entry -> write(out, entry, numbers));
      writeList(
          out,
          journal,
          entry -> {
            out.writeLong(entry.time().toEpochMilli());
            out.writeUTF(entry.name());
            writeId(out, entry.topic());
            out.writeLong(entry.records());
          });
      writeList(
          out, gaps, gap -> writeLongs(out, gap.from().toEpochMilli(), gap.until().toEpochMilli()));
    }
  }

  private static void write(DataOutputStream out, DataObject object) throws IOException {
    StoredObject stored = object.stored();
    out.writeUTF(stored.key());
    out.writeLong(stored.storedBytes());
    out.writeUTF(stored.storedSha256());
    out.writeLong(stored.bytes());
    out.writeUTF(stored.sha256());
    out.writeUTF(object.compression().name());
    out.writeBoolean(object.isExclusive());
  }

  private static void write(
      DataOutputStream out, PartitionEntry entry, Map<DataObject, Integer> numbers)
      throws IOException {
    ArchivePosition position = entry.position();
    writeId(out, entry.id().topic());
    out.writeInt(entry.id().index());
    out.writeInt(position.leaderEpoch());
    writeLongs(out, position.logStart(), position.end());
    out.writeInt(position.lastEpoch());
    writeLongs(out, position.completeFrom(), position.through(), entry.from());
    out.writeBoolean(entry.restarts());
    out.writeLong(entry.gapSince());
    writeList(
        out,
        entry.extents(),
        extent -> {
          out.writeInt(Objects.requireNonNull(numbers.get(extent.object())));
          writeLongs(out, extent.position(), extent.length(), extent.from(), extent.to());
        });
    writeList(
        out,
        entry.watermarks(),
        mark -> writeLongs(out, mark.offset(), mark.since(), mark.until()));
  }

  private static void writeLongs(DataOutputStream out, long... values) throws IOException {
    for (long value : values) {
      out.writeLong(value);
    }
  }

  public static ArchiveIndex read(Path file) throws IOException {
    return BinaryFiles.read(
        file,
        in -> {
          Instant time = readTime(in);
          var excluded = new ExcludedTopics(BinaryFiles.readText(in));
          List<DataObject> objects = readList(in, ArchiveIndex::readObject);
          return new ArchiveIndex(
              time,
              excluded,
              readList(in, _ -> readEntry(in, objects)),
              readList(
                  in, _ -> new JournalEntry(readTime(in), in.readUTF(), readId(in), in.readLong())),
              readList(in, _ -> new Gap(readTime(in), readTime(in))));
        });
  }

  private static Instant readTime(DataInputStream in) throws IOException {
    return Instant.ofEpochMilli(in.readLong());
  }

  private static DataObject readObject(DataInputStream in) throws IOException {
    return new DataObject(
        new StoredObject(in.readUTF(), in.readLong(), in.readUTF(), in.readLong(), in.readUTF()),
        Compression.valueOf(in.readUTF()),
        in.readBoolean());
  }

  private static PartitionEntry readEntry(DataInputStream in, List<DataObject> objects)
      throws IOException {
    return new PartitionEntry(
        new PartitionId(readId(in), in.readInt()),
        new ArchivePosition(
            in.readInt(), in.readLong(), in.readLong(), in.readInt(), in.readLong(), in.readLong()),
        in.readLong(),
        in.readBoolean(),
        in.readLong(),
        readList(
            in,
            _ ->
                new Extent(
                    objects.get(in.readInt()),
                    in.readLong(),
                    in.readLong(),
                    in.readLong(),
                    in.readLong())),
        readList(in, _ -> new Watermark(in.readLong(), in.readLong(), in.readLong())));
  }
}
