package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.archive.ArchiveWindow;
import io.upm.plugin.kafka.log.BatchCursor;
import io.upm.plugin.kafka.log.Segment;
import io.upm.plugin.kafka.log.TransactionMarker;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue;
import org.jspecify.annotations.Nullable;

/**
 * Decides which transactions a restore commits, for all partitions alike. A transaction is
 * committed if its coordinator had prepared its commit by the target. No consumer saw it before
 * that, and all its records were replicated then.
 *
 * <p>A producer's transactions follow each other, so it needs only each producer's last one before
 * the target and its first one after it. A marker belongs to one of them by its epoch. The older
 * protocol keeps the epoch, and then the marker's time decides, with half of the time between two
 * commits as the tolerance for the brokers' clocks.
 */
final class TransactionOutcomes {
  private static final byte PREPARE_COMMIT = 2;
  private static final byte PREPARE_ABORT = 3;
  private static final byte COMPLETE_COMMIT = 4;
  private static final byte COMPLETE_ABORT = 5;

  private final long target;
  private final Map<Long, Producer> producers = new HashMap<>();

  /**
   * A transaction whose outcome its coordinator has decided.
   *
   * @param markersSince no earlier transaction has a marker with this epoch from then on
   * @param committed the partitions in which it commits; none if it aborts
   */
  private record Prepared(short epoch, long markersSince, Set<TopicPartition> committed) {
    boolean precedesOrHas(TransactionMarker marker) {
      return marker.producerEpoch() > epoch
          || (marker.producerEpoch() == epoch && marker.timestamp() >= markersSince);
    }

    boolean stillCommitsIn(TopicPartition partition, Optional<TransactionMarker> lastMarker) {
      return committed.contains(partition) && lastMarker.filter(this::precedesOrHas).isEmpty();
    }
  }

  private static final class Producer {
    private @Nullable Prepared last;
    private @Nullable Prepared next;
    private @Nullable Short completedEpoch;
    private long completedAt;
  }

  /** Takes the target in milliseconds since 1970. */
  TransactionOutcomes(long target) {
    this.target = target;
  }

  /** Reads a partition of the coordinators' topic. */
  void read(List<Segment> segments) throws IOException {
    for (Segment segment : segments) {
      try (BatchCursor batches = BatchCursor.open(segment.file())) {
        while (batches.next()) {
          for (Record stored : batches.records()) {
            if (stored.hasValue()) {
              var input = new ByteBufferAccessor(stored.value());
              add(new TransactionLogValue(input, input.readShort()));
            }
          }
        }
      }
    }
  }

  void add(TransactionLogValue state) {
    long time = state.transactionLastUpdateTimestampMs();
    switch (state.transactionStatus()) {
      case PREPARE_COMMIT, PREPARE_ABORT -> {
        Producer producer = producers.computeIfAbsent(state.producerId(), _ -> new Producer());
        if (producer.next == null && time <= target) {
          producer.last = prepared(producer, state);
        } else if (producer.next == null) {
          producer.next = prepared(producer, state);
        }
      }
      case COMPLETE_COMMIT, COMPLETE_ABORT -> {
        Producer producer = producers.computeIfAbsent(state.producerId(), _ -> new Producer());
        producer.completedEpoch = state.producerEpoch();
        producer.completedAt = time;
        if (time < target - ArchiveWindow.MARGIN.toMillis()) {
          // Each of its partitions has its marker.
          producer.last = null;
        }
      }
      default -> {}
    }
  }

  private static Prepared prepared(Producer producer, TransactionLogValue state) {
    boolean hasOwnEpoch =
        state.clientTransactionVersion() >= 2
            || (producer.completedEpoch != null
                && producer.completedEpoch != state.producerEpoch());
    long previousEnd =
        producer.completedEpoch == null
            ? state.transactionStartTimestampMs()
            : producer.completedAt;
    Set<TopicPartition> committed =
        Stream.ofNullable(state.transactionPartitions())
            .filter(_ -> state.transactionStatus() == PREPARE_COMMIT)
            .flatMap(List::stream)
            .flatMap(topic ->
                topic.partitionIds().stream()
                    .map(index -> new TopicPartition(topic.topic(), index)))
            .collect(Collectors.toSet());
    return new Prepared(
        state.producerEpoch(),
        hasOwnEpoch
            ? Long.MIN_VALUE
            : Math.ceilDiv(previousEnd + state.transactionLastUpdateTimestampMs(), 2),
        committed);
  }

  /** Returns the outcomes in a partition that is cut at the target. */
  InPartition in(TopicPartition partition) {
    return new InPartition() {
      @Override
      public boolean isBeforeTarget(TransactionMarker marker) {
        return producerOf(marker.producerId())
            .map(one -> one.next)
            .filter(next -> next.precedesOrHas(marker))
            .isEmpty();
      }

      @Override
      public boolean commitsOpen(long producerId, Optional<TransactionMarker> lastMarker) {
        return producerOf(producerId)
            .map(one -> one.last)
            .filter(last -> last.stillCommitsIn(partition, lastMarker))
            .isPresent();
      }
    };
  }

  /** Returns those in a partition that was deleted at the target, and so got no later marker. */
  InPartition inDeleted(TopicPartition partition) {
    return new InPartition() {
      @Override
      public boolean isBeforeTarget(TransactionMarker marker) {
        return true;
      }

      @Override
      public boolean commitsOpen(long producerId, Optional<TransactionMarker> lastMarker) {
        return producerOf(producerId).stream()
            .flatMap(one -> Stream.of(one.last, one.next))
            .anyMatch(one -> one != null && one.stillCommitsIn(partition, lastMarker));
      }
    };
  }

  private Optional<Producer> producerOf(long id) {
    return Optional.ofNullable(producers.get(id));
  }

  /** The outcomes of one partition's transactions. */
  interface InPartition {
    /** Whether a marker keeps its outcome. Otherwise its transaction is aborted. */
    boolean isBeforeTarget(TransactionMarker marker);

    /**
     * Whether a transaction without a marker is committed.
     *
     * @param lastMarker the producer's last one in the partition
     */
    boolean commitsOpen(long producerId, Optional<TransactionMarker> lastMarker);
  }
}
