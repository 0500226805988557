package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.archive.ArchiveWindow;
import io.upm.plugin.kafka.log.BatchCursor;
import io.upm.plugin.kafka.log.Segment;
import io.upm.plugin.kafka.log.TransactionMarker;
import io.upm.plugin.kafka.restore.PartitionHistory.Bounds;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Finds the offset at which a partition ends at a target.
 *
 * <p>The watermarks around the target bound it. Between them, the first batch with a later
 * timestamp ends the partition, but not before the last batch of a transaction that is committed.
 */
record LogCut(Bounds bounds, TransactionOutcomes.InPartition outcomes) {
  private static final long CLOCK_TOLERANCE = ArchiveWindow.MARGIN.toMillis() / 2;

  long findEnd(List<Segment> segments) throws IOException {
    if (bounds.lower() == bounds.upper()) {
      return bounds.upper();
    }
    var transactions = new OpenTransactions();
    long firstLate = bounds.upper();
    long needed = bounds.lower();
    scan:
    for (Segment segment : segments) {
      try (BatchCursor batches = BatchCursor.open(segment.file())) {
        while (batches.next() && batches.baseOffset() < bounds.upper()) {
          Optional<TransactionMarker> marker = TransactionMarker.of(batches);
          boolean isLate = batches.baseOffset() >= bounds.lower() && isLate(batches.maxTimestamp());
          if (isLate) {
            firstLate = Math.min(firstLate, batches.baseOffset());
          }
          if (marker.isEmpty()) {
            transactions.add(batches);
          } else if (isLate && marker.get().timestamp() > bounds.target() + CLOCK_TOLERANCE) {
            // The coordinators' records that were read may not reach its transaction.
            break scan;
          } else if (transactions.end(marker.get()).isPresent()
              && outcomes.isBeforeTarget(marker.get())) {
            needed = Math.max(needed, batches.nextOffset());
          }
        }
      }
    }
    return transactions.all().stream()
        .filter(open -> transactions.commits(open, outcomes))
        .mapToLong(OpenTransactions.Open::end)
        .reduce(Math.max(needed, firstLate), Math::max);
  }

  /** A timestamp after the batch was seen is the producer's choice, and says nothing. */
  private boolean isLate(long timestamp) {
    return timestamp > bounds.target() && timestamp - CLOCK_TOLERANCE <= bounds.observedUntil();
  }
}
