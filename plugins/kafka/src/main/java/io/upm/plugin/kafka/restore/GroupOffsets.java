package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.log.BatchCursor;
import io.upm.plugin.kafka.log.BinaryFiles;
import io.upm.plugin.kafka.log.Segment;
import io.upm.plugin.kafka.log.TransactionMarker;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;

/** Reads the consumer groups' positions from one sealed partition of their coordinators' topic. */
final class GroupOffsets {
  /** The first two types of keys are those of committed offsets, and have the same fields. */
  private static final short LAST_OFFSET_KEY_TYPE = 1;

  private final Set<String> topics;
  private final long deletionsUntil;
  private final Map<OffsetCommitKey, Commit> committed = new HashMap<>();
  private final Map<Long, Map<OffsetCommitKey, Commit>> pending = new HashMap<>();

  /** A position, or its deletion, and where the coordinator has logged that. */
  private record Commit(long logOffset, Optional<OffsetAndMetadata> position) {}

  /** One group's positions. They have no leader epochs, which a restored partition lacks. */
  record Group(String id, Map<TopicPartition, OffsetAndMetadata> positions) {
    void write(DataOutputStream out) throws IOException {
      BinaryFiles.writeText(out, id);
      BinaryFiles.writeList(
          out,
          positions.entrySet(),
          one -> {
            out.writeUTF(one.getKey().topic());
            out.writeInt(one.getKey().partition());
            out.writeLong(one.getValue().offset());
            BinaryFiles.writeText(out, one.getValue().metadata());
          });
    }

    static Group read(DataInputStream in) throws IOException {
      String id = BinaryFiles.readText(in);
      return new Group(
          id,
          BinaryFiles.readList(
                  in,
                  _ ->
                      Map.entry(
                          new TopicPartition(in.readUTF(), in.readInt()),
                          new OffsetAndMetadata(in.readLong(), BinaryFiles.readText(in))))
              .stream()
              .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }
  }

  /**
   * @param topics the names of the restored topics
   * @param deletionsUntil later deletions of positions are ignored, because a topic's own causes
   *     them
   */
  GroupOffsets(Set<String> topics, long deletionsUntil) {
    this.topics = topics;
    this.deletionsUntil = deletionsUntil;
  }

  List<Group> read(List<Segment> segments) throws IOException {
    for (Segment segment : segments) {
      try (BatchCursor batches = BatchCursor.open(segment.file())) {
        while (batches.next()) {
          apply(batches);
        }
      }
    }
    var groups = new TreeMap<String, Map<TopicPartition, OffsetAndMetadata>>();
    committed.forEach((key, commit) ->
        commit
            .position()
            .ifPresent(position ->
                groups
                    .computeIfAbsent(key.group(), _ -> new HashMap<>())
                    .put(new TopicPartition(key.topic(), key.partition()), position)));
    return groups.entrySet().stream().map(one -> new Group(one.getKey(), one.getValue())).toList();
  }

  private void apply(BatchCursor batch) throws IOException {
    if (batch.isControl()) {
      TransactionMarker.of(batch).ifPresent(this::endTransaction);
      return;
    }
    Map<OffsetCommitKey, Commit> target =
        batch.isTransactional()
            ? pending.computeIfAbsent(batch.producerId(), _ -> new HashMap<>())
            : committed;
    for (Record stored : batch.records()) {
      var input = new ByteBufferAccessor(stored.key());
      if (input.readShort() <= LAST_OFFSET_KEY_TYPE
          && (stored.hasValue() || stored.timestamp() <= deletionsUntil)) {
        var key = new OffsetCommitKey(input, OffsetCommitKey.LOWEST_SUPPORTED_VERSION);
        if (topics.contains(key.topic())) {
          target.put(key, new Commit(stored.offset(), positionOf(stored)));
        }
      }
    }
  }

  private static Optional<OffsetAndMetadata> positionOf(Record stored) {
    if (!stored.hasValue()) {
      return Optional.empty();
    }
    var input = new ByteBufferAccessor(stored.value());
    var value = new OffsetCommitValue(input, input.readShort());
    return value.offset() < 0
        ? Optional.empty()
        : Optional.of(new OffsetAndMetadata(value.offset(), value.metadata()));
  }

  /** As for the coordinator, the position that was logged last wins. */
  private void endTransaction(TransactionMarker marker) {
    Map<OffsetCommitKey, Commit> ended = pending.remove(marker.producerId());
    if (ended != null && marker.commits()) {
      ended.forEach((key, commit) ->
          committed.merge(
              key, commit, BinaryOperator.maxBy(Comparator.comparingLong(Commit::logOffset))));
    }
  }
}
