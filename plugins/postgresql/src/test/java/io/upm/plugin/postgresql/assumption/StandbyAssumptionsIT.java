package io.upm.plugin.postgresql.assumption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.postgresql.archive.TimelineHistory;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.plugin.postgresql.replication.LastWal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the assumptions about replication on a server of each major version. The tests restart the
 * server, so it is not shared.
 */
class StandbyAssumptionsIT {
  private static final String WAITING = " FROM pg_stat_activity WHERE wait_event = 'SyncRep'";

  static List<String> images() {
    return PostgresUnit.IMAGES.all();
  }

  @ParameterizedTest
  @MethodSource("images")
  void hold(String image) {
    try (var unit = new PostgresUnit(image).start()) {
      // PostgresAct: set_config_option makes a placeholder, which ALTER SYSTEM needs before 17.
      unit.sql(
          "CREATE TABLE t (id int)",
          "CREATE UNLOGGED TABLE u AS SELECT 1 AS id",
          "RESET upm.epoch",
          "ALTER SYSTEM SET upm.epoch = '7'",
          "ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 (upm_)'",
          "CHECKPOINT",
          "SELECT pg_reload_conf()");
      assertThat(StandbyStart.epoch(unit.layout().data())).isEqualTo(7);
      unit.stop();
      unit.start();
      assertThat(unit.value("SELECT count(*) FROM u")).isEqualTo("1");
      aCancelledCommitSucceedsWithoutAStandby(unit);
      aShutdownAcknowledgesNoCommitThatWaits(unit);
      aPromotionLeavesOutTimelinesThatHaveAHistoryFile(unit);
      assertThat(unit.value("SELECT count(*) FROM u"))
          .as("a start as a standby empties unlogged tables")
          .isEqualTo("0");
    }
  }

  private static CompletableFuture<Void> waitingCommit(PostgresUnit unit) {
    var commit = CompletableFuture.runAsync(() -> unit.sql("INSERT INTO t VALUES (1)"));
    await()
        .atMost(PostgresUnit.PATIENCE)
        .until(() -> unit.value("SELECT count(*)" + WAITING).equals("1"));
    return commit;
  }

  /**
   * This is the first documented exception to the durability guarantee. See SyncRepWaitForLSN in
   * syncrep.c.
   */
  private static void aCancelledCommitSucceedsWithoutAStandby(PostgresUnit unit) {
    var commit = waitingCommit(unit);
    assertThat(unit.value("SELECT count(*) FROM t"))
        .as("nobody sees it while it waits")
        .isEqualTo("0");
    unit.sql("SELECT pg_cancel_backend(pid)" + WAITING);
    assertThat(commit).succeedsWithin(PostgresUnit.PATIENCE);
  }

  /** Switchovers and the shutdown of a partitioned primary rely on this. See SyncRepWaitForLSN. */
  private static void aShutdownAcknowledgesNoCommitThatWaits(PostgresUnit unit) {
    var commit = waitingCommit(unit);
    unit.stop();
    assertThat(commit).failsWithin(PostgresUnit.PATIENCE);
    StandbyStart.createStandbySignal(unit.layout().data());
    assertThat(unit.start().value("SELECT count(*) FROM t"))
        .as("it is there nevertheless")
        .isEqualTo("2");
  }

  /**
   * PostgresReader and PostgresFailover rely on this. See WaitForWALToBecomeAvailable and
   * findNewestTimeLine.
   */
  private static void aPromotionLeavesOutTimelinesThatHaveAHistoryFile(PostgresUnit unit) {
    await()
        .atMost(PostgresUnit.PATIENCE)
        .until(() ->
            unit.value("SELECT wait_event FROM pg_stat_activity WHERE backend_type = 'startup'")
                .equals("RecoveryRetrieveRetryInterval"));
    assertThat(unit.value("SELECT pg_last_wal_receive_lsn()")).isEmpty();
    unit.sql(
        "COPY (SELECT '%s') TO '%s/pg_wal/00000002.history'"
            .formatted(TimelineHistory.SKIPPED_TIMELINE, unit.layout().data()),
        "SELECT pg_promote()");
    assertThat(unit.value("SELECT pg_walfile_name(pg_current_wal_lsn())")).startsWith("00000003");
  }

  /** LastWal relies on this. See XLogRecord in xlogrecord.h, and CheckPoint in pg_control.h. */
  @ParameterizedTest
  @MethodSource("images")
  void onlyAShutdownCheckpointCountsAsTheLastWal(String image) {
    try (var unit = new PostgresUnit(image).start()) {
      unit.sql("SELECT pg_switch_wal()", "CHECKPOINT");
      assertThat(endsTheWal(unit, "(pg_control_checkpoint()).checkpoint_lsn + 120")).isEqualTo("f");
      unit.stop();
      StandbyStart.createStandbySignal(unit.layout().data());
      assertThat(endsTheWal(unit.start(), "pg_last_wal_replay_lsn()")).isEqualTo("t");
    }
  }

  private static String endsTheWal(PostgresUnit unit, String position) {
    return unit.value(
        LastWal.IS_RECEIVED.replace(
            "pg_stat_get_wal_receiver()",
            "(SELECT 'streaming' AS status, 1 AS received_tli, %s AS flushed_lsn) receiver"
                .formatted(position)));
  }
}
