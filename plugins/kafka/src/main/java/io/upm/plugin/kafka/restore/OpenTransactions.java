package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.log.BatchCursor;
import io.upm.plugin.kafka.log.TransactionMarker;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;

/** Tracks the transactions of one partition while its batches are read in order. */
final class OpenTransactions {
  private final SequencedMap<Long, Open> open = new LinkedHashMap<>();
  private final Map<Long, TransactionMarker> lastMarkers = new HashMap<>();

  /**
   * A transaction without a marker.
   *
   * @param end the offset after its last batch
   */
  record Open(long producerId, short producerEpoch, long firstOffset, long end, long records) {}

  /** Adds a batch that is no marker. */
  void add(BatchCursor batch) {
    if (batch.isTransactional() && !batch.isControl() && batch.recordCount() > 0) {
      open.merge(
          batch.producerId(),
          new Open(
              batch.producerId(),
              batch.producerEpoch(),
              batch.baseOffset(),
              batch.nextOffset(),
              batch.recordCount()),
          (old, added) ->
              new Open(
                  old.producerId(),
                  added.producerEpoch(),
                  old.firstOffset(),
                  added.end(),
                  old.records() + added.records()));
    }
  }

  /** Returns the transaction that a marker ends, unless that has no records here. */
  Optional<Open> end(TransactionMarker marker) {
    lastMarkers.put(marker.producerId(), marker);
    return Optional.ofNullable(open.remove(marker.producerId()));
  }

  /** Returns them in the order of their first offsets. */
  List<Open> all() {
    return List.copyOf(open.values());
  }

  OptionalLong firstOffset() {
    return open.isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(open.firstEntry().getValue().firstOffset());
  }

  boolean commits(Open transaction, TransactionOutcomes.InPartition outcomes) {
    return outcomes.commitsOpen(
        transaction.producerId(), Optional.ofNullable(lastMarkers.get(transaction.producerId())));
  }
}
