package io.upm.plugin.postgresql.backup;

import static io.upm.plugin.postgresql.backup.ObjectStoreFixture.awaitArchived;
import static io.upm.plugin.postgresql.backup.ObjectStoreFixture.rows;
import static io.upm.plugin.postgresql.backup.ObjectStoreFixture.switchWal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.standby.SourceReport;
import io.upm.plugin.kit.standby.StandbyEngine;
import io.upm.plugin.kit.standby.StandbyProgress;
import io.upm.plugin.kit.standby.StandbyProgress.Phase;
import io.upm.plugin.kit.standby.Upstream;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.archive.ArchiveGeneration;
import io.upm.plugin.postgresql.archive.ArchiveSettings;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.it.PostgresLoop;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.plugin.postgresql.standby.PostgresStandby;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Peer;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.topology.Memory;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a standby's delay, target and detachment. The test stands in for the kit's rounds. */
@EnabledIfSystemProperty(named = "upm.long", matches = "true", disabledReason = "only with --long")
class PostgresStandbyTargetIT {
  private static final Duration DELAY = Duration.ofHours(1);
  private static final String LOCKS =
      "SELECT count(*) FROM pg_locks WHERE mode = 'AccessExclusiveLock'";

  private ObjectStoreFixture bench;
  private PostgresUnit source;
  private PostgresLoop production;
  private Optional<SourceReport> report = Optional.empty();
  private Optional<Instant> until = Optional.empty();
  private Optional<Instant> dueByDelay = Optional.empty();
  private boolean isDetaching;

  @BeforeEach
  void startSource(@TempDir Path directory) {
    bench = new ObjectStoreFixture(PostgresUnit.IMAGES.all().getFirst(), directory);
    source = bench.archiving(bench.unit(PostgresEngine.ASYNC, 0));
    source.parameters().put("autovacuum", "off");
    production = new PostgresLoop(List.of(source.start()));
    production.settle();
    source.sql("CREATE TABLE t AS SELECT 0 AS n", "CREATE TABLE customers AS SELECT 7 AS n");
    bench.backUp(source, "full");
    publishReport();
  }

  @AfterEach
  void stopServers() {
    bench.close();
  }

  @Test
  void servesTheEarlierStateAndAdvancesAcrossAResume() throws SQLException {
    var standby = new Follower(0);
    Instant first = insert(1);
    Instant duringTruncate;
    try (PostgresSession open = source.session("postgres")) {
      open.run("BEGIN");
      open.run("SAVEPOINT s");
      open.run("TRUNCATE public.customers");
      // This record spans segments.
      source.sql("SELECT pg_logical_emit_message(false, '', repeat('x', 17000000))");
      duringTruncate = insert(2);
      open.run("COMMIT");
    }
    Instant beforeDrop = insert(3);
    source.sql("DROP TABLE customers");
    archive();

    dueByDelay = Optional.of(duringTruncate);
    assertThat(standby.reach(Phase.WAITING, "0,1").dataUntil()).isBeforeOrEqualTo(first);
    assertThat(standby.unit.value("TABLE customers")).isEqualTo("7");
    dueByDelay = Optional.of(beforeDrop);
    standby.engine.reset();
    assertThat(standby.reach(Phase.WAITING, "0,1,2,3").dataUntil()).isEqualTo(beforeDrop);
    standby.crash();
    standby.reach(Phase.WAITING, "0,1,2,3");
    assertThat(standby.unit.value("SELECT count(*) FROM customers")).isEqualTo("0");

    dueByDelay = Optional.empty();
    until = Optional.of(Instant.EPOCH);
    standby.reach(Phase.AT_TARGET, "0,1,2,3");
    until = Optional.of(first);
    standby.reach(Phase.PAST_TARGET, "0,1,2,3");
    until = Optional.of(insert(4));
    insert(5);
    resumeSource();
    insert(6);
    archive();
    standby.reach(Phase.AT_TARGET, "0,1,2,3,4");
    until = Optional.of(Instant.now());
    standby.reach(Phase.WAITING, "0,1,2,3,4,5,6");
    publishReport();
    standby.reach(Phase.AT_TARGET, "0,1,2,3,4,5,6");
    insert(7);
    archive();
    until = Optional.empty();
    standby.reach(Phase.WAITING, "0,1,2,3,4,5,6,7");
  }

  @ParameterizedTest(name = "detaches: {0}")
  @ValueSource(booleans = {true, false})
  void promotesWithoutTheLaterWalThatAUnitHasReceived(boolean detaches) throws IOException {
    var streaming = new Follower(0);
    streaming.address =
        Optional.of(
            new Upstream.Address(
                source.box().address(), OptionalInt.of(source.box().port()), Optional.empty()));
    streaming.reach(Phase.STREAMING, "0");
    streaming.unit.sql("SELECT pg_wal_replay_pause()");
    source.sql(
        "CREATE SUBSCRIPTION s CONNECTION 'host=%s' PUBLICATION p WITH (connect = false)"
            .formatted(source.box().root()),
        "ALTER SUBSCRIPTION s ENABLE");
    source.sql(
        "CREATE EXTENSION postgres_fdw",
        "CREATE SERVER ledger FOREIGN DATA WRAPPER postgres_fdw OPTIONS (dbname 'ledger')",
        "CREATE FOREIGN TABLE entries (n int) SERVER ledger OPTIONS (updatable 'true')");
    Instant target = insert(1);
    source.sql("DROP TABLE customers");
    insert(2);
    bench.backUp(source, "full");
    archive();

    until = Optional.of(target.minus(DELAY));
    assertThatThrownBy(streaming::findSeed).hasMessageContaining("no backup of the source leads");
    until = Optional.of(target);
    isDetaching = detaches;
    List<Follower> followers = List.of(streaming, new Follower(1));
    var facts = new HashMap<String, String>();
    for (Follower follower : followers.reversed()) {
      assertThat(follower.reach(Phase.AT_TARGET, "0,1").dataUntil()).isEqualTo(target);
      facts.putAll(follower.engine.release(follower.upstream(Optional.empty())));
      follower.unit.box().own();
    }
    List<PostgresUnit> units = followers.stream().map(follower -> follower.unit).toList();
    List<Peer> peers =
        units.stream()
            .map(unit -> unit.instance().identity())
            .map(who -> new Peer(who.unit(), who.ordinal(), who.host()))
            .toList();
    units.forEach(unit -> unit.become(unit.instance().version(), Map.of(), peers));
    var copy = new PostgresLoop(units);
    promote(copy, facts);

    copy.primary().sql("INSERT INTO t TABLE customers");
    await()
        .atMost(PostgresUnit.PATIENCE)
        .untilAsserted(() -> assertThat(rows(copy.standbys().getFirst())).isEqualTo("0,1,7"));
    assertThat(
            copy.primary()
                .value("SELECT subenabled OR subslotname IS NOT NULL FROM pg_subscription"))
        .isEqualTo(detaches ? "f" : "t");
    assertThat(
            copy.primary()
                .value(
                    "SELECT is_insertable_into FROM information_schema.tables WHERE table_name = 'entries'"))
        .isEqualTo(detaches ? "NO" : "YES");
    if (detaches) {
      assertThat(copy.primary().box().log()).doesNotContain("apply worker");
      ArchiveGeneration.undoUnfinishedDetachment(copy.primary().layout().data());
      assertThat(ArchiveGeneration.of(copy.primary().layout().data()))
          .isNotEqualTo(ArchiveGeneration.of(source.layout().data()));
    }
  }

  @Test
  void aDetachmentEndsDespiteAnOpenTransactionAndACrash() throws SQLException {
    var standby = new Follower(0);
    isDetaching = true;
    try (PostgresSession open = source.session("postgres")) {
      open.run("BEGIN");
      open.run("INSERT INTO public.t VALUES (9)");
      until = Optional.of(insert(1));
      archive();
      standby.reach(Phase.WAITING, "0,1");
      // The set's status advises this commit.
      insert(2);
      archive();
      standby.reach(Phase.AT_TARGET, "0,1");
    }
    // The agent crashes before it has stored its new role.
    var _ = standby.engine.release(standby.upstream(Optional.empty()));
    standby.unit.box().own();
    standby.crash();
    standby.unit.start();
    assertThat(standby.follow().problem()).isEmpty();
    standby.reach(Phase.AT_TARGET, "0,1");
  }

  private void resumeSource() {
    var engine = new PostgresStandby(source.agent());
    engine.fence(source.instance());
    await().atMost(PostgresUnit.PATIENCE).until(() -> !source.box().isRunning());
    source.start();
    var nothing =
        new Upstream(
            source.context(),
            folder(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Duration.ZERO,
            List.of(source.agent().accounts()),
            Optional.empty(),
            /* isForced= */ true);
    await()
        .atMost(PostgresUnit.PATIENCE)
        .until(() -> engine.follow(nothing).phase() == Phase.WAITING);
    promote(production, engine.release(nothing));
  }

  private static void promote(PostgresLoop loop, Map<String, String> facts) {
    loop.startFrom(
        Memory.EMPTY.withEpoch(loop.memory().epoch() + 1).withSource("pg-0").with(facts));
    loop.settle();
  }

  private Instant insert(int row) {
    source.sql("INSERT INTO t VALUES (%d)".formatted(row));
    return Instant.now();
  }

  private void archive() {
    switchWal(source);
    awaitArchived(source);
    publishReport();
  }

  private Place folder() {
    return ArchiveSettings.of(source.instance()).backupLocation();
  }

  private void publishReport() {
    String now = Instant.now().toString();
    Map<String, String> values =
        new PostgresStandby(source.agent()).describePrimary(source.instance(), source.probe());
    report =
        Optional.of(
            new SourceReport(
                new BackupManifest(
                    BackupManifest.FORMAT,
                    "",
                    "",
                    "standby",
                    "",
                    "",
                    "",
                    now,
                    now,
                    values,
                    Encoding.Compression.NONE,
                    "",
                    List.of())));
  }

  /** A seeded unit, whose clock the test sets. */
  private final class Follower implements AgentContext {
    private final PostgresUnit unit;
    private final ObjectStore store;
    private final PostgresStandby engine = new PostgresStandby(this);
    private Optional<Upstream.Address> address = Optional.empty();

    Follower(int ordinal) {
      unit = bench.unit(PostgresEngine.ASYNC, ordinal);
      store = ArchiveSettings.of(source.instance()).store(unit.agent());
      unit.configure();
      findSeed().restore(bench.context(unit));
      unit.start();
    }

    StandbyEngine.Seed findSeed() {
      return engine.findSeed(upstream(Optional.of(store)), store).orElseThrow();
    }

    Upstream upstream(Optional<ObjectStore> bucket) {
      return new Upstream(
          bench.context(unit),
          folder(),
          bucket,
          report,
          address,
          dueByDelay.isPresent() ? DELAY : Duration.ZERO,
          List.of(accounts()),
          Optional.empty(),
          /* isForced= */ false,
          until,
          isDetaching);
    }

    StandbyProgress reach(Phase phase, String expectedRows) {
      StandbyProgress progress =
          await()
              .atMost(Duration.ofMinutes(1))
              .ignoreException(PluginException.class)
              .until(this::follow, one -> one.phase() == phase);
      assertThat(progress.problem()).isEmpty();
      assertThat(unit.value(LOCKS)).as("exclusive locks").isEqualTo("0");
      assertThat(rows(unit)).isEqualTo(expectedRows);
      return progress;
    }

    private StandbyProgress follow() {
      if (!unit.box().isRunning()) {
        unit.start();
      }
      return engine.follow(upstream(Optional.of(store)));
    }

    void crash() {
      unit.kill();
      engine.reset();
    }

    @Override
    public ProcessRunner processes() {
      return unit.box();
    }

    @Override
    public Accounts accounts() {
      return unit.agent().accounts();
    }

    @Override
    public Clock clock() {
      return dueByDelay
          .map(time -> Clock.fixed(time.plus(DELAY), ZoneOffset.UTC))
          .orElse(Clock.systemUTC());
    }
  }
}
