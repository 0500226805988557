package io.upm.plugin.mysql.it;

import static java.util.Comparator.naturalOrder;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.action.CutLog;
import io.upm.plugin.mysql.binlog.LogEvent;
import io.upm.plugin.mysql.binlog.LogEvents;
import io.upm.plugin.mysql.binlog.UnreplicatedTail;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlHealthFacts;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.engine.HeldStart;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.LocalImages;
import java.io.BufferedInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The source of two real servers is killed while its commits wait for acknowledgement, and the
 * replica takes over.
 */
class CutLogIT {
  private static final String EXECUTED = "SELECT @@GLOBAL.gtid_executed";
  private static final String ROWS =
      "SELECT GROUP_CONCAT(CONCAT(n, what) ORDER BY n) FROM shop.orders";
  private static final String SECRET = "root secret";
  private static final String LEFT_ALONE =
      "the binary log can't be truncated, so the server starts with all of it: ";

  /** Each statement runs in its own session, and waits for the replica's acknowledgement. */
  private static final List<String> WAITING =
      List.of(
          "INSERT INTO shop.orders VALUES (2, 'nobody was told')",
          "DELETE FROM shop.orders WHERE n = 1",
          "INSERT INTO shop.large SELECT n + 10000, what FROM shop.large",
          "CREATE TABLE shop.late (n INT PRIMARY KEY)",
          "DROP TABLE shop.former",
          "ALTER TABLE shop.wide ADD COLUMN late INT",
          "CREATE DATABASE late",
          "CREATE USER late");

  static List<String> images() {
    return new LocalImages("mysql").all();
  }

  @ParameterizedTest
  @MethodSource("images")
  void aKilledSourceForgetsWhatNobodyElseHas(String image) throws Exception {
    var plan =
        MysqlUnit.Plan.of(image, MysqlEngine.SEMI_SYNC, 0)
            .withAccounts(Map.of(), Map.of("root", SECRET, "replication", SECRET));
    try (MysqlUnit source = MysqlUnit.running(plan);
        MysqlUnit other =
            MysqlUnit.running(
                MysqlUnit.Plan.of(image, MysqlEngine.SEMI_SYNC, 1)
                    .withAccounts(Map.of(), plan.passwords()))) {
      new MysqlLoop(MysqlLoop.spec(MysqlEngine.SEMI_SYNC, List.of(source, other)), SECRET).settle();
      fill(source);
      leaveWaiting(source, other, WAITING);
      assertThat(cut(source, other, "any"))
          .as("while it runs")
          .isEqualTo(LEFT_ALONE + "the server is running");
      source.kill();
      String before = other.value(EXECUTED);
      String rows = other.value(ROWS);

      String said = cut(source, other, runId(source));

      assertThat(said)
          .startsWith(
              "unreplicated transactions were truncated from the binary log, and are kept in cut-");
      assertThat(readSavedTail(source)).contains("nobody was told", "CREATE USER 'late'");
      Path folder = MysqlDataLayout.of(source.instance()).server().resolve("late");
      assertThat(folder).doesNotExist();
      source.start();
      assertThat(source.value(EXECUTED)).isEqualTo(before);
      follow(source, other);
      other.run("CREATE DATABASE late");
      other.run("INSERT INTO shop.orders VALUES (2, 'later')");
      other.run("INSERT INTO shop.former VALUES (3)");
      other.run("CREATE TABLE shop.late (other INT PRIMARY KEY)");
      DataSafety.verify(
          "both servers have the same transactions",
          () -> await().until(() -> source.value(EXECUTED).equals(other.value(EXECUTED))));
      DataSafety.verify(
          "the old source has every acknowledged row",
          () ->
              assertThat(source.value(ROWS))
                  .isEqualTo(rows + ",2later")
                  .isEqualTo(other.value(ROWS)));
      assertThat(source.value("SELECT COUNT(*) FROM shop.large")).isEqualTo("5000");

      whatInnodbHadCommittedShows(other, source);
    }
  }

  /** The commit remains as an errant GTID, which shows that the server must be re-cloned. */
  private static void whatInnodbHadCommittedShows(MysqlUnit source, MysqlUnit other)
      throws SQLException {
    source.run("SET GLOBAL rpl_semi_sync_source_wait_point = AFTER_COMMIT");
    source.run("SET GLOBAL rpl_semi_sync_source_enabled = ON");
    leaveWaiting(source, other, List.of("INSERT INTO shop.orders VALUES (4, 'seen')"));
    await().until(() -> source.value(ROWS).endsWith(",4seen"));
    try (MysqlSession session = source.admin()) {
      session.run("SET SESSION sql_log_bin = OFF");
      // This commit makes InnoDB flush the earlier one to disk.
      session.run("INSERT INTO shop.wide (n) VALUES (1)");
    }
    source.kill();

    assertThat(cut(source, other, runId(source)))
        .startsWith("unreplicated transactions were truncated");

    source.start();
    GtidSet executed = GtidSet.parse(source.value(EXECUTED));
    assertThat(executed.minus(GtidSet.parse(other.value(EXECUTED))).count()).isEqualTo(1);
    assertThat(source.value(ROWS)).endsWith(",4seen");

    whatWasNotAlwaysOnDiskIsNotBuiltOn(source);
  }

  private static void whatWasNotAlwaysOnDiskIsNotBuiltOn(MysqlUnit source) {
    source.run("SET GLOBAL super_read_only = OFF");
    source.run("SET GLOBAL innodb_flush_log_at_trx_commit = 2");
    source.run("INSERT INTO shop.orders VALUES (5, 'maybe')");
    source.probe();
    source.run("SET GLOBAL innodb_flush_log_at_trx_commit = 1");
    source.kill();

    assertThat(source.lifecycle().awaits(source.instance())).isEmpty();
  }

  private static void fill(MysqlUnit source) {
    source.run("CREATE DATABASE shop");
    source.run("CREATE TABLE shop.orders (n INT PRIMARY KEY, what TEXT)");
    source.run("CREATE TABLE shop.former (n INT PRIMARY KEY)");
    source.run("CREATE TABLE shop.wide (n INT PRIMARY KEY)");
    source.run("CREATE TABLE shop.large (n INT PRIMARY KEY, what TEXT)");
    source.run(
        "INSERT INTO shop.large WITH RECURSIVE one (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM one"
            + " WHERE n < 1000) SELECT n, REPEAT('x', 500) FROM one");
    for (int from = 1000; from < 5000; from += 1000) {
      source.run(
          "INSERT INTO shop.large SELECT n + %d, what FROM shop.large WHERE n <= 1000"
              .formatted(from));
    }
    source.run("INSERT INTO shop.orders VALUES (1, 'acknowledged')");
  }

  /** Each statement is logged before the next one starts, because the last one blocks logins. */
  private static void leaveWaiting(MysqlUnit source, MysqlUnit other, List<String> statements) {
    DataSafety.verify(
        "both servers have the same transactions",
        () -> await().until(() -> source.value(EXECUTED).equals(other.value(EXECUTED))));
    GtidSet known = GtidSet.parse(other.value(EXECUTED));
    other.run("STOP REPLICA IO_THREAD");
    for (int count = 1; count <= statements.size(); count++) {
      String statement = statements.get(count - 1);
      Thread.ofVirtual()
          .start(() -> {
            try (MysqlSession session = source.admin()) {
              session.within(MysqlUnit.PATIENCE);
              session.run(statement);
            } catch (SQLException e) {
              // This is expected: the server is killed.
            }
          });
      await(statement).until(() -> unreplicated(source, known), Long.valueOf(count)::equals);
    }
  }

  private static long unreplicated(MysqlUnit source, GtidSet known) throws IOException {
    Path logs = MysqlDataLayout.of(source.instance()).binaryLogs();
    try (Stream<Path> files = Files.list(logs)) {
      Path last = files.filter(file -> !file.endsWith("binlog.index")).max(naturalOrder()).get();
      try (InputStream in = new BufferedInputStream(Files.newInputStream(last))) {
        return UnreplicatedTail.of(in, known).map(tail -> tail.transactions().count()).orElse(0L);
      }
    }
  }

  private static String runId(MysqlUnit killed) {
    return killed
        .lifecycle()
        .awaits(killed.instance())
        .orElseThrow()
        .facts()
        .getOrDefault(MysqlHealthFacts.KILLED, "");
  }

  private static String cut(MysqlUnit source, MysqlUnit other, String life) {
    return new CutLog(new HeldStart(), InstantSource.system())
        .run(new CutLog.Parameters(life, other.value(EXECUTED)), new MysqlUnitContext(source))
        .message();
  }

  /** Returns the bodies of the saved events. It fails unless they form a binary log. */
  private static String readSavedTail(MysqlUnit unit) throws IOException {
    File folder = unit.data().toFile().listFiles((_, name) -> name.startsWith("cut-"))[0];
    var bodies = new StringBuilder();
    try (var in = new FileInputStream(new File(folder, "binlog").listFiles()[0])) {
      var events = new LogEvents(in);
      assertThat(events.next().map(LogEvent::type)).contains(LogEvent.FORMAT);
      while (events.next().isPresent()) {
        bodies.append(new String(events.body(Integer.MAX_VALUE), StandardCharsets.ISO_8859_1));
      }
    }
    return bodies.toString();
  }

  private static void follow(MysqlUnit replica, MysqlUnit source) {
    source.run("STOP REPLICA");
    source.run("RESET REPLICA ALL");
    source.run("SET GLOBAL super_read_only = OFF");
    source.run("SET GLOBAL read_only = OFF");
    replica.run(
        "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '%s', SOURCE_PORT = %d,"
                .formatted(source.box().address(), source.box().port())
            + " SOURCE_USER = 'replication', SOURCE_PASSWORD = '%s',".formatted(SECRET)
            + " SOURCE_AUTO_POSITION = 1, SOURCE_SSL = 1");
    replica.run("START REPLICA");
  }
}
