package io.upm.plugin.kafka.restore;

import static io.upm.plugin.kafka.log.BinaryFiles.readList;
import static io.upm.plugin.kafka.log.BinaryFiles.readText;
import static io.upm.plugin.kafka.log.BinaryFiles.writeList;
import static io.upm.plugin.kafka.log.BinaryFiles.writeText;

import io.upm.plugin.kafka.log.BinaryFiles;
import io.upm.plugin.kafka.log.PartitionId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;

/**
 * The topics that a restore or a recovery creates, as one broker has staged them.
 *
 * @param source identifies the backup
 * @param fingerprint is equal on brokers that have cut the partitions alike
 * @param records those of the partitions of which this broker is the first replica
 * @param notes complete sentences about what is missing
 */
record ImportPlan(
    String source, String fingerprint, List<Topic> topics, long records, List<String> notes) {
  /** A topic, with the name that it had. */
  record Topic(Uuid id, String name, Map<String, String> configs, List<Partition> partitions) {}

  /**
   * One of its partitions.
   *
   * @param minEnd it has at least the records before this offset
   * @param maxEnd it has no record from this offset on
   */
  record Partition(
      PartitionId id, List<Integer> replicas, long logStart, long minEnd, long maxEnd) {}

  /** Returns the brokers that have a replica. */
  SortedSet<Integer> brokers() {
    return topics.stream()
        .flatMap(topic -> topic.partitions().stream())
        .flatMap(one -> one.replicas().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  void write(Path file) throws IOException {
    try (DataOutputStream out = BinaryFiles.create(file)) {
      out.writeUTF(source);
      out.writeUTF(fingerprint);
      writeList(out, topics, topic -> write(out, topic));
      out.writeLong(records);
      writeList(out, notes, note -> writeText(out, note));
    }
  }

  private static void write(DataOutputStream out, Topic topic) throws IOException {
    BinaryFiles.writeId(out, topic.id());
    out.writeUTF(topic.name());
    writeList(
        out,
        topic.configs().entrySet(),
        config -> {
          out.writeUTF(config.getKey());
          writeText(out, config.getValue());
        });
    writeList(
        out,
        topic.partitions(),
        partition -> {
          out.writeInt(partition.id().index());
          writeList(out, partition.replicas(), out::writeInt);
          out.writeLong(partition.logStart());
          out.writeLong(partition.minEnd());
          out.writeLong(partition.maxEnd());
        });
  }

  static ImportPlan read(Path file) throws IOException {
    return BinaryFiles.read(
        file,
        in ->
            new ImportPlan(
                in.readUTF(),
                in.readUTF(),
                readList(in, ImportPlan::readTopic),
                in.readLong(),
                readList(in, BinaryFiles::readText)));
  }

  private static Topic readTopic(DataInputStream in) throws IOException {
    Uuid id = BinaryFiles.readId(in);
    return new Topic(
        id,
        in.readUTF(),
        readList(in, _ -> Map.entry(in.readUTF(), readText(in))).stream()
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)),
        readList(
            in,
            _ ->
                new Partition(
                    new PartitionId(id, in.readInt()),
                    readList(in, DataInputStream::readInt),
                    in.readLong(),
                    in.readLong(),
                    in.readLong())));
  }
}
