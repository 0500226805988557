package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.LocalImages;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tests a group of real servers of the oldest version, managed as the runtime manages it. */
final class MysqlGroupReplicationIT {
  private static final Logger LOG = LoggerFactory.getLogger(MysqlGroupReplicationIT.class);
  private static final String SECRET = "it's \"ü漢\" \\n #;-- $(x) %s";

  private static final List<MysqlUnit> UNITS = new ArrayList<>();
  private static GroupLoop loop;
  private static List<String> setUp;

  @BeforeAll
  static void begin() {
    Stream.of(0, 1, 2).forEach(MysqlGroupReplicationIT::add);
    loop = new GroupLoop(UNITS, SECRET);
    loop.settle();
    setUp = List.copyOf(loop.journal());
    UNITS.get(0).run("CREATE DATABASE shop");
    UNITS.get(0).run("CREATE TABLE shop.orders (id INT PRIMARY KEY, note VARCHAR(40))");
  }

  @AfterAll
  static void end() {
    UNITS.forEach(MysqlUnit::close);
  }

  private static void add(int ordinal) {
    UNITS.add(
        MysqlUnit.running(
            MysqlUnit.Plan.of(
                    new LocalImages("mysql").all().getFirst(),
                    MysqlEngine.GROUP_REPLICATION,
                    ordinal)
                .withAccounts(Map.of(), Map.of("root", "root secret", "replication", SECRET))));
  }

  @BeforeEach
  void heal() {
    loop.settle();
    loop.journal().clear();
  }

  private static MysqlUnit unit(String name) {
    return UNITS.stream().filter(unit -> name(unit).equals(name)).findFirst().orElseThrow();
  }

  private static MysqlUnit primary() {
    return unit(loop.writable().orElseThrow());
  }

  private static MysqlUnit secondary() {
    MysqlUnit primary = primary();
    return UNITS.stream().filter(unit -> unit != primary).findFirst().orElseThrow();
  }

  private static String name(MysqlUnit unit) {
    return unit.instance().identity().unit();
  }

  private static void awaitAcknowledgedRowsOnAllMembers(MysqlWriter writer) {
    for (MysqlUnit unit : UNITS) {
      DataSafety.verify(
          name(unit) + " has every acknowledged row",
          () -> await().untilAsserted(() -> assertHolds(unit, writer)));
    }
  }

  private static void assertHolds(MysqlUnit unit, MysqlWriter writer) {
    assertThat(unit.rows("SELECT id FROM shop.orders").stream().map(row -> row.get("id")))
        .containsAll(writer.acknowledged().stream().map(String::valueOf).toList());
  }

  @Test
  void beginsOneGroupAndReportsWhatItSays() {
    assertThat(setUp.stream().filter(step -> !step.matches("(?s)(failed|remember).*")).distinct())
        .as("steps, some of which may be repeated on a busy machine")
        .containsExactly("found-group db-0", "join-group db-1", "join-group db-2");
    DataSafety.verify(
        "the group has exactly one primary",
        () ->
            assertThat(loop.lastReport().nodes())
                .filteredOn(node -> node.role().equals("Primary"))
                .singleElement()
                .satisfies(node -> assertThat(node.route()).contains(Route.READWRITE)));
    assertThat(loop.lastReport().nodes())
        .filteredOn(node -> node.role().equals("Secondary"))
        .hasSize(2)
        .allSatisfy(node -> assertThat(node.route()).contains(Route.READONLY))
        .extracting(NodeReport::details)
        .allSatisfy(details ->
            assertThat(details)
                .containsEntry("memberState", "ONLINE")
                .containsEntry("superReadonly", true));
  }

  @Test
  void anotherTakesOverFromAKilledPrimaryAndNoAcknowledgedRowIsLost() {
    MysqlUnit former = primary();
    try (var writer = MysqlWriter.to(UNITS, 1000)) {
      await().until(() -> writer.count() > 50);
      int before = writer.count();

      former.kill();
      loop.settleWaiting("is reachable");
      await().until(() -> writer.count() > before + 50);
      former.start();
      loop.settle();

      writer.close();
      LOG.info("writes stood still for {}", writer.gap());
      assertThat(primary()).isNotSameAs(former);
      assertThat(loop.memory().source()).isEqualTo(loop.writable());
      awaitAcknowledgedRowsOnAllMembers(writer);
    }
  }

  @Test
  void aPrimaryHandsOverBeforeItIsRestartedAndDoesNotTakeOverAgain() {
    MysqlUnit former = primary();
    try (var writer = MysqlWriter.to(UNITS, 100_000)) {
      await().until(() -> writer.count() > 20);
      loop.use(GroupLoop.relieving(name(former), loop.spec()));
      loop.settle();
      assertThat(primary()).isNotSameAs(former);
      former.stop();
      former.start();
      loop.use(UNITS);
      loop.settle();

      writer.close();
      assertThat(primary()).isNotSameAs(former);
      awaitAcknowledgedRowsOnAllMembers(writer);
    }
  }

  @Test
  void aMemberIsReadyOnlyWhileItIsOnline() throws SQLException {
    MysqlUnit member = secondary();
    await().until(() -> !member.rows("SHOW TABLES FROM shop LIKE 'orders'").isEmpty());
    member.stop();
    member.start();
    assertThat(member.probe().facts())
        .containsEntry(Health.JOINING, "it has not joined its group yet");

    // The lock stands for a long distributed recovery.
    try (MysqlSession lock = member.admin()) {
      lock.run("LOCK TABLES shop.orders READ");
      primary().run("INSERT INTO shop.orders VALUES (-7, 'missed')");
      loop.until(_ -> "RECOVERING".equals(loop.report(name(member)).details().get("memberState")));

      assertThat(member.probe().facts().get(Health.JOINING)).contains("distributed recovery");
      assertThat(loop.report(name(member)).lagSeconds()).isEmpty();
    }
    loop.settle();
    assertThat(UNITS).noneMatch(unit -> unit.probe().facts().containsKey(Health.JOINING));
  }

  /** A secondary has all events disabled (manual, 19.5.1.16). */
  @Test
  void scheduledEventsRunWhereThePrimaryIs() {
    String events = "SELECT event_name, status, definer FROM information_schema.events ORDER BY 1";
    loop.use(new MysqlAgents(UNITS));
    primary().run(EventsIT.RAN);
    primary().run("CREATE EVENT shop.run " + EventsIT.RUNS);
    primary().run("CREATE EVENT shop.idle ON SCHEDULE EVERY 1 DAY DISABLE DO DO 2");
    List<Map<String, String>> before = primary().rows(events);
    MysqlUnit former = primary();
    await()
        .until(() -> {
          loop.turnOrRetry();
          return loop.memory().facts().getOrDefault("events", "").endsWith(" shop.idle");
        });

    loop.demand(name(secondary()));
    awaitEvents(events, before);
    assertThat(primary()).isNotSameAs(former);

    primary().run("DELETE FROM shop.ran");
    loop.demand(name(former));
    awaitEvents(events, before);
    assertThat(primary()).isSameAs(former);
    former.run("DROP EVENT shop.run");
    loop.use(MysqlAgents.NONE);
    loop.use(UNITS);
  }

  private static void awaitEvents(String query, List<Map<String, String>> events) {
    String wanted = loop.spec().promotion().orElseThrow().to();
    await()
        .untilAsserted(() -> {
          loop.turnOrRetry();
          assertThat(loop.writable()).contains(wanted);
          assertThat(primary().rows(query)).isEqualTo(events);
          EventsIT.assertRun(primary());
        });
  }

  @Test
  void aMemberThatFellOutComesBackOnceItCanApplyWhatItReceived() throws SQLException {
    MysqlUnit member = secondary();
    withoutTrace(member, "INSERT INTO shop.orders VALUES (900000, 'in the way')");
    primary().run("INSERT INTO shop.orders VALUES (900000, 'of the group')");
    await()
        .until(() ->
            member
                .rows(
                    "SELECT member_state AS state FROM"
                        + " performance_schema.replication_group_members WHERE member_id ="
                        + " @@global.server_uuid")
                .equals(List.of(Map.of("state", "ERROR"))));

    withoutTrace(member, "DELETE FROM shop.orders WHERE id = 900000");
    loop.settle();

    assertThat(loop.journal()).contains("join-group " + name(member));
    DataSafety.verify(
        "the member has the committed row after it rejoins",
        () ->
            assertThat(member.value("SELECT note FROM shop.orders WHERE id = 900000"))
                .isEqualTo("of the group"));
  }

  /** The test resolves the errant transactions as the status advises. */
  @Test
  void aMemberWithTransactionsOfItsOwnStaysOutUntilTheyAreSettled() throws SQLException {
    MysqlUnit member = secondary();
    member.run("STOP GROUP_REPLICATION");
    member.run("SET GLOBAL super_read_only = OFF");
    member.run("CREATE DATABASE astray");
    String own =
        member.value(
            "SELECT GTID_SUBTRACT(@@global.gtid_executed, '%s')"
                .formatted(primary().value("SELECT @@global.gtid_executed")));

    Decision.WaitFor wait =
        loop.settleWaiting(
            "%s has errant transactions that the group lacks".formatted(name(member)));

    assertThat(wait.predicate()).contains(own);
    assertThat(wait.unblock()).contains("commit empty transactions with these GTIDs");
    assertThat(loop.journal()).as("nothing is done about it").isEmpty();
    withoutTrace(member, "DROP DATABASE astray");
    try (MysqlSession session = primary().admin()) {
      session.run("SET gtid_next = '%s'".formatted(own));
      session.run("BEGIN");
      session.run("COMMIT");
      session.run("SET gtid_next = 'AUTOMATIC'");
    }
    loop.settle();
  }

  /** Runs a statement as the administrator, without writing it to the binary log. */
  private static void withoutTrace(MysqlUnit unit, String sql) throws SQLException {
    try (MysqlSession session = unit.admin()) {
      session.run("SET GLOBAL super_read_only = OFF");
      session.run("SET sql_log_bin = 0");
      session.run(sql);
      session.run("SET GLOBAL super_read_only = ON");
    }
  }

  @Test
  void afterATotalOutageTheOneWithEveryTransactionBeginsWhoeverIsPreferred() {
    MysqlUnit late = UNITS.get(2);
    late.stop();
    try (var writer = MysqlWriter.to(UNITS, 3000)) {
      await().until(() -> writer.count() > 20);
      UNITS.subList(0, 2).forEach(MysqlUnit::kill);
      writer.close();
      loop.use(GroupLoop.preferring("db-2", loop.spec()));
      late.start();
      loop.settleWaiting("every member is available, so that the group can be bootstrapped");
      UNITS.subList(0, 2).forEach(MysqlUnit::start);

      loop.settle();

      DataSafety.verify(
          "only one member bootstraps the group",
          () ->
              assertThat(
                      loop.journal().stream().filter(step -> step.startsWith("found")).distinct())
                  .as("founders: %s", loop.journal())
                  .hasSize(1));
      DataSafety.verify(
          "a member that lacks transactions does not bootstrap the group",
          () -> assertThat(loop.journal()).doesNotContain("found-group db-2"));
      assertThat(loop.writable()).as("the spec's wish, once it had everything").contains("db-2");
      awaitAcknowledgedRowsOnAllMembers(writer);
    }
  }

  @Test
  void aMemberOnANewVolumeIsClonedAlsoAfterATotalOutage() throws IOException {
    primary().run("REPLACE INTO shop.orders VALUES (700000, 'kept')");
    MysqlUnit empty = secondary();
    UNITS.forEach(MysqlUnit::kill);
    for (String directory : List.of("data", "binlog", "relaylog")) {
      Directories.delete(empty.data().resolve(directory));
    }
    empty.lifecycle().initialize(empty.instance());
    UNITS.forEach(MysqlUnit::start);

    await()
        .until(() -> {
          if (!empty.box().isRunning()) {
            // A server exits after it has been cloned.
            empty.start();
          }
          return loop.turnOrRetry() instanceof Decision.Nothing && loop.lastReport().ready();
        });

    DataSafety.verify(
        "the re-cloned member has the committed row",
        () ->
            assertThat(empty.value("SELECT note FROM shop.orders WHERE id = 700000"))
                .isEqualTo("kept"));
  }

  @Test
  void growsToFiveByLogsOrByACopyOfTheDataAndShrinksAgain() {
    add(3);
    loop.use(UNITS);
    loop.settle();
    for (MysqlUnit unit : UNITS) {
      unit.run("FLUSH BINARY LOGS");
      String last = unit.rows("SHOW BINARY LOGS").getLast().get("log_name");
      unit.run("PURGE BINARY LOGS TO '%s'".formatted(last));
    }
    add(4);
    MysqlUnit copy = UNITS.getLast();
    loop.use(UNITS);

    await("copy of the data, with which a server ends")
        .until(() -> {
          loop.turnOrRetry();
          return !copy.box().isRunning();
        });
    copy.start();
    loop.settle();

    assertThat(loop.lastReport().nodes()).hasSize(5);
    DataSafety.verify(
        "the new member has every row of the primary",
        () ->
            assertThat(copy.value("SELECT COUNT(*) FROM shop.orders"))
                .isEqualTo(primary().value("SELECT COUNT(*) FROM shop.orders")));
    shrink();
  }

  /** Scales in as a UnitSet does: the units leave the spec first, and are stopped afterwards. */
  private static void shrink() {
    List<MysqlUnit> gone = List.copyOf(UNITS.subList(3, 5));
    UNITS.removeAll(gone);
    loop.use(UNITS);
    loop.settle();
    gone.forEach(MysqlUnit::stop);
    gone.forEach(MysqlUnit::close);
    await("a group of three")
        .until(() -> {
          loop.turnOrRetry();
          return loop.memory().facts().keySet().stream()
                  .filter(key -> key.startsWith("member."))
                  .count()
              == 3;
        });
  }
}
