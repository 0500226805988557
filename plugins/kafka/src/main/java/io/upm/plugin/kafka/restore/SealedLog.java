package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.log.BatchCursor;
import io.upm.plugin.kafka.log.LocalLog;
import io.upm.plugin.kafka.log.Segment;
import io.upm.plugin.kafka.log.SegmentIndexes;
import io.upm.plugin.kafka.log.TransactionMarker;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Turns downloaded segments into a partition that a broker can open, and that is the same on all
 * replicas. It cuts them at an offset, ends every transaction, and writes the indexes. Each batch
 * gets the leader epoch 0, with which a new partition begins.
 */
final class SealedLog {
  private final Path directory;
  private final TransactionOutcomes.InPartition outcomes;
  private final OpenTransactions transactions = new OpenTransactions();
  private final List<Segment> segments = new ArrayList<>();
  private long records;

  private SealedLog(Path directory, TransactionOutcomes.InPartition outcomes) {
    this.directory = directory;
    this.outcomes = outcomes;
  }

  static SealedLog of(
      StagedLog staged,
      PartitionHistory.Bounds bounds,
      TransactionOutcomes.InPartition outcomes,
      Instant time)
      throws IOException {
    long end = new LogCut(bounds, outcomes).findEnd(staged.segments());
    var log = new SealedLog(staged.directory(), outcomes);
    for (Segment segment : staged.segments()) {
      if (segment.baseOffset() < end) {
        log.add(segment, end, outcomes::isBeforeTarget);
      } else {
        Files.delete(segment.file());
      }
    }
    log.begin(log.endOpenTransactions(end, time));
    return log;
  }

  List<Segment> segments() {
    return List.copyOf(segments);
  }

  /** Returns the number of its records, without those of aborted transactions. */
  long records() {
    return records;
  }

  private void add(Segment segment, long end, Predicate<TransactionMarker> keepsOutcome)
      throws IOException {
    segments.add(segment);
    try (BatchCursor batches = BatchCursor.openForUpdate(segment.file());
        var indexes = new SegmentIndexes(segment)) {
      while (batches.next() && batches.baseOffset() < end) {
        batches.setLeaderEpoch(0);
        indexes.add(batches);
        transactions.add(batches);
        records += batches.isControl() ? 0 : batches.recordCount();
        Optional<TransactionMarker> marker = TransactionMarker.of(batches);
        if (marker.isPresent()) {
          endTransaction(batches, marker.get(), keepsOutcome.test(marker.get()), indexes);
        }
      }
      batches.truncate();
    }
  }

  private void endTransaction(
      BatchCursor batch, TransactionMarker marker, boolean keepsOutcome, SegmentIndexes indexes)
      throws IOException {
    Optional<OpenTransactions.Open> ended = transactions.end(marker);
    if (marker.commits() && !keepsOutcome) {
      batch.replace(marker.aborting().at(batch.baseOffset()));
    }
    if (ended.isPresent() && !(marker.commits() && keepsOutcome)) {
      records -= ended.get().records();
      indexes.addAborted(
          marker.producerId(),
          ended.get().firstOffset(),
          batch.baseOffset(),
          transactions.firstOffset().orElse(batch.nextOffset()));
    }
  }

  /** An open transaction would block consumers forever. Returns the offset after the markers. */
  private long endOpenTransactions(long end, Instant time) throws IOException {
    List<OpenTransactions.Open> open = transactions.all();
    if (open.isEmpty()) {
      return end;
    }
    Segment markers = Segment.in(directory, end);
    long offset = end;
    try (FileChannel file =
        FileChannel.open(markers.file(), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      for (OpenTransactions.Open one : open) {
        new TransactionMarker(
                one.producerId(),
                one.producerEpoch(),
                time.toEpochMilli(),
                transactions.commits(one, outcomes),
                /* coordinatorEpoch= */ 0)
            .at(offset++)
            .writeFullyTo(file);
      }
    }
    add(markers, offset, _ -> true);
    return offset;
  }

  /** An empty active segment keeps the end offset, also of a partition without records. */
  private void begin(long end) throws IOException {
    Segment active = Segment.in(directory, end);
    Files.createFile(active.file());
    new SegmentIndexes(active).close();
    long start = segments.isEmpty() ? end : segments.getFirst().baseOffset();
    // The lines are the format, the number of epochs, and each epoch with its first offset.
    Files.writeString(directory.resolve(LocalLog.EPOCHS_FILE), "0\n1\n0 " + start + "\n");
  }
}
