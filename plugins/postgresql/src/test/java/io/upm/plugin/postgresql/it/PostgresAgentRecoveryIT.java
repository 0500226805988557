package io.upm.plugin.postgresql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.topology.NodeReports;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.replication.CloneStandby;
import io.upm.spi.Password;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.BenchContext;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the agents of a set of three. Each scenario leaves the set healthy. */
class PostgresAgentRecoveryIT {
  private static final String FEED = " FROM pg_replication_slots WHERE slot_name = 'feed'";

  private PostgresLoop loop;
  private List<PostgresUnit> units;
  private int rows;

  static List<String> images() {
    return PostgresUnit.IMAGES.newestUnlessLong();
  }

  @ParameterizedTest
  @MethodSource("images")
  void getsOverThem(String image) throws Exception {
    units =
        IntStream.range(0, 3)
            .parallel()
            .mapToObj(one -> new PostgresUnit(image, PostgresEngine.SYNC, one, 0))
            .toList();
    try (var made = new PostgresLoop(units)) {
      loop = made;
      units.forEach(
          unit -> unit.parameters().putAll(Map.of("wal_level", "logical", "wal_keep_size", "0")));
      units.parallelStream().forEach(PostgresUnit::start);
      loop.settle();
      loop.primary().sql("CREATE TABLE t (id int)");
      isWell("new");
      boolean syncs = loop.primary().instance().version().atLeast("17");
      if (syncs) {
        aLogicalSlotMovesWithTheWrites();
        itsReaderWaitsForNoStandbyThatIsGone();
      }
      anyOtherCrashWritesNoWal();
      aPrimaryCrashesAmidSubtransactionsAndGoesOn();
      aPrimaryCrashesAmidSubtransactionsAndIsRewound();
      if (syncs) {
        assertThat(Integer.valueOf(readInserts())).as("after a failover").isGreaterThanOrEqualTo(5);
      }
      if (Boolean.getBoolean("upm.long")) {
        aRewindIsInterrupted();
        standbysTakeNewPasswords();
      }
    }
  }

  private static ConditionFactory patiently() {
    return await().atMost(PostgresUnit.PATIENCE).pollInSameThread();
  }

  private void isWell(String story) {
    loop.settle();
    loop.primary().sql("INSERT INTO t VALUES (%d)".formatted(++rows));
    for (PostgresUnit unit : units) {
      DataSafety.verify(
          "%s has exactly the acknowledged rows".formatted(unit.endpoint().name()),
          () ->
              patiently()
                  .untilAsserted(() ->
                      assertThat(unit.value("SELECT count(*) FROM t"))
                          .as(story + "\n" + loop)
                          .isEqualTo("" + rows)));
    }
    System.out.println(story + ": " + loop.journal());
    loop.journal().clear();
  }

  private void aLogicalSlotMovesWithTheWrites() {
    loop.primary()
        .sql(
            "CREATE PUBLICATION everything FOR TABLE t",
            "SELECT pg_create_logical_replication_slot('feed', 'pgoutput', failover => true)");
    awaitCopiesOfTheSlot();
    isWell("unread");
    PostgresUnit old = loop.primary();
    loop.follow(PostgresLoop.set(units).withRestarting(old.endpoint().name()));
    loop.settle();
    loop.follow(PostgresLoop.set(units));
    assertThat(loop.primary()).isNotSameAs(old);
    isWell("switchover");
    assertThat(readInserts()).as("one from each primary").isEqualTo("2");
    awaitCopiesOfTheSlot();
  }

  /**
   * A synced slot becomes persistent once its consumer has passed the standby's position at the
   * start of the sync.
   */
  private void awaitCopiesOfTheSlot() {
    patiently()
        .untilAsserted(() -> {
          loop.primary().sql("SELECT pg_current_xact_id()", "SELECT pg_log_standby_snapshot()");
          assertThat(readInserts()).isNotEmpty();
          for (PostgresUnit standby : loop.standbys()) {
            assertThat(
                    standby.value(
                        "SELECT synced AND NOT temporary AND invalidation_reason IS NULL" + FEED))
                .as(standby::log)
                .isEqualTo("t");
          }
        });
  }

  private String readInserts() {
    return loop.primary()
        .value(
            "SELECT count(*) FROM pg_logical_slot_get_binary_changes('feed', NULL, NULL, 'proto_version', '1',"
                + " 'publication_names', 'everything') WHERE get_byte(data, 0) = ascii('I')");
  }

  private void itsReaderWaitsForNoStandbyThatIsGone() {
    awaitAwaited("upm_pg_0,upm_pg_2");
    loop.unit("pg-2").stop();
    awaitAwaited("upm_pg_0");
    loop.primary().sql("INSERT INTO t VALUES (%d)".formatted(++rows));
    assertThat(readInserts()).isEqualTo("1");
    loop.unit("pg-2").start();
    awaitAwaited("upm_pg_0,upm_pg_2");
    isWell("standby gone");
  }

  private void awaitAwaited(String slots) {
    patiently()
        .untilAsserted(() -> {
          assertThat(loop.primary().probe().ready()).isTrue();
          assertThat(loop.primary().value("SHOW synchronized_standby_slots")).isEqualTo(slots);
        });
  }

  private void anyOtherCrashWritesNoWal() {
    String checkpoint = "SELECT (pg_control_checkpoint()).checkpoint_lsn";
    PostgresUnit primary = loop.primary();
    primary.sql("CHECKPOINT");
    String before = primary.value(checkpoint);
    primary.kill();
    assertThat(primary.start().value(checkpoint)).isEqualTo(before);
    isWell("crash");
  }

  private PostgresUnit crashAmidSubtransactions() throws SQLException {
    PostgresUnit primary = loop.primary();
    try (var session = primary.session("postgres")) {
      session.run("BEGIN;" + "SAVEPOINT s; INSERT INTO public.t VALUES (-1);".repeat(70));
      primary.sql(
          "CHECKPOINT", "SELECT pg_switch_wal()", "INSERT INTO t VALUES (%d)".formatted(++rows));
      primary.kill();
    }
    return primary;
  }

  private void aPrimaryCrashesAmidSubtransactionsAndGoesOn() throws SQLException {
    PostgresUnit crashed = crashAmidSubtransactions();
    assertThat(crashed.start().value("SELECT pg_is_in_recovery()")).isEqualTo("t");
    loop.settle();
    assertThat(loop.primary()).isSameAs(crashed);
    assertThat(loop.journal()).noneMatch(entry -> entry.startsWith("clone"));
    isWell("subtransactions");
  }

  private void aPrimaryCrashesAmidSubtransactionsAndIsRewound() throws SQLException {
    PostgresUnit crashed = crashAmidSubtransactions();
    awaitSuccessorOf(crashed);
    crashed.start();
    isWell("subtransactions and failover");
    assertThat(loop.results().getLast().values())
        .as(loop.results().toString())
        .containsKey("divergedAt");
  }

  private void awaitSuccessorOf(PostgresUnit lost) {
    loop.until(
        _ -> !loop.primary().equals(lost) && NodeReports.anyTakesWrites(loop.lastReport().nodes()));
  }

  private void aRewindIsInterrupted() {
    PostgresUnit old = loop.primary();
    old.sql("CHECKPOINT");
    old.box().signal("STOP");
    awaitSuccessorOf(old);
    old.box().signal("CONT");
    old.stop();
    var at = loop.primary().endpoint();
    var wanted =
        new CloneStandby.Parameters(at.name(), "true", at.host(), "" + at.port(), "rewind", null);
    var context = new BenchContext(old.instance(), old.passwords(), dyingInRewind(old));
    assertThatThrownBy(() -> old.run("clone", wanted, context))
        .isInstanceOf(CancellationException.class);
    assertThat(old.lifecycle().awaits(old.instance())).as("it isn't started").isPresent();
    isWell("interrupted rewind");
    Map<String, String> told = loop.results().getLast().values();
    assertThat(told).as("it is a copy").doesNotContainKey("divergedAt");
    assertThat(old.layout().data().resolveSibling(told.get("replaced"))).isNotEmptyDirectory();
    assertThat(old.lifecycle().awaits(old.instance())).isEmpty();
  }

  /**
   * A file size limit kills pg_rewind in the first large file that it writes, and so ends the
   * action.
   */
  private static ProcessRunner dyingInRewind(PostgresUnit unit) {
    return (spec, input, limit) -> {
      if (!spec.command().getFirst().endsWith("pg_rewind")) {
        return unit.box().run(spec, input, limit);
      }
      var command =
          new ArrayList<>(List.of("sh", "-c", "ulimit -c 0; ulimit -f 2048; exec \"$@\"", "sh"));
      command.addAll(spec.command());
      var result =
          unit.box()
              .run(new ProcessSpec(command, spec.environment(), spec.directory()), input, limit);
      assertThat(result.output())
          .contains("rewinding from last common checkpoint")
          .doesNotContain("Done!");
      throw new CancellationException();
    };
  }

  private void standbysTakeNewPasswords() {
    PostgresUnit near = loop.standbys().getFirst();
    PostgresUnit away = loop.standbys().getLast();
    away.stop();
    assertThat(changePasswords(near)).as("before its primary").isPresent();
    assertThat(changePasswords(loop.primary())).isEmpty();
    away.start();
    for (PostgresUnit standby : List.of(near, away)) {
      // The interval gives the standby time to try the new password.
      patiently()
          .pollInterval(Duration.ofSeconds(1))
          .until(() -> changePasswords(standby).isEmpty());
    }
    loop.primary().sql("SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_replication");
    isWell("passwords");
  }

  /** Like the agent, adopts the new passwords once the change has nothing left to wait for. */
  private static Optional<String> changePasswords(PostgresUnit unit) {
    Optional<String> awaited =
        unit.lifecycle()
            .liveAccounts()
            .orElseThrow()
            .change(
                unit.instance(),
                user -> Optional.of(Password.of("new: " + user)),
                _ -> Optional.empty());
    unit.box().own();
    if (awaited.isEmpty()) {
      unit.passwords().replaceAll((user, _) -> "new: " + user);
    }
    return awaited;
  }
}
