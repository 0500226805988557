package io.upm.plugin.postgresql.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.it.PostgresAwkwardDatabase;
import io.upm.plugin.postgresql.it.PostgresLoop;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.LocalImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Moves a volume between images, each of which has the binaries of only one major version. */
@Tag("side-by-side")
class PostgresUpgradeIT {
  private static final String ODD = "-größe 'x'";
  private static final String CHECK = "SELECT bt_index_check('words_word_idx', true)";

  private final List<PostgresUnit> units = new ArrayList<>();

  /** Upgrades from the oldest to the newest version. A long run also tests each single step. */
  static Stream<Arguments> ways() {
    List<String> all = PostgresUnit.IMAGES.all();
    var ways = new ArrayList<Arguments>();
    for (int at = 1; Boolean.getBoolean("upm.long") && at < all.size(); at++) {
      // PostgresRehearsalIT shows that this step is refused.
      if (!(all.get(at - 1).endsWith(":17.12") && all.get(at).endsWith(":18.6"))) {
        ways.add(Arguments.of(all.get(at - 1), all.get(at)));
      }
    }
    return Stream.concat(
        all.size() < 2 ? Stream.empty() : Stream.of(Arguments.of(all.getFirst(), all.getLast())),
        ways.stream());
  }

  @AfterEach
  void close() {
    units.forEach(PostgresUnit::close);
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("ways")
  void upgradesWhatWasPreparedAndGoesBackUntilItHasServed(String from, String to) throws Exception {
    PostgresUnit former = unit(from);
    PostgresUnit later = unit(to);
    former.parameters().put("data_checksums", "off");
    former
        .start()
        .sql(
            "CREATE DATABASE " + Quoted.identifier(ODD),
            "CREATE EXTENSION pg_stat_statements",
            "CREATE EXTENSION amcheck",
            "ALTER SYSTEM SET work_mem = '7MB'",
            "CREATE TABLE hooks (run regproc)");
    missort(former);
    assertThatThrownBy(() -> prepare(former, to))
        .hasMessage(
            "pg_upgrade can't upgrade the columns public.hooks.run in postgres. Change their type to text");
    assertThat(former.probe().facts()).doesNotContainKey(Health.PREPARED_FOR);
    former.sql("DROP TABLE hooks");
    assertThat(prepare(former, to)).contains("public.words_word_idx in postgres");
    assertThat(former.probe().facts())
        .containsEntry(Health.PREPARED_FOR, later.instance().version().toString());

    // Only pg_upgrade detects this column type. The server is also killed, not shut down.
    former.sql("CREATE TABLE hooks (run regproc)");
    former.kill();
    move(former, later);
    assertThatThrownBy(later::launch)
        .hasMessageContainingAll("public.hooks.run", "Revert spec.version")
        .hasFieldOrPropertyWithValue("kind", PluginException.Kind.USER);
    assertThat(dataMajor(later)).isEqualTo(PostgresEngine.majorVersion(former.instance()));
    move(later, former);
    former.start().sql("DROP TABLE hooks", "INSERT INTO words VALUES ('last')");
    former.stop();

    // The data are upgraded, but no server has started on them.
    move(former, later);
    later.lifecycle().start(later.instance());
    assertThat(dataMajor(later)).isEqualTo(PostgresEngine.majorVersion(former.instance()));
    Path upgraded = later.box().root().resolve("upgraded");
    copy(later.instance().layout().data(), upgraded);
    move(later, former);
    assertThat(former.start().value("SELECT count(*) FROM words")).isEqualTo("2001");
    former.stop();

    move(upgraded, later);
    isUpgraded(later.start());
    assertThat(dataMajor(later)).isEqualTo(PostgresEngine.majorVersion(later.instance()));
    later.stop();
    move(later, former);
    assertThat(former.lifecycle().awaits(former.instance()).orElseThrow().reason())
        .contains("can't read. Set spec.version to a release of");
    assertThatThrownBy(former::launch)
        .hasMessageContaining("can't read. Set spec.version to a release of");
  }

  private static int dataMajor(PostgresUnit unit) {
    return unit.lifecycle().dataVersion(unit.instance()).orElseThrow().at(0);
  }

  @Test
  void aUnitThatWasAddedDuringARevertedUpgradeIsRecloned() throws IOException {
    PostgresUnit added = member(series().getLast(), 1);
    PostgresUnit reverted = member(series().getFirst(), 1);
    PostgresUnit primary = unit(series().getFirst());
    added.configure();
    added.lifecycle().initialize(added.instance());
    move(added, reverted);
    Runnable start = () -> reverted.lifecycle().start(beside(reverted, primary));

    assertThat(reverted.lifecycle().awaits(reverted.instance())).isEmpty();
    assertThatThrownBy(start::run).hasMessageContaining("It is re-cloned once the primary runs");
    primary.start();
    start.run();

    hasGivenWay(reverted);
  }

  private static void isUpgraded(PostgresUnit later) throws SQLException {
    DataSafety.verify(
        "the upgraded server has every row",
        () -> assertThat(later.value("SELECT count(*) FROM words")).isEqualTo("2001"));
    later.value(CHECK);
    later.session(ODD).close();
    assertThat(
            later.value(
                "SELECT count(*) FROM pg_available_extensions WHERE installed_version <> default_version"))
        .isEqualTo("0");
    assertThat(later.value("SELECT count(*) FROM pg_stats WHERE tablename = 'words'"))
        .isEqualTo("1");
    assertThat(later.value("SHOW work_mem")).isEqualTo("7MB");
    assertThat(later.probe().facts()).doesNotContainKey(Health.PREPARED_FOR);
    assertThat(later.instance().layout().data()).isDirectoryContaining("glob:**/replaced-*");
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("ways")
  void theAwkwardDatabaseKeepsItsFingerprint(String from, String to) throws Exception {
    PostgresUnit old = unit(from).start();
    PostgresUnit upgraded = unit(to);
    PostgresAwkwardDatabase.run("create", old);
    PostgresAwkwardDatabase.run("change", old);
    List<String> original = PostgresAwkwardDatabase.run("fingerprint", old);

    prepare(old, to);
    old.stop();
    move(old, upgraded);

    assertThat(PostgresAwkwardDatabase.run("fingerprint", upgraded.start()))
        .containsExactlyElementsOf(original);
    PostgresAwkwardDatabase.assertNoCodeRanAsSuperuser(old);
  }

  @Test
  void runsAnOwnersCodeOnlyWithConsentEvenIfItIsAddedAfterThePreparation() throws Exception {
    PostgresUnit old = unit(series().getFirst()).start();
    PostgresUnit upgraded = unit(series().getLast());
    PostgresAwkwardDatabase.run("create", old);
    prepare(old, series().getLast());
    PostgresAwkwardDatabase.run("constants", old);
    old.stop();
    move(old, upgraded);

    assertThatThrownBy(upgraded::launch)
        .hasMessageContainingAll("column computed", "trustOwners", "Revert spec.version");

    move(upgraded, old);
    old.start()
        .run(
            PrepareUpgrade.NAME,
            new PrepareUpgrade.Parameters(upgraded.instance().version().toString(), null, true));
    old.stop();
    move(old, upgraded);
    assertThatThrownBy(upgraded::launch).hasMessageContaining("ran as superuser");
  }

  @Test
  void rebuildsIndexesBeforeAnImageThatSortsOtherwiseServes() throws Exception {
    PostgresUnit unit = unit(series().getLast()).start();
    unit.sql(
        "CREATE EXTENSION amcheck",
        "CREATE TABLE plain (id int PRIMARY KEY, code text COLLATE \"C\" UNIQUE)");
    missort(unit);
    String untouched =
        "SELECT concat(pg_relation_filenode('plain_pkey'), pg_relation_filenode('plain_code_key'))";
    String before = unit.value(untouched);
    unit.kill();

    unit.start().value(CHECK);

    assertThat(unit.value(untouched)).isEqualTo(before);
    assertThat(unit.value("SELECT collversion FROM pg_collation WHERE collname = 'shifting'"))
        .isNotEqualTo("2.17");
  }

  @Test
  void aStandbyWaitsForItsPrimaryAndAnUnpreparedUnitForItsUser() throws Exception {
    PostgresUnit standby = unit(series().getFirst()).start();
    PostgresUnit later = unit(series().getLast());
    PostgresUnit primary = unit(series().getLast());
    standby.sql(
        "CREATE EXTENSION adminpack",
        "CREATE SUBSCRIPTION feed CONNECTION 'host=/nowhere' PUBLICATION p WITH (connect = false)");
    assertThatThrownBy(() -> prepare(standby, series().getLast()))
        .hasMessageContainingAll(
            "lacks the extensions adminpack in postgres", "subscriptions feed");
    standby.stop();
    move(standby, later);
    assertThatThrownBy(later::launch).hasMessageContaining("then run prepare-upgrade for version");

    Files.createFile(later.layout().data().resolve("standby.signal"));
    Runnable fit = () -> later.lifecycle().start(beside(later, primary));
    assertThatThrownBy(fit::run).hasMessageContaining("It is re-cloned once the primary runs");
    // A unit that is added meanwhile runs the newer major version, and has none of the data.
    primary.configure();
    primary.lifecycle().initialize(primary.instance());
    StandbyStart.createStandbySignal(primary.layout().data());
    primary.start();
    assertThatThrownBy(fit::run).hasMessageContaining("It is re-cloned once the primary runs");
    primary.sql("SELECT pg_promote()");
    fit.run();
    hasGivenWay(later);

    Files.createFile(later.layout().data().resolve("standby.signal"));
    CollationVersions present = CollationVersions.of(primary.layout().data()).orElseThrow();
    CollationVersions.UNKNOWN.writeTo(later.layout().data());
    primary.sql("CREATE EXTENSION amcheck");
    missort(primary);
    assertThatThrownBy(fit::run)
        .hasMessageContaining("affects the indexes public.words_word_idx in postgres");
    primary.stop();
    primary.start();
    fit.run();
    assertThat(CollationVersions.of(later.layout().data())).contains(present);
  }

  @Test
  @EnabledIfSystemProperty(
      named = "upm.long",
      matches = "true",
      disabledReason = "only with --long")
  void aReplicatedSetFollowsItsPrimaryAndAnOldPrimaryConvertsNothing() throws Exception {
    var set =
        new ArrayList<>(List.of(member(series().getFirst(), 0), member(series().getFirst(), 1)));
    PostgresUnit former = set.getFirst();
    var loop = new PostgresLoop(set);
    set.forEach(PostgresUnit::start);
    loop.settle();
    former.sql(
        "CREATE TABLE titles AS SELECT 1 AS n", "CREATE UNLOGGED TABLE drafts AS TABLE titles");
    set.getLast().stop();
    Instance alone = former.instance();
    former.become(
        alone.version(), Map.of(), List.of(new Peer("pg-1", 1, set.getLast().box().address())));
    assertThatThrownBy(() -> prepare(former, series().getLast()))
        .hasMessage("the units pg-1 don't respond as standbys. Bring them back first");
    prepare(former.become(alone.version(), Map.of(), List.of()), series().getLast());
    former.stop();

    PostgresUnit primary = member(series().getLast(), 0);
    PostgresUnit standby = member(series().getLast(), 1);
    PostgresUnit stale = member(series().getLast(), 2);
    Path left = stale.box().root().resolve("left");
    copy(alone.layout().data(), left);
    move(left, stale);
    move(former, primary);
    move(set.getLast(), standby);
    set.clear();
    assertThatThrownBy(primary::launch).hasMessageContaining("still the primary");
    set.addAll(List.of(primary, standby));
    loop.follow(PostgresLoop.set(set));
    assertThatThrownBy(() -> standby.lifecycle().start(beside(standby, primary)))
        .hasMessageContaining("It is re-cloned once the primary runs");
    loop.until(_ -> primary.probe().role().equals("primary") && loop.memory().intent().isEmpty());
    assertThat(primary.value("TABLE drafts")).isEqualTo("1");
    assertThat(primary.value("SHOW synchronous_standby_names")).isEmpty();
    for (PostgresUnit other : List.of(standby, stale)) {
      other.lifecycle().start(beside(other, primary));
      hasGivenWay(other);
    }
    standby.start();
    loop.settle();

    primary.sql("INSERT INTO titles VALUES (2)");
    assertThat(primary.value("SHOW synchronous_standby_names")).contains("pg_1");
    DataSafety.verify(
        "the upgraded standby has every row",
        () ->
            await()
                .atMost(PostgresUnit.PATIENCE)
                .until(() -> standby.value("SELECT sum(n) FROM titles").equals("3")));
  }

  /**
   * The unit must have initialized new data. Without any, its agent would wait for
   * spec.restoreFrom.
   */
  private static void hasGivenWay(PostgresUnit unit) {
    assertThat(unit.lifecycle().isInitialized(unit.instance())).isTrue();
    assertThat(unit.layout().dataMajor()).contains(PostgresEngine.majorVersion(unit.instance()));
    assertThat(unit.layout().data().resolve("upm_unserved")).doesNotExist();
    assertThat(unit.instance().layout().data()).isDirectoryContaining("glob:**/replaced-*");
  }

  @Test
  void namesUnreadSlotsAndNestedTypesWhileItServes() throws SQLException {
    PostgresUnit unit = unit(series().getLast());
    unit.parameters().put("wal_level", "logical");
    unit.start()
        .sql(
            "SELECT pg_create_logical_replication_slot('feed', 'pgoutput', failover => true)",
            "SELECT pg_create_physical_replication_slot('away')",
            "CREATE DOMAIN hook AS regproc",
            "CREATE TYPE pair AS (id int, hooks hook[])",
            "CREATE TYPE span AS RANGE (subtype = regconfig)",
            "CREATE TABLE t (a hook, b pair[], c span, d span_multirange, e pg_am, fine regclass[], gone hook)",
            "ALTER TABLE t DROP gone",
            "CREATE VIEW harmless AS TABLE t");

    var login = PostgresLogin.administrator(unit.instance(), unit.agent().accounts());
    assertThat(UpgradeChecks.obstacles(login, PostgresEngine.majorVersion(unit.instance()) + 1, ""))
        .satisfiesExactly(
            columns ->
                assertThat(columns.replaceAll("public.t.| in postgres", ""))
                    .contains("columns a, b, c, d, e."),
            slots -> assertThat(slots).startsWith("the logical slots feed have no consumer"));

    unit.sql(
        "ALTER SYSTEM SET synchronized_standby_slots = 'away'",
        "ALTER SYSTEM SET synchronous_standby_names = 'away'",
        "SELECT pg_reload_conf()");
    await()
        .atMost(PostgresUnit.PATIENCE)
        .untilAsserted(() ->
            assertThat(
                    UpgradeChecks.obstacles(
                            login, PostgresEngine.majorVersion(unit.instance()) + 1, "")
                        .getLast())
                .startsWith("the failover slots feed can't be fully consumed"));
  }

  @Test
  void indexesOfForeignDataAreRebuiltOnlineOrBeforeTheStart() throws IOException {
    PostgresUnit unit = unit(PostgresUnit.IMAGES.all().getFirst()).start();
    unit.sql("CREATE EXTENSION amcheck");
    Path note = unit.layout().data().resolve(CollationVersions.FILE);
    missort(unit);
    Files.delete(note);
    assertThat(unit.probe().facts().get(RebuildIndexes.FACT)).contains(RebuildIndexes.NAME);
    unit.run(RebuildIndexes.NAME, new RebuildIndexes.Parameters());
    assertThat(unit.value(CHECK)).isEmpty();
    assertThat(unit.probe().facts()).doesNotContainKey(RebuildIndexes.FACT);

    unit.sql("DROP COLLATION shifting CASCADE", "DROP TABLE words");
    missort(unit);
    Files.delete(note);
    unit.stop();
    assertThat(unit.start().value(CHECK)).isEmpty();
  }

  private PostgresUnit member(String image, int ordinal) {
    units.add(new PostgresUnit(image, PostgresEngine.SYNC, ordinal, 0));
    return units.getLast();
  }

  /**
   * Returns the instance with {@code other} as its peer, and with that peer's port, as in a real
   * set.
   */
  private static Instance beside(PostgresUnit unit, PostgresUnit other) {
    Instance own = unit.instance();
    return new Instance(
        own.identity(),
        own.version(),
        own.mode(),
        own.limits(),
        own.layout(),
        own.settings(),
        other.instance().ports(),
        List.of(new Peer("pg-9", 9, other.box().address())));
  }

  /** Leaves an index whose order doesn't match its collation, as a change of the C library does. */
  private static void missort(PostgresUnit unit) throws IOException {
    unit.sql(
        "CREATE COLLATION shifting (locale = 'C.UTF-8')",
        "CREATE TABLE words (word text COLLATE shifting)",
        "INSERT INTO words SELECT CASE WHEN n % 2 = 0 THEN md5(n::text) ELSE upper(md5(n::text)) END FROM generate_series(1, 2000) n",
        "CREATE INDEX ON words (word)",
        "UPDATE pg_collation SET collcollate = 'en_US.utf8', collctype = 'en_US.utf8', collversion = '2.17' WHERE collname = 'shifting'");
    assertThatThrownBy(() -> unit.value(CHECK)).hasMessageContaining("invariant violated");
    Path data = unit.layout().data();
    new CollationVersions("glibc 2.17", CollationVersions.of(data).orElseThrow().icu())
        .writeTo(data);
    unit.box().own();
  }

  private static String prepare(PostgresUnit unit, String image) {
    return unit.run(
            "prepare-upgrade",
            new PrepareUpgrade.Parameters(LocalImages.version(image).toString(), null, null))
        .message();
  }

  private static List<String> series() {
    List<String> all = PostgresUnit.IMAGES.all();
    assumeTrue(all.size() > 1, "there are no images of two series");
    return all;
  }

  private PostgresUnit unit(String image) {
    units.add(new PostgresUnit(image));
    return units.getLast();
  }

  private static void move(PostgresUnit from, PostgresUnit to) throws IOException {
    move(from.instance().layout().data(), to);
  }

  private static void move(Path volume, PostgresUnit to) throws IOException {
    Path mount = to.instance().layout().data();
    Directories.delete(mount);
    Files.move(volume, mount);
    to.configure();
  }

  private static void copy(Path from, Path to) throws IOException, InterruptedException {
    assertThat(new ProcessBuilder("cp", "-a", from.toString(), to.toString()).start().waitFor())
        .isZero();
  }
}
