package io.upm.plugin.postgresql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.host.capability.CapabilityActions;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.replication.ReleaseStart;
import io.upm.plugin.postgresql.standby.PostgresStandby;
import io.upm.records.standby.StandbyCodec;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.NodeReport;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A clean restart of the primary keeps unlogged tables, unless another server has taken over. */
class UnloggedTablesIT {
  private static final String ROWS = "SELECT count(*) FROM staging";

  private static PostgresLoop startSet(int count, String mode) {
    var loop =
        new PostgresLoop(
            IntStream.range(0, count)
                .parallel()
                .mapToObj(one ->
                    new PostgresUnit(PostgresUnit.IMAGES.all().getLast(), mode, one, 0).start())
                .toList());
    loop.settle();
    loop.primary().sql("CREATE UNLOGGED TABLE staging AS SELECT generate_series(1, 1000) AS id");
    return loop;
  }

  private static boolean isHeld(PostgresUnit unit) {
    return unit.lifecycle().awaits(unit.instance()).isPresent();
  }

  @Test
  void keepsThemInASetOfOneUnitUntilItCrashes() {
    try (PostgresLoop loop = startSet(1, PostgresEngine.ASYNC)) {
      PostgresUnit unit = loop.primary();
      for (int restart = 0; restart < 2; restart++) {
        unit.stop();
        assertThat(isHeld(unit)).isTrue();
        loop.settle();
        assertThat(unit.value(ROWS)).isEqualTo("1000");
      }

      unit.kill();
      assertThat(isHeld(unit)).isFalse();
      assertThat(unit.start().value("SELECT pg_is_in_recovery()")).isEqualTo("t");
    }
  }

  @Test
  void handsOverToAnotherSetOnlyWithoutLogicalSlotsOrWithConsent() {
    try (var unit = new PostgresUnit(PostgresUnit.IMAGES.all().getLast())) {
      unit.parameters().put("wal_level", "logical");
      unit.start().sql("SELECT pg_create_physical_replication_slot('physical')");
      var engine = new PostgresStandby(unit.agent());
      assertThat(engine.handoverObstacle(unit.instance())).isEmpty();

      unit.sql("SELECT pg_create_logical_replication_slot('debezium', 'pgoutput')");
      assertThat(engine.handoverObstacle(unit.instance()).orElseThrow())
          .contains("logical slots debezium")
          .endsWith("upm.io/omit=logical-slots");

      unit.become(
          unit.instance().version(), StandbyCodec.encodeOmitted("logical-slots"), List.of());
      assertThat(engine.handoverObstacle(unit.instance())).isEmpty();
    }
  }

  @Test
  void handsOverToAnotherSetOnlyWithoutRowsOrWithConsent() {
    try (var unit = new PostgresUnit(PostgresUnit.IMAGES.all().getLast()).start()) {
      var engine = new PostgresStandby(unit.agent());
      unit.sql("CREATE UNLOGGED TABLE staging (id serial PRIMARY KEY, note text)");
      assertThat(engine.handoverObstacle(unit.instance())).isEmpty();

      unit.sql("INSERT INTO staging DEFAULT VALUES");
      assertThat(engine.handoverObstacle(unit.instance()).orElseThrow())
          .endsWith("upm.io/omit=unlogged-rows");
      assertThatThrownBy(() -> unit.run("finish-log-archive", new CapabilityActions.None()))
          .hasMessageContaining("Unlogged tables have rows");

      unit.become(
          unit.instance().version(), StandbyCodec.encodeOmitted("unlogged-rows"), List.of());
      assertThat(engine.handoverObstacle(unit.instance())).isEmpty();
    }
  }

  @Test
  void keepsThemOverAHibernationButNeverResumesAfterAFailover() {
    try (PostgresLoop loop = startSet(3, PostgresEngine.SYNC)) {
      PostgresUnit first = loop.primary();
      List<PostgresUnit> standbys = loop.standbys();
      standbys.forEach(PostgresUnit::stop);
      first.stop();
      loop.until(_ -> first.box().isRunning());
      standbys.forEach(PostgresUnit::start);
      loop.settle();
      assertThat(loop.primary()).isEqualTo(first);
      assertThat(first.value(ROWS)).isEqualTo("1000");
      first.sql("CREATE TABLE later AS SELECT 1 AS id");
      await()
          .atMost(PostgresUnit.PATIENCE)
          .until(() -> standbys.getFirst().value("SELECT to_regclass('later')"), "later"::equals);

      first.become(
          first.instance().version(),
          StandbyCodec.encodeOmitted("unlogged-rows"),
          first.instance().peers());
      loop.settle();
      first.stop();
      loop.disconnectAgent(first);
      loop.until(_ -> !loop.primary().equals(first) && loop.memory().intent().isEmpty());
      loop.connectAgents();
      loop.until(_ -> first.box().isRunning());
      assertThat(first.value("SELECT pg_is_in_recovery()")).isEqualTo("t");
      loop.settle();
      assertThat(first.value("SELECT count(*) FROM later")).isEqualTo("1");
    }
  }

  @Test
  void waitsForAStoppedPrimaryButNotForACrashedOne() {
    try (PostgresLoop loop = startSet(3, PostgresEngine.SYNC)) {
      PostgresUnit first = loop.primary();
      String name = first.endpoint().name();
      loop.until(_ -> loop.report(name).details().containsKey(NodeReport.UNREPLICATED));
      loop.settle();
      assertThat(loop.warnings()).contains("upm.io/omit=unlogged-rows");

      first.stop();
      loop.disconnectAgent(first);
      loop.settleWaiting(name + " has restarted");
      loop.connectAgents();
      loop.settle();
      assertThat(loop.primary()).isEqualTo(first);
      assertThat(first.value(ROWS)).isEqualTo("1000");

      var units = Stream.concat(Stream.of(first), loop.standbys().stream()).toList();
      loop.follow(PostgresLoop.set(units).withRestarting(name));
      assertThat(loop.settleWaiting("would no longer lose the rows").unblock())
          .endsWith("upm.io/omit=unlogged-rows");
      assertThat(first.value(ROWS)).isEqualTo("1000");

      first.sql("CREATE TABLE later ()");
      first.kill();
      loop.disconnectAgent(first);
      loop.until(_ -> !loop.primary().equals(first));
      assertThat(loop.memory().intent().orElseThrow().notes())
          .containsEntry(Intent.LOSS, "the rows of unlogged tables");
    }
  }

  @Test
  void keepsThemWhenItRestartsThePrimaryToLowerASetting() {
    try (PostgresLoop loop = startSet(2, PostgresEngine.ASYNC)) {
      PostgresUnit primary = loop.primary();
      PostgresUnit standby = loop.standbys().getFirst();
      primary.parameters().put("max_connections", "30");
      primary.kill();
      primary.start();
      loop.settle();
      primary.sql("INSERT INTO staging VALUES (1)");
      assertThat(primary.value("SHOW max_connections")).isEqualTo("100");

      standby.parameters().put("max_connections", "30");
      standby.stop();
      standby.start();
      loop.until(_ -> loop.journal().getLast().startsWith(ReleaseStart.NAME));
      loop.settle();

      assertThat(primary.value("SHOW max_connections")).isEqualTo("30");
      assertThat(primary.value(ROWS)).isEqualTo("1");
    }
  }
}
