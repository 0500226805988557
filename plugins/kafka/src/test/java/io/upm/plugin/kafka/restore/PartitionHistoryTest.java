package io.upm.plugin.kafka.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.archive.ArchivePosition;
import io.upm.plugin.kafka.archive.Extent;
import io.upm.plugin.kafka.archive.PartitionEntry;
import io.upm.plugin.kafka.archive.Watermark;
import io.upm.plugin.kafka.log.PartitionId;
import io.upm.plugin.kafka.restore.PartitionHistory.Bounds;
import io.upm.spi.store.Encoding.Compression;
import io.upm.spi.store.StoredObject;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class PartitionHistoryTest {
  private static final PartitionId ID = new PartitionId(new Uuid(1, 2), 0);
  private static final long TARGET = 100_000;

  private final PartitionHistory history = new PartitionHistory(TARGET);
  private int number;

  private static Extent extent(long from, long to) {
    return new Extent(
        new Extent.DataObject(new StoredObject("data", 1, "", 1, ""), Compression.NONE, true),
        0,
        1,
        from,
        to);
  }

  private List<Extent> round(long time, int leaderEpoch, long from, long to, Watermark... marks) {
    return accept(
        time,
        new ArchivePosition(leaderEpoch, 0, to, leaderEpoch, 0, time),
        from,
        false,
        PartitionEntry.NO_GAP,
        marks);
  }

  private List<Extent> accept(
      long time,
      ArchivePosition position,
      long from,
      boolean restarts,
      long gapSince,
      Watermark... marks) {
    var entry =
        new PartitionEntry(
            ID,
            position,
            from,
            restarts,
            gapSince,
            List.of(extent(from, position.end())),
            List.of(marks));
    return history.accept(entry, Instant.ofEpochMilli(time), number++);
  }

  @Test
  void theWatermarksAroundTheTargetBoundTheEnd() {
    round(90_000, 0, 0, 10, new Watermark(10, 90_000, 90_000));
    round(
        120_000,
        0,
        10,
        50,
        new Watermark(20, 99_500, 99_500),
        new Watermark(25, 100_500, 100_500),
        new Watermark(30, 101_500, 101_500),
        new Watermark(50, 119_000, 120_000));

    assertThat(history.bounds()).extracting(Bounds::lower, Bounds::upper).containsExactly(20L, 30L);
    assertThat(history.lacksRecords()).isFalse();
    assertThat(round(150_000, 0, 50, 60)).as("what a later round adds").isEmpty();
  }

  @Test
  void theArchiveMustReachBeyondTheTarget() {
    round(TARGET + 1999, 0, 0, 10);
    assertThat(history.isArchivedPastTarget()).isFalse();
    round(TARGET + 2000, 0, 10, 10);
    assertThat(history.isArchivedPastTarget()).isTrue();
  }

  @Test
  void anOverlapAndAPreviousLeaderAddNothing() {
    round(30_000, 1, 0, 10);

    assertThat(round(31_000, 2, 5, 10)).isEmpty();
    assertThat(round(32_000, 1, 10, 20)).isEmpty();
    assertThat(round(60_000, 2, 8, 15)).containsExactly(extent(8, 15));
  }

  @Test
  void missingOffsetsMatterUntilTheRetentionHasPassedThem() {
    round(30_000, 0, 0, 10);
    round(60_000, 0, 20, 30);
    assertThat(history.lacksRecords()).isTrue();

    accept(90_000, new ArchivePosition(0, 20, 30, 0, 0, 90_000), 30, false, PartitionEntry.NO_GAP);
    assertThat(history.lacksRecords()).isFalse();
    assertThat(history.needs(extent(0, 10), 0)).isFalse();
  }

  @Test
  void anUncleanElectionBeforeTheTargetReplacesTheEarlierRecords() {
    round(30_000, 0, 0, 10, new Watermark(10, 29_000, 30_000));
    accept(
        60_000,
        new ArchivePosition(1, 0, 7, 1, 0, 60_000),
        0,
        true,
        30_000,
        new Watermark(7, 59_000, 60_000));

    assertThat(history.needs(extent(0, 10), 0)).isFalse();
    assertThat(history.needs(extent(0, 7), 1)).isTrue();
    assertThat(history.bounds().upper()).isEqualTo(7);
    assertThat(history.lacksRecords()).isFalse();
  }

  @Test
  void aTargetBetweenTheLastRoundAndAnUncleanElectionIsLost() {
    round(90_000, 0, 0, 10);
    accept(120_000, new ArchivePosition(1, 0, 7, 1, 0, 120_000), 0, true, 90_000);

    assertThat(history.lacksRecords()).isTrue();
  }
}
