package io.upm.plugin.kafka.metric;

import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;

/**
 * A consumer group's position in one partition.
 *
 * @param log empty if the partition has no leader, or the leader didn't answer
 */
record PartitionLag(ConsumerGroup group, TopicPartition partition, Optional<OffsetRange> log) {
  /** The offset of a partition's first record, and the one after its last. */
  record OffsetRange(long start, long end) {}

  /** Why a lag is unknown. */
  enum Unknown {
    NO_COMMIT("no_commit", "no committed offset"),
    OUT_OF_RANGE("out_of_range", "offset out of range"),
    UNAVAILABLE("unavailable", "no answer from a leader");

    final String label;
    final String text;

    Unknown(String label, String text) {
      this.label = label;
      this.text = text;
    }
  }

  Optional<Long> committed() {
    return Optional.ofNullable(group.committed().get(partition));
  }

  boolean isAssigned() {
    return group.assigned().contains(partition);
  }

  long storedRecords() {
    return log.map(range -> range.end() - range.start()).orElse(0L);
  }

  /** Includes records that the retention has deleted, so that a growing lag stays visible. */
  OptionalLong records() {
    if (log.isEmpty()) {
      return OptionalLong.empty();
    }
    long end = log.get().end();
    long position = committed().orElse(storedRecords() == 0 ? end : Long.MAX_VALUE);
    return position <= end ? OptionalLong.of(end - position) : OptionalLong.empty();
  }

  Optional<Unknown> unknown() {
    if (log.isEmpty()) {
      return Optional.of(Unknown.UNAVAILABLE);
    }
    if (committed().isEmpty()) {
      return storedRecords() == 0 ? Optional.empty() : Optional.of(Unknown.NO_COMMIT);
    }
    return committed()
        .filter(offset -> offset < log.get().start() || offset > log.get().end())
        .map(_ -> Unknown.OUT_OF_RANGE);
  }
}
