package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.mysql.client.MysqlHealthFacts;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.NodeReport;
import io.upm.testkit.DataSafety;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** The source of three real servers is killed in the middle of various operations. */
@ParameterizedClass(name = "{0}")
@MethodSource("io.upm.plugin.mysql.it.Trio#withOneLargerReplica")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class CrashedSourceIT {
  private final Trio trio;
  private final MysqlLoop loop;

  CrashedSourceIT(Trio trio) {
    this.trio = trio;
    this.loop = trio.loop();
  }

  @BeforeEach
  void settle() {
    loop.use(new MysqlAgents(trio.units()));
    loop.settle();
    loop.journal().clear();
  }

  @Test
  @Order(1)
  void aHalfReceivedTransactionDoesNotDelayTheFailover() throws Exception {
    MysqlUnit old = source();
    old.run("CREATE TABLE shop.large (id SERIAL, data BLOB)");
    // A frozen replica's socket takes only a small part of the 60 MB.
    List<MysqlUnit> replicas = trio.units().stream().filter(unit -> unit != old).toList();
    replicas.forEach(unit -> unit.box().signal("STOP"));
    Thread writer =
        runUntilKilled(
            old,
            "INSERT INTO shop.large (data) WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1000) SELECT REPEAT('x', 60000) FROM n");
    await().until(() -> old.rows("SHOW PROCESSLIST").toString().contains("semi-sync ACK"));
    await().until(() -> old.rows("SHOW PROCESSLIST").toString().contains("Sending to client"));
    old.box().signal("STOP");
    replicas.forEach(unit -> unit.box().signal("CONT"));
    await("the silence is noticed before replica_net_timeout")
        .atMost(Duration.ofSeconds(30))
        .until(() -> trio.b().probe().facts().get(MysqlHealthFacts.REPLICA_IO), "Silent"::equals);
    old.kill();
    writer.join();
    await()
        .until(
            () -> replicas.getFirst().value("SELECT @@GLOBAL.gtid_owned"),
            owned -> !owned.isEmpty());
    Instant lost = Instant.now();

    Thread agents = Thread.ofVirtual().start(() -> probeUntilInterrupted(replicas));
    try {
      loop.until(decision -> source() != old && loop.journal().contains("cut-log db-0"));
      trio.insert(source(), 1000);
    } finally {
      agents.interrupt();
      agents.join();
    }

    assertThat(loop.journal()).as(loop::toString).noneMatch(entry -> entry.startsWith("failed"));
    assertThat(Duration.between(lost, Instant.now()))
        .as(loop::toString)
        .isLessThan(Duration.ofSeconds(55));
    loop.settle();
    for (MysqlUnit unit : trio.units()) {
      trio.awaitRow(unit, 1000);
      assertThat(unit.value("SELECT COUNT(*) FROM shop.large")).isEqualTo("0");
    }
  }

  @Test
  @Order(2)
  void aSourceThatDidNotFlushItsCommitsIsReplacedAndRecloned() throws SQLException {
    MysqlUnit old = source();
    old.run(
        "SET GLOBAL innodb_flush_log_at_timeout = 2700, GLOBAL innodb_flush_log_at_trx_commit = 0");
    assertThat(old.probe().facts().get(Health.ADVICE + "durability"))
        .startsWith(
            "a crash can lose acknowledged writes, because innodb_flush_log_at_trx_commit is 0");
    List<Integer> acknowledged = IntStream.range(0, 100).boxed().toList();
    try (MysqlSession session = old.admin()) {
      for (int id : acknowledged) {
        session.run("INSERT INTO shop.orders VALUES (?, 'x')", id);
      }
    }
    old.kill();
    old.start();

    loop.settle();

    for (MysqlUnit unit : trio.units()) {
      DataSafety.assertNoWriteLost(unit.endpoint().name(), acknowledged, ids(unit));
    }
    assertThat(source()).isNotSameAs(old);
    assertThat(loop.journal()).containsOnlyOnce("clone " + old.endpoint().name());
  }

  /** It can't be re-cloned before the table is converted, so this test is the last. */
  @Test
  @Order(3)
  void aSourceThatWasChangingAMyisamTableIsReportedAsDifferent() throws InterruptedException {
    MysqlUnit old = source();
    old.run("CREATE TABLE shop.legacy (id INT, note TEXT) ENGINE = MyISAM");
    old.run("INSERT INTO shop.legacy VALUES (1, 'old'), (2, 'old')");
    old.run("FLUSH LOCAL TABLES");
    old.probe();
    Thread writer =
        runUntilKilled(old, "UPDATE shop.legacy SET note = 'new' WHERE id = 1 OR SLEEP(600)");
    await().until(() -> old.rows("SHOW PROCESSLIST").toString().contains("User sleep"));
    old.kill();
    writer.join();
    old.start();
    loop.use(MysqlAgents.NONE);

    loop.until(decision -> decision instanceof Decision.Call call && call.action().equals("clone"));

    assertThat(source()).isNotSameAs(old);
    NodeReport report = loop.report(old.endpoint().name());
    assertThat(report.problem()).contains("MyISAM", "its rows may differ");
    assertThat(report.route()).isEmpty();
  }

  private MysqlUnit source() {
    String name = loop.memory().source().orElseThrow();
    return trio.units().stream()
        .filter(unit -> unit.endpoint().name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** Probes as the agents do, even while the runtime is in the middle of a step. */
  private static void probeUntilInterrupted(List<MysqlUnit> units) {
    try {
      while (true) {
        units.forEach(MysqlUnit::probe);
        Thread.sleep(Duration.ofMillis(200));
      }
    } catch (InterruptedException e) {
      // The test is done.
    }
  }

  private static Thread runUntilKilled(MysqlUnit unit, String statement) {
    return Thread.ofVirtual()
        .start(() -> {
          try (MysqlSession session = unit.admin()) {
            session.within(MysqlUnit.PATIENCE);
            session.run(statement);
          } catch (SQLException e) {
            // The server is killed while the statement runs.
          }
        });
  }

  private static List<Integer> ids(MysqlUnit unit) {
    return unit.rows("SELECT id FROM shop.orders").stream()
        .map(row -> Integer.valueOf(row.getOrDefault("id", "")))
        .toList();
  }
}
