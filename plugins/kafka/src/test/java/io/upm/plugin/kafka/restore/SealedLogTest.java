package io.upm.plugin.kafka.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.archive.Extent;
import io.upm.plugin.kafka.log.BatchCursor;
import io.upm.plugin.kafka.log.Segment;
import io.upm.plugin.kafka.log.TransactionMarker;
import io.upm.spi.store.Encoding.Compression;
import io.upm.spi.store.StoredObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cuts one partition at a target, while its transactions are in different stages. */
class SealedLogTest {
  private static final long TARGET = 100_000;
  private static final long PRODUCER = 7;
  private static final byte PREPARE_COMMIT = 2;
  private static final byte COMPLETE_COMMIT = 4;

  @TempDir Path folder;
  private final ByteBuffer batches = ByteBuffer.allocate(10_000);
  private final TransactionOutcomes outcomes = new TransactionOutcomes(TARGET);
  private long end;

  private void record(long time, long producer, int epoch) {
    boolean isTransactional = producer != RecordBatch.NO_PRODUCER_ID;
    MemoryRecordsBuilder batch =
        MemoryRecords.builder(
            ByteBuffer.allocate(200),
            RecordBatch.CURRENT_MAGIC_VALUE,
            org.apache.kafka.common.compress.Compression.NONE,
            TimestampType.CREATE_TIME,
            end++,
            RecordBatch.NO_TIMESTAMP,
            producer,
            (short) epoch,
            isTransactional ? 0 : RecordBatch.NO_SEQUENCE,
            isTransactional,
            5);
    batch.append(time, null, new byte[] {1});
    batches.put(batch.build().buffer());
  }

  private void plain(long time) {
    record(time, RecordBatch.NO_PRODUCER_ID, RecordBatch.NO_PRODUCER_EPOCH);
  }

  private void commitMarker(long time, int epoch) {
    batches.put(new TransactionMarker(PRODUCER, (short) epoch, time, true, 0).at(end++).buffer());
  }

  private void coordinator(byte status, long time, int epoch, int protocol) {
    outcomes.add(
        new TransactionLogValue()
            .setProducerId(PRODUCER)
            .setProducerEpoch((short) epoch)
            .setClientTransactionVersion((short) protocol)
            .setTransactionStatus(status)
            .setTransactionStartTimestampMs(time - 50)
            .setTransactionLastUpdateTimestampMs(time)
            .setTransactionPartitions(
                List.of(
                    new TransactionLogValue.PartitionsSchema()
                        .setTopic("orders")
                        .setPartitionIds(List.of(0)))));
  }

  /** Returns the kind of each batch that remains. */
  private List<String> seal(long lower) throws IOException {
    Path object =
        Files.write(folder.resolve("object"), Arrays.copyOf(batches.array(), batches.position()));
    var stored = new StoredObject("object", batches.position(), "", batches.position(), "");
    var staged = new StagedLog(folder.resolve("orders-0"));
    staged.append(
        object,
        new Extent(
            new Extent.DataObject(stored, Compression.NONE, true), 0, batches.position(), 0, end));
    var bounds = new PartitionHistory.Bounds(0, lower, end, TARGET, TARGET + 30_000);
    var kinds = new ArrayList<String>();
    for (Segment segment :
        SealedLog.of(
                staged,
                bounds,
                outcomes.in(new TopicPartition("orders", 0)),
                Instant.ofEpochMilli(TARGET))
            .segments()) {
      for (RecordBatch batch :
          MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment.file())))
              .batches()) {
        batch.ensureValid();
        assertThat(batch.partitionLeaderEpoch()).isZero();
      }
      try (BatchCursor cursor = BatchCursor.open(segment.file())) {
        while (cursor.next()) {
          assertThat(cursor.baseOffset()).isEqualTo(kinds.size());
          kinds.add(
              TransactionMarker.of(cursor)
                  .map(marker -> marker.commits() ? "commit" : "abort")
                  .orElse("record"));
        }
      }
    }
    return kinds;
  }

  @Test
  void theFirstLaterRecordEndsIt() throws IOException {
    plain(TARGET);
    plain(TARGET + 1);
    plain(TARGET - 5);

    assertThat(seal(0)).containsExactly("record");
  }

  @Test
  void aTimestampThatTheWatermarksDisproveIsIgnored() throws IOException {
    plain(TARGET + 500);
    plain(TARGET + 86_400_000);
    plain(TARGET + 500);

    assertThat(seal(1)).containsExactly("record", "record");
  }

  @Test
  void anOpenTransactionIsAborted() throws IOException {
    record(TARGET - 10, PRODUCER, 0);

    assertThat(seal(1)).containsExactly("record", "abort");
  }

  @Test
  void aPreparedTransactionIsCommittedWithAllItsRecords() throws IOException {
    record(TARGET - 10, PRODUCER, 0);
    plain(TARGET + 5);
    record(TARGET - 9, PRODUCER, 0);
    coordinator(PREPARE_COMMIT, TARGET - 1, 1, 2);

    assertThat(seal(0)).containsExactly("record", "record", "record", "commit");
  }

  @Test
  void aCommitAfterTheTargetIsUndoneAlthoughTheBrokersClockIsBehind() throws IOException {
    record(TARGET - 300, PRODUCER, 0);
    commitMarker(TARGET - 200, 1);
    coordinator(PREPARE_COMMIT, TARGET + 1, 1, 2);

    assertThat(seal(2)).containsExactly("record", "abort");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void theNextTransactionOfAProducerDoesNotGetTheLastOnesOutcome(int protocol) throws IOException {
    int step = protocol / 2;
    record(TARGET - 100, PRODUCER, 0);
    coordinator(PREPARE_COMMIT, TARGET - 60, step, protocol);
    commitMarker(TARGET - 55, step);
    coordinator(COMPLETE_COMMIT, TARGET - 50, step, protocol);
    record(TARGET - 10, PRODUCER, step);
    coordinator(PREPARE_COMMIT, TARGET + 40, 2 * step, protocol);
    commitMarker(TARGET + 45, 2 * step);

    assertThat(seal(0)).containsExactly("record", "commit", "record", "abort");
  }
}
