package io.upm.plugin.postgresql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.live.PostgresLiveSettings;
import io.upm.plugin.postgresql.metric.PostgresMetrics;
import io.upm.plugin.postgresql.replication.CloneStandby;
import io.upm.plugin.postgresql.replication.RestartAsStandby;
import io.upm.records.standby.StandbyCodec;
import io.upm.spi.Password;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.NodeReport;
import io.upm.testkit.DataSafety;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.postgresql.Driver;
import org.postgresql.PGConnection;

/** Tests everyday use of a set of three in mode rpl_sync. Each test leaves the set healthy. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PostgresInUseIT {
  private static final String WAITING_COMMITS =
      "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
  private static final String REPLAY_WAITS =
      "SELECT wait_event_type FROM pg_stat_activity WHERE backend_type = 'startup'";
  private static final String LONG_QUERY = "BEGIN; SELECT count(*) FROM public.t";
  private static final String CONFLICTING = "DO 'BEGIN LOCK t; PERFORM pg_current_xact_id(); END'";

  private List<PostgresUnit> units = List.of();
  private PostgresLoop loop;
  private int rows;

  @BeforeAll
  void start() {
    String image = PostgresUnit.IMAGES.all().getLast();
    units =
        IntStream.range(0, 3)
            .parallel()
            .mapToObj(one -> new PostgresUnit(image, PostgresEngine.SYNC, one, 0))
            .toList();
    loop = new PostgresLoop(units);
    var parameters =
        Map.of(
            "wal_level", "logical", "max_standby_streaming_delay", "-1", "wal_keep_size", "64MB");
    units.forEach(unit -> unit.parameters().putAll(parameters));
    units.parallelStream().forEach(PostgresUnit::start);
    loop.settle();
    loop.primary().sql("CREATE TABLE t (id int)");
    loop.journal().clear();
  }

  @AfterEach
  void hasAllRows() {
    loop.settle();
    loop.primary().sql(insert());
    for (PostgresUnit unit : units) {
      DataSafety.verify(
          "%s has exactly the acknowledged rows".formatted(unit.endpoint().name()),
          () -> awaitValue(unit, "SELECT count(*) FROM t", "" + rows));
    }
    loop.journal().clear();
  }

  @AfterAll
  void close() {
    units.parallelStream().forEach(PostgresUnit::close);
  }

  private String insert() {
    return "INSERT INTO t VALUES (%d)".formatted(++rows);
  }

  private static ConditionFactory patiently() {
    return await().atMost(PostgresUnit.PATIENCE).pollInSameThread();
  }

  private static void awaitValue(PostgresUnit unit, String query, String value) {
    patiently()
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(unit.value(query)).as(unit::log).isEqualTo(value));
  }

  private static CompletableFuture<Void> inBackground(PostgresUnit unit, String statement) {
    return CompletableFuture.runAsync(() -> unit.sql(statement), Thread::startVirtualThread);
  }

  private CloneStandby.Parameters copyOfPrimary() {
    var at = loop.primary().endpoint();
    return new CloneStandby.Parameters(
        at.name(), "true", at.host(), "" + at.port(), "delete", "" + loop.memory().epoch());
  }

  private String adviceOfPrimary(String topic) {
    PostgresUnit primary = loop.primary();
    Health ready = new Health(true, true, "primary", "", Map.of(), Map.of());
    try (var metrics = new PostgresMetrics(primary.agent(), _ -> Map.of())) {
      return patiently()
          .until(
              () ->
                  metrics.addWarnings(primary.instance(), ready).facts().get(Health.ADVICE + topic),
              Objects::nonNull);
    }
  }

  private void follow(String advice, String statement) {
    loop.primary().sql(advice.substring(advice.lastIndexOf(statement)));
  }

  @Test
  void commitsWaitAfterAResetOfAllSettings() {
    PostgresUnit primary = loop.primary();
    Map<String, String> facts = primary.probe().facts();
    primary.sql("ALTER SYSTEM RESET ALL", "SELECT pg_reload_conf()");
    awaitValue(primary, "SELECT coalesce(current_setting('upm.standing', true), '')", "");

    var commit = inBackground(primary, insert());
    patiently().until(() -> commit.isDone() || primary.value(WAITING_COMMITS).equals("1"));

    DataSafety.verify("no commit is acknowledged alone", () -> assertThat(commit).isNotDone());
    assertThat(primary.probe().facts()).as("the topology is notified").isNotEqualTo(facts);
    loop.settle();
    assertThat(commit).succeedsWithin(PostgresUnit.PATIENCE);
  }

  @Test
  void warnsOfASubscriptionThatDoesNotWaitForStandbys() {
    PostgresUnit primary = loop.primary();
    primary.sql(
        "CREATE SUBSCRIPTION \"Feed\" CONNECTION 'host=127.0.0.1 port=%d' PUBLICATION p WITH (connect = false)"
            .formatted(primary.endpoint().port()),
        "ALTER SUBSCRIPTION \"Feed\" ENABLE");

    follow(adviceOfPrimary("subscription"), "ALTER SUBSCRIPTION");

    assertThat(primary.value("SELECT subsynccommit FROM pg_subscription")).isEqualTo("on");
    primary.sql(
        "ALTER SUBSCRIPTION \"Feed\" DISABLE",
        "ALTER SUBSCRIPTION \"Feed\" SET (slot_name = NONE)",
        "DROP SUBSCRIPTION \"Feed\"");
  }

  @Test
  void warnsOfARoleOrDatabaseThatDoesNotWaitAndKeepsAutomaticFailover() {
    for (String target :
        List.of("ROLE postgres", "DATABASE postgres", "ROLE postgres IN DATABASE postgres")) {
      loop.primary().sql("ALTER %s SET synchronous_commit = local".formatted(target));
      assertThat(loop.turn()).isInstanceOf(Decision.Nothing.class);

      follow(adviceOfPrimary("synchronousCommit"), "ALTER ");

      assertThat(loop.primary().value("SHOW synchronous_commit")).isEqualTo("on");
    }
  }

  @Test
  void endsAutomaticFailoverWhileTheWholeServerIsNotDurable() {
    loop.primary().sql("ALTER ROLE postgres SET synchronous_commit = on");
    for (String setting : List.of("fsync", "synchronous_commit")) {
      loop.primary().sql("ALTER SYSTEM SET %s = off".formatted(setting), "SELECT pg_reload_conf()");
      loop.until(_ -> loop.memory().fact("promise").equals(Optional.of("0")));
      assertThat(loop.report(loop.primary().endpoint().name()).problem()).contains(setting);

      loop.primary().sql("ALTER SYSTEM RESET " + setting, "SELECT pg_reload_conf()");
      loop.settle();
    }
    loop.primary().sql("ALTER ROLE postgres RESET synchronous_commit");
  }

  @Test
  void quotesTheErrorOfServersThatRefuseLogins() throws IOException {
    for (PostgresUnit unit : units) {
      Files.writeString(unit.layout().hba(), "host all all all reject\n");
      PostgresPrograms.of(unit.instance()).reload(unit.box());
    }

    var wait = loop.settleWaiting("pg_hba.conf rejects connection");

    for (PostgresUnit unit : units) {
      PostgresLiveSettings.writeHostRules(unit.instance(), unit.context().accounts());
      PostgresPrograms.of(unit.instance()).reload(unit.box());
    }
    assertThat(wait.unblock()).doesNotContain("promote");
  }

  @Test
  void switchesOverWhileALogicalReaderConfirmsNothing() throws SQLException {
    PostgresUnit old = loop.primary();
    old.sql("SELECT pg_create_logical_replication_slot('feed', 'test_decoding')", insert());
    assertThat(loop.warnings()).contains("loses these logical slots", ": feed.");
    loop.settle();
    old.stop();
    loop.disconnectAgent(old);
    loop.settleWaiting("a failover would lose the logical slots");
    old.start();
    loop.connectAgents();
    loop.settle();
    assertThat(loop.primary()).isSameAs(old);
    try (Connection reader = replicationConnection(old)) {
      reader
          .unwrap(PGConnection.class)
          .getReplicationAPI()
          .replicationStream()
          .logical()
          .withSlotName("feed")
          .start();

      loop.follow(PostgresLoop.set(units).withRestarting(old.endpoint().name()));
      assertThat(loop.settleWaiting("no longer lose the logical slots").unblock())
          .endsWith("upm.io/omit=logical-slots");
      old.become(
          old.instance().version(),
          StandbyCodec.encodeOmitted("logical-slots"),
          old.instance().peers());
      loop.settle();
      loop.follow(PostgresLoop.set(units));
    }

    assertThat(loop.primary()).isNotSameAs(old);
    assertThat(loop.journal()).noneMatch(step -> step.startsWith("clone"));
    assertThat(loop.toString()).contains("consumers must be reinitialized: feed");
    assertThat(loop.replacementObstacle(old)).contains("feed", "has no copy");
    String advice = loop.warnings();
    old.sql(advice.substring(advice.indexOf("SELECT"), advice.length() - 1));
    assertThat(loop.warnings() + loop.replacementObstacle(old)).isEmpty();
  }

  @Test
  void plannedWorkKeepsTheFailoverSlotOfAStoppedConsumer() {
    PostgresUnit old = loop.primary();
    assumeTrue(PostgresEngine.majorVersion(old.instance()) >= 17);
    PostgresUnit replaced = loop.standbys().getFirst();
    PostgresUnit kept = loop.standbys().getLast();
    old.sql("SELECT pg_create_logical_replication_slot('cdc', 'test_decoding', failover => true)");
    consumeUntilAllStandbysHaveCopies();
    old.sql(insert(), "SELECT pg_switch_wal()", "CHECKPOINT");

    assertThat(loop.replacementObstacle(replaced)).isEmpty();
    replaced.run("clone", copyOfPrimary());
    replaced.start();
    loop.settle();
    assertThat(loop.replacementObstacle(kept)).contains("last usable copy of logical slot cdc");

    loop.follow(PostgresLoop.set(units).withRestarting(old.endpoint().name()));
    loop.settle();
    assertThat(loop.primary()).isSameAs(kept);

    loop.follow(PostgresLoop.set(units).withRestarting(kept.endpoint().name()));
    assertThat(loop.settleWaiting("usable copy of logical slot cdc").unblock())
        .startsWith("Run the slot's consumer");
    assertThat(consume()).contains("id[integer]:" + rows);
    consumeUntilAllStandbysHaveCopies();
    kept.sql(insert());
    loop.settle();
    loop.follow(PostgresLoop.set(units));

    assertThat(loop.primary()).isNotSameAs(kept);
    assertThat(consume()).contains("id[integer]:" + rows);
    loop.primary().sql("SELECT pg_drop_replication_slot('cdc')");
    for (PostgresUnit unit : units) {
      awaitValue(unit, "SELECT count(*) FROM pg_replication_slots WHERE slot_name = 'cdc'", "0");
    }
  }

  @Test
  void switchesOverUnderOverlappingBatchJobs() {
    PostgresUnit old = loop.primary();
    old.sql("CREATE TABLE batch (id int)");
    var jobs = new ArrayList<CompletableFuture<Void>>();
    for (int delay : List.of(0, 3, 6)) {
      var statements = new ArrayList<>(List.of("SELECT pg_sleep(%d)".formatted(delay)));
      statements.addAll(
          Collections.nCopies(30, "INSERT INTO batch VALUES (1) RETURNING pg_sleep(9)"));
      jobs.add(
          CompletableFuture.runAsync(
              () -> statements.forEach(old::sql), Thread::startVirtualThread));
    }
    awaitValue(old, "SELECT count(*) > 0 FROM batch", "t");

    loop.follow(PostgresLoop.set(units).withRestarting(old.endpoint().name()));
    loop.until(Duration.ofMinutes(1), _ -> loop.memory().intent().isPresent());
    loop.settle();
    loop.follow(PostgresLoop.set(units));

    assertThat(loop.primary()).isNotSameAs(old);
    assertThat(loop.toString()).contains("Long writes did not end in time");
    jobs.forEach(job -> assertThat(job).failsWithin(PostgresUnit.PATIENCE));
  }

  private String consume() {
    return loop.primary()
        .value("SELECT string_agg(data, ' ') FROM pg_logical_slot_get_changes('cdc', NULL, NULL)");
  }

  private void consumeUntilAllStandbysHaveCopies() {
    patiently()
        .untilAsserted(() -> {
          loop.primary().sql(insert(), "SELECT pg_log_standby_snapshot()");
          consume();
          assertThat(loop.warnings()).isEmpty();
        });
  }

  @Test
  void anArmedShutdownExpiresWithoutStoppingThePrimary() {
    PostgresUnit primary = loop.primary();
    String started = primary.value("SELECT pg_postmaster_start_time()");

    assertThatThrownBy(() ->
            primary.run("restart-as-standby", new RestartAsStandby.Parameters("false", "true")))
        .hasMessageContaining("the server keeps running");

    primary.sql(insert());
    assertThat(primary.value("SELECT pg_postmaster_start_time()")).isEqualTo(started);
  }

  /** With wal_sender_timeout off, the connection stands in for a client that answers keepalives. */
  private static Connection replicationConnection(PostgresUnit unit) throws SQLException {
    var properties = new Properties();
    properties.putAll(
        Map.of(
            "user", "postgres",
            "password", unit.passwords().get("postgres"),
            "replication", "database",
            "assumeMinServerVersion", "15",
            "preferQueryMode", "simple",
            "options", "-c wal_sender_timeout=0"));
    var at = unit.endpoint();
    return new Driver()
        .connect("jdbc:postgresql://%s:%d/postgres".formatted(at.host(), at.port()), properties);
  }

  @Test
  void failsOverWhileAQueryBlocksReplayOnEachStandby() throws SQLException {
    PostgresUnit old = loop.primary();
    try (var first = loop.standbys().getFirst().session("postgres");
        var second = loop.standbys().getLast().session("postgres")) {
      first.run(LONG_QUERY);
      second.run(LONG_QUERY);
      old.sql(CONFLICTING, insert());
      loop.standbys().forEach(standby -> awaitValue(standby, REPLAY_WAITS, "Lock"));
      old.kill();

      loop.until(_ -> !loop.primary().equals(old) && loop.memory().intent().isEmpty());
      var commit = inBackground(loop.primary(), insert());
      loop.until(_ -> commit.isDone());

      assertThat(commit).isCompleted();
    }
    old.start();
  }

  @Test
  void resumesThePausedReplayOfTheOnlyStandbyThatCanAcknowledge() {
    PostgresUnit paused = loop.standbys().getFirst();
    PostgresUnit stopped = loop.standbys().getLast();
    stopped.stop();
    paused.sql("SELECT pg_wal_replay_pause()");
    loop.primary().sql(insert(), insert());
    awaitValue(paused, "SELECT pg_get_wal_replay_pause_state()", "paused");
    loop.primary().sql("SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_replication");

    var commit = inBackground(loop.primary(), insert());
    loop.until(_ -> commit.isDone());

    assertThat(commit).isCompleted();
    stopped.start();
  }

  @Test
  void reportsTheLagFromBeforeAStandbyReconnected() throws SQLException {
    PostgresUnit standby = loop.standbys().getFirst();
    standby.sql("ALTER SYSTEM SET primary_conninfo = ''", "SELECT pg_reload_conf()");
    awaitValue(standby, "SELECT count(*) FROM pg_stat_wal_receiver", "0");
    loop.primary().sql(CONFLICTING, insert());
    try (var session = standby.session("postgres")) {
      session.run(LONG_QUERY);
      awaitValue(standby, "SELECT now() - pg_last_xact_replay_timestamp() > '7 s'", "t");

      loop.until(_ -> lastReportOf(standby).lagSeconds().isPresent());

      assertThat(lastReportOf(standby).lagSeconds().orElseThrow()).isGreaterThanOrEqualTo(6);
    }
  }

  private NodeReport lastReportOf(PostgresUnit unit) {
    return loop.lastReport().nodes().stream()
        .filter(node -> node.name().equals(unit.endpoint().name()))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aNewCopyAcknowledgesACommitWithManySubtransactions() {
    PostgresUnit primary = loop.primary();
    PostgresUnit copy = loop.standbys().getFirst();
    loop.standbys().parallelStream().forEach(PostgresUnit::stop);
    rows += 70;
    var commit =
        inBackground(
            primary, "BEGIN;" + "SAVEPOINT s; INSERT INTO t VALUES (0);".repeat(70) + "COMMIT");
    awaitValue(primary, WAITING_COMMITS, "1");

    assertThat(copy.run("clone", copyOfPrimary()).values())
        .as("its previous data are deleted")
        .doesNotContainKey("replaced");
    copy.launch();

    assertThat(commit).succeedsWithin(PostgresUnit.PATIENCE);
    primary.sql("CHECKPOINT");
    loop.standbys().getLast().start();
  }

  @Test
  void clonesWhileAllReplicationSlotsAreInUse() {
    PostgresUnit standby = loop.standbys().getFirst();
    standby.stop();
    loop.primary()
        .sql("SELECT pg_create_physical_replication_slot('s' || i) FROM generate_series(1, 8) i");

    assertThat(standby.run("clone", copyOfPrimary()).message())
        .contains("the unit was cloned from");

    loop.primary().sql("SELECT pg_drop_replication_slot('s' || i) FROM generate_series(1, 8) i");
    standby.start();
  }

  @Test
  void warnsOfATablespaceAndRefusesACloneBeforeItStopsTheServer() {
    // The action runs outside the containers, where it sees the primary's directory as its own.
    String directory = loop.primary().box().root().resolve("fast").toString();
    units.forEach(unit -> unit.box().exec("999:999", List.of("mkdir", "-p", directory)));
    loop.primary().sql("CREATE TABLESPACE fast LOCATION '%s'".formatted(directory));
    PostgresUnit standby = loop.standbys().getFirst();

    assertThatThrownBy(() -> standby.run("clone", copyOfPrimary()))
        .hasMessageContaining("DROP TABLESPACE \"fast\"");
    assertThat(standby.box().isRunning()).isTrue();
    follow(adviceOfPrimary("tablespace"), "DROP TABLESPACE");
  }

  @Test
  void clonesAUnitThatMissedAChangeOfPasswords() {
    PostgresUnit missed = loop.standbys().getFirst();
    assertThat(changePasswords(missed)).as("it waits for its primary").isPresent();
    missed.stop();
    assertThat(changePasswords(loop.primary())).isEmpty();

    missed.run(
        "clone",
        copyOfPrimary(),
        missed.contextWithSecret(user -> Optional.of(Password.of("new: " + user))));

    missed.launch();
    for (PostgresUnit standby : loop.standbys()) {
      patiently().ignoreExceptions().until(() -> changePasswords(standby).isEmpty());
    }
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
