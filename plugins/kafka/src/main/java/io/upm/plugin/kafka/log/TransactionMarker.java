package io.upm.plugin.kafka.log;

import java.io.IOException;
import java.util.Optional;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;

/**
 * The control batch that ends a transaction in one partition.
 *
 * @param timestamp when the partition's leader wrote it, in milliseconds since 1970
 */
public record TransactionMarker(
    long producerId, short producerEpoch, long timestamp, boolean commits, int coordinatorEpoch) {
  /** Returns empty for other batches, and for a marker that compaction has emptied. */
  public static Optional<TransactionMarker> of(BatchCursor batch) throws IOException {
    if (!batch.isControl() || batch.recordCount() == 0) {
      return Optional.empty();
    }
    Record control = batch.records().iterator().next();
    EndTransactionMarker end = EndTransactionMarker.deserialize(control);
    return Optional.of(
        new TransactionMarker(
            batch.producerId(),
            batch.producerEpoch(),
            batch.maxTimestamp(),
            end.controlType() == ControlRecordType.COMMIT,
            end.coordinatorEpoch()));
  }

  public TransactionMarker aborting() {
    return new TransactionMarker(
        producerId, producerEpoch, timestamp, /* commits= */ false, coordinatorEpoch);
  }

  /** Returns it as a batch of the first leader epoch. */
  public MemoryRecords at(long offset) {
    var end =
        new EndTransactionMarker(
            commits ? ControlRecordType.COMMIT : ControlRecordType.ABORT, coordinatorEpoch);
    return MemoryRecords.withEndTransactionMarker(
        offset, timestamp, /* partitionLeaderEpoch= */ 0, producerId, producerEpoch, end);
  }
}
