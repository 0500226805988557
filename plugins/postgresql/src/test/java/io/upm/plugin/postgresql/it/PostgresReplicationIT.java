package io.upm.plugin.postgresql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.topology.NodeReports;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.config.PostgresRevisedDefaults;
import io.upm.plugin.postgresql.replication.CloneStandby;
import io.upm.spi.capability.TargetSession;
import io.upm.testkit.DataSafety;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the lifecycle of a set of three in mode rpl_sync. Each scenario leaves the set healthy. */
class PostgresReplicationIT {
  private PostgresLoop loop;
  private List<PostgresUnit> units;
  private int rows;

  static List<String> images() {
    return PostgresUnit.IMAGES.oldestUnlessLong();
  }

  @ParameterizedTest
  @MethodSource("images")
  void losesNothing(String image) throws Exception {
    units =
        IntStream.range(0, 3)
            .parallel()
            .mapToObj(one -> new PostgresUnit(image, PostgresEngine.SYNC, one, 0))
            .toList();
    try (var made = new PostgresLoop(units)) {
      loop = made;
      units.forEach(unit ->
          unit.parameters()
              .putAll(
                  Map.of(
                      "wal_keep_size",
                      "48MB",
                      "max_slot_wal_keep_size",
                      "64MB",
                      "max_connections",
                      "40")));
      units.forEach(unit ->
          PostgresRevisedDefaults.ALL.forEach(one -> unit.parameters().putAll(one.parameters())));
      units.parallelStream().forEach(PostgresUnit::start);
      loop.settle();
      loop.primary().sql("CREATE TABLE t (id int)");
      isWell("new");
      findsItsPrimaryOnTheVolumesOfADeletedSet();
      switchesOverAfterALongWrite();
      rewindsAPrimaryThatWasKilledWithACommitOfItsOwn();
      skipsATimelineThatALostPrimaryMayHaveHad();
      lowersASettingOnThePrimaryFirst();
      fillsAStandbyWhoseWalIsGone();
      deletesNothingForADonorThatIsNoPrimary();
      keepsTheDataOfOneThatWasPromotedMeanwhile();
      fillsAStandbyDuringManySubtransactions();
    }
  }

  private void isWell(String story) {
    loop.settle();
    loop.primary().sql("INSERT INTO t VALUES (%d)".formatted(++rows));
    for (PostgresUnit unit : units) {
      DataSafety.verify(
          "%s has exactly the acknowledged rows".formatted(unit.endpoint().name()),
          () ->
              await()
                  .atMost(PostgresUnit.PATIENCE)
                  .ignoreExceptions()
                  .untilAsserted(() ->
                      assertThat(unit.value("SELECT count(*) FROM t"))
                          .as(story + "\n" + loop)
                          .isEqualTo("" + rows)));
    }
    System.out.println(story + ": " + loop.journal());
    loop.journal().clear();
  }

  private void findsItsPrimaryOnTheVolumesOfADeletedSet() {
    PostgresUnit former = loop.primary();
    former.stop();
    former.start();
    await()
        .atMost(PostgresUnit.PATIENCE)
        .until(() -> former.value("SELECT count(*) FROM pg_stat_replication").equals("2"));

    loop = new PostgresLoop(units);
    loop.settle();

    assertThat(loop.journal()).noneMatch(step -> step.startsWith("clone"));
    isWell("without memory");
  }

  private void switchesOverAfterALongWrite() {
    PostgresUnit old = loop.primary();
    var write =
        CompletableFuture.runAsync(
            () -> old.sql("INSERT INTO t VALUES (-3) RETURNING pg_sleep(600)"));
    String pid =
        await()
            .atMost(PostgresUnit.PATIENCE)
            .until(
                () ->
                    old.value(
                        "SELECT pid FROM pg_stat_activity WHERE wait_event = 'PgSleep' AND query_start < now() - interval '2 s'"),
                found -> !found.isEmpty());
    loop.follow(PostgresLoop.set(units).withRestarting("pg-0"));
    String advice =
        loop.settleWaiting("session %s on pg-0 has ended its long write".formatted(pid)).unblock();
    assertThat(loop.memory().intent()).isEmpty();

    assertThat(advice).contains("upm run pg-0 terminate-session session=" + pid + "@");
    old.run("terminate-session", new TargetSession(advice.substring(advice.indexOf('=') + 1)));
    assertThat(write).failsWithin(PostgresUnit.PATIENCE);
    loop.settle();
    loop.follow(PostgresLoop.set(units));

    assertThat(loop.memory().source()).as(loop::toString).contains("pg-1");
    assertThat(loop.journal()).doesNotContain("clone pg-0");
    isWell("switchover");
  }

  private void rewindsAPrimaryThatWasKilledWithACommitOfItsOwn() {
    PostgresUnit old = loop.primary();
    List<PostgresUnit> others = loop.standbys();
    // In PostgreSQL 15, pg_rewind reads a server's timeline from its last checkpoint.
    old.sql("CHECKPOINT");
    others.parallelStream().forEach(PostgresUnit::stop);
    var commit = CompletableFuture.runAsync(() -> old.sql("INSERT INTO t VALUES (-1)"));
    DataSafety.verify(
        "a primary without standbys acknowledges no commit",
        () ->
            await()
                .atMost(PostgresUnit.PATIENCE)
                .until(() ->
                    old.value("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'")
                        .equals("1")));
    old.kill();
    DataSafety.verify(
        "the commit that no standby has is never acknowledged",
        () -> assertThat(commit).failsWithin(PostgresUnit.PATIENCE));

    others.getFirst().start();
    loop.settleWaiting(
        "only %s may have its last commits".formatted(others.getLast().endpoint().name()));
    others.getLast().start();
    loop.until(_ -> NodeReports.anyTakesWrites(loop.lastReport().nodes()));
    old.start();
    DataSafety.verify(
        "the old primary does not start as a second primary",
        () ->
            assertThat(old.value("SELECT pg_is_in_recovery()"))
                .as("it starts as a standby")
                .isEqualTo("t"));
    isWell("failover");

    Map<String, String> told = loop.results().getLast().values();
    assertThat(told).as(loop.results().toString()).containsKey("divergedAt");
    assertThat(old.layout().data().resolveSibling(told.get("replaced"))).isNotEmptyDirectory();
  }

  private void skipsATimelineThatALostPrimaryMayHaveHad() {
    PostgresUnit old = loop.primary();
    int before = Integer.parseInt(loop.memory().fact("timeline").orElseThrow());
    old.kill();
    old.start();
    loop.until(_ -> loop.memory().fact("timeline").equals(Optional.of("" + (before + 1))));
    old.sql("SELECT pg_promote()");
    String history = "pg_wal/%08X.history".formatted(before + 1);
    String forks = old.value("SELECT encode(pg_read_binary_file('%s'), 'hex')".formatted(history));
    old.box().signal("STOP");
    loop.until(_ -> !loop.primary().equals(old));
    PostgresUnit astray =
        loop.standbys().stream().filter(one -> !one.equals(old)).findFirst().orElseThrow();
    hasFetched(astray, history, forks);
    loop.until(_ -> loop.journal().contains("restart-as-standby " + astray.endpoint().name()));
    old.box().signal("CONT");

    assertThat(loop.report(loop.memory().source().orElseThrow()).details())
        .containsEntry("timeline", before + 2);
    isWell("frozen");
  }

  /** Simulates a standby that lost its primary right after it had received this history file. */
  private static void hasFetched(PostgresUnit standby, String file, String hex) {
    Path path = standby.layout().data().resolve(file);
    standby.sql(
        "COPY (SELECT 1) TO PROGRAM $$cat >/dev/null; echo %s | base64 -d >%s.new; mv %<s.new %<s$$"
            .formatted(Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hex)), path));
    await()
        .atMost(PostgresUnit.PATIENCE)
        .until(() ->
            standby.log().contains("new target timeline is " + Integer.parseInt(file, 7, 15, 16)));
  }

  private void lowersASettingOnThePrimaryFirst() {
    units.forEach(unit -> unit.parameters().put("max_connections", "30"));
    for (PostgresUnit unit :
        Stream.concat(loop.standbys().stream(), Stream.of(loop.primary())).toList()) {
      unit.stop();
      assertThat(unit.start().value("SHOW max_connections")).isEqualTo("40");
    }
    loop.until(
        _ -> units.stream().allMatch(unit -> unit.value("SHOW max_connections").equals("30")));
    isWell("lowered");
  }

  private void fillsAStandbyWhoseWalIsGone() {
    PostgresUnit away = loop.standbys().getFirst();
    away.stop();
    for (int file = 0; file < 7; file++) {
      loop.primary()
          .sql(
              "SELECT pg_logical_emit_message(false, 'a', 'b')",
              "SELECT pg_switch_wal()",
              "CHECKPOINT");
    }
    away.start();
    loop.settle();

    assertThat(loop.journal()).contains("clone " + away.endpoint().name());
    assertThat(loop.results().getLast().values())
        .as("the previous data are deleted: %s", loop.results().getLast())
        .doesNotContainKey("replaced");
    isWell("WAL gone");
  }

  private CloneStandby.Parameters dataOf(PostgresUnit donor) {
    var at = donor.endpoint();
    return new CloneStandby.Parameters(
        at.name(), "true", at.host(), "" + at.port(), "delete", "" + loop.memory().epoch());
  }

  private void deletesNothingForADonorThatIsNoPrimary() {
    List<PostgresUnit> standbys = loop.standbys();

    assertThatThrownBy(() -> standbys.getFirst().run("clone", dataOf(standbys.getLast())))
        .hasMessageContaining("is no longer the primary");
  }

  private void keepsTheDataOfOneThatWasPromotedMeanwhile() {
    PostgresUnit promoted = loop.standbys().getFirst();
    promoted.sql("SELECT pg_promote()");

    assertThat(promoted.run("clone", dataOf(loop.primary())).values()).containsKey("replaced");
    promoted.start();
    isWell("promoted by hand");
  }

  private void fillsAStandbyDuringManySubtransactions() throws SQLException {
    PostgresUnit filled = loop.standbys().getFirst();
    try (var session = loop.primary().session("postgres")) {
      session.run("BEGIN");
      for (int one = 0; one < 70; one++) {
        session.run("SAVEPOINT s");
        session.run("INSERT INTO public.t VALUES (-2)");
      }
      filled.run("clone", dataOf(loop.primary()));
      session.run("ROLLBACK");
    }
    loop.primary().sql("CHECKPOINT");
    filled.start();
    isWell("subtransactions");
  }
}
