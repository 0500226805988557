package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.topology.Decision;
import io.upm.testkit.DataSafety;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the safeguards against behavior of real servers that could lose rows. */
@ParameterizedClass(name = "{0}")
@MethodSource("io.upm.plugin.mysql.it.Trio#ofOldestUnlessLong")
final class DataLossPreventionIT {
  private final Trio trio;
  private final MysqlLoop loop;

  DataLossPreventionIT(Trio trio) {
    this.trio = trio;
    this.loop = trio.loop();
  }

  @BeforeEach
  void heal() {
    prefer(trio.a(), trio.b(), trio.c());
    loop.settle();
    loop.journal().clear();
  }

  private void prefer(MysqlUnit source, MysqlUnit... others) {
    var units = new ArrayList<>(List.of(source));
    units.addAll(List.of(others));
    loop.use(MysqlLoop.withoutFailover(MysqlLoop.spec(MysqlEngine.SEMI_SYNC, units)));
  }

  /**
   * A replica skips events that carry its own {@code server_id}. Manual, 19.1.6.3,
   * replicate-same-server-id.
   */
  @Test
  void aNewVolumeUnderAnOldNameGetsWhatItsPredecessorWrote() throws IOException {
    prefer(trio.c(), trio.a(), trio.b());
    loop.settle();
    trio.insert(trio.c(), 1);
    prefer(trio.a(), trio.b(), trio.c());
    loop.settle();

    trio.c().stop();
    for (String directory : List.of("data", "binlog", "relaylog")) {
      Directories.delete(trio.c().data().resolve(directory));
    }
    trio.c().lifecycle().initialize(trio.c().instance());
    trio.c().start();
    loop.settle();

    trio.awaitRow(trio.c(), 1);
  }

  /** {@code super_read_only} allows FLUSH, which is written to the binary log. Manual, 15.7.8.3. */
  @Test
  void aFlushOnAReplicaIsNoTransactionThatOthersLack() {
    trio.b().run("FLUSH PRIVILEGES");

    loop.settle();

    assertThat(loop.journal()).contains("adopt-flushes db-0");
    String executed = "SELECT @@global.gtid_executed";
    DataSafety.verify(
        "the replica has the same transactions as the source",
        () -> await().until(() -> trio.b().value(executed).equals(trio.a().value(executed))));
  }

  /** A read-only server still commits a prepared XA transaction, as seen with 8.0.33 and 9.6.0. */
  @Test
  void anotherTakesOverOnlyOnceNoXaTransactionIsPrepared() throws SQLException {
    // A monitor that reads this table often keeps the server from refreshing it.
    trio.a()
        .run(
            "CREATE PROCEDURE shop.monitor () SQL SECURITY INVOKER LOOP SELECT COUNT(*) INTO @n FROM information_schema.innodb_trx; DO SLEEP(0.005); END LOOP");
    // The drain doesn't disconnect this user.
    trio.a().run("GRANT EXECUTE ON shop.* TO replication");
    try (MysqlSession monitor = trio.a().session("replication");
        MysqlSession session = trio.a().admin()) {
      String id = monitor.value("SELECT CONNECTION_ID()");
      Thread.startVirtualThread(new FutureTask<>(() -> monitor.rows("CALL shop.monitor()")));
      await().until(() -> session.rows("SHOW PROCESSLIST").toString().contains("User sleep"));
      session.run("XA START 'order'");
      session.run("INSERT INTO shop.orders VALUES (2, 'x')");
      session.run("XA END 'order'");
      session.run("XA PREPARE 'order'");
      prefer(trio.b(), trio.a(), trio.c());
      try {
        await()
            .until(() -> {
              loop.turnOrRetry();
              assertThat(trio.b().value("SELECT @@read_only")).isEqualTo("1");
              return loop.journal().stream().anyMatch(line -> line.contains("an XA transaction"));
            });
      } finally {
        trio.a().run("KILL " + id);
      }
    }

    trio.a().run("XA COMMIT 'order'");
    loop.settle();

    assertThat(loop.memory().source()).contains("db-1");
    trio.awaitRow(trio.b(), 2);
  }

  @Test
  void clientsKeepWritingWhileASwitchoverWaitsForALongWrite() throws SQLException {
    trio.a().run("CREATE TABLE IF NOT EXISTS shop.slow (id INT PRIMARY KEY)");
    try (MysqlSession session = trio.a().admin()) {
      session.within(Duration.ofMinutes(5));
      String age =
          "SELECT time FROM information_schema.processlist WHERE id = "
              + session.value("SELECT CONNECTION_ID()");
      Thread.startVirtualThread(
          new FutureTask<>(() -> {
            session.run("INSERT INTO shop.slow SELECT SLEEP(120)");
            return true;
          }));
      await().until(() -> Integer.parseInt(trio.a().value(age)) > 2);
      prefer(trio.b(), trio.a(), trio.c());

      String advice = loop.settleWaiting("has ended its long write or table lock").unblock();

      assertThat(loop.journal()).noneMatch(line -> line.startsWith("set-read-only"));
      trio.insert(5);
      trio.a().run(advice.substring(advice.indexOf("KILL")));
      loop.settle();
    }
    assertThat(loop.memory().source()).contains("db-1");
    trio.awaitRow(trio.b(), 5);
  }

  @Test
  void overlappingWritersDelayASwitchoverOnlyUntilItsDeadline() throws SQLException {
    trio.a().run("CREATE TABLE shop.batch (id INT PRIMARY KEY)");
    trio.a().run("CREATE USER batch IDENTIFIED BY 'for batches'");
    trio.a().run("GRANT INSERT ON shop.* TO batch");
    // Each writer's second statement outlasts the test, and starts while the other one writes.
    for (int seconds : List.of(12, 18)) {
      Thread.startVirtualThread(
          new FutureTask<>(() -> {
            try (MysqlSession session = trio.a().session("batch", "for batches")) {
              session.within(Duration.ofMinutes(10));
              session.run("INSERT INTO shop.batch SELECT ? + SLEEP(?)", seconds, seconds);
              session.run("INSERT INTO shop.batch SELECT ? + SLEEP(600)", seconds + 100);
            }
            return true;
          }));
    }
    await()
        .until(() ->
            trio.a()
                .value(
                    "SELECT COUNT(*) FROM information_schema.processlist WHERE user = 'batch' AND time > 2")
                .equals("2"));
    prefer(trio.b(), trio.a(), trio.c());

    loop.settleWaiting("has ended its long write or table lock");
    loop.settle();

    assertThat(loop.memory().source()).contains("db-1");
    assertThat(trio.b().value("SELECT COUNT(*) FROM shop.batch WHERE id < 100")).isEqualTo("2");
  }

  /** The topology's own account may not disconnect an administrator. */
  @Test
  void anAdministratorsNextLongWriteDoesNotEndASwitchover() throws SQLException {
    trio.a().run("CREATE TABLE shop.job (id INT PRIMARY KEY)");
    loop.use(new MysqlAgents(trio.units()));
    try (MysqlSession session = trio.a().admin()) {
      session.within(Duration.ofMinutes(5));
      String id = session.value("SELECT CONNECTION_ID()");
      String running =
          "SELECT info FROM information_schema.processlist WHERE id = %s AND time >= "
              .formatted(id);
      Thread.startVirtualThread(
          new FutureTask<>(() -> {
            try {
              session.run("INSERT INTO shop.job SELECT SLEEP(200)");
            } catch (SQLException killed) {
              session.run("INSERT INTO shop.job SELECT SLEEP(201)");
            }
            return true;
          }));
      await().until(() -> trio.a().rows(running + 3).toString().contains("200"));
      prefer(trio.b(), trio.a(), trio.c());
      loop.settleWaiting("has ended its long write or table lock");

      trio.a().run("KILL QUERY " + id);
      await().until(() -> trio.a().rows(running + 0).toString().contains("201"));
      loop.until(_ ->
          loop.memory().source().orElseThrow().equals("db-1")
              || new SourceWish(loop.memory()).hasAttempt());
      // Closing the session would wait for a statement that has survived.
      trio.a().rows(running + 0).stream()
          .filter(row -> row.toString().contains("201"))
          .forEach(_ -> trio.a().run("KILL " + id));

      assertThat(loop.memory().source()).contains("db-1");
    } finally {
      loop.use(MysqlAgents.NONE);
    }
    loop.settle();
    assertThat(trio.b().rows("TABLE shop.job")).isEmpty();
  }

  @Test
  void anOpenXaTransactionCannotCommitOnTheOldSource() throws SQLException {
    trio.a().run("CREATE USER coordinator IDENTIFIED BY 'for XA'");
    trio.a().run("GRANT INSERT ON shop.* TO coordinator");
    try (MysqlSession session = trio.a().session("coordinator", "for XA")) {
      session.within(Duration.ofMinutes(5));
      session.run("XA START 'open'");
      session.run("INSERT INTO shop.orders VALUES (3, 'x')");
      session.run("XA END 'open'");
      prefer(trio.b(), trio.a(), trio.c());

      loop.until(_ -> loop.memory().source().orElseThrow().equals("db-1"));

      assertThatThrownBy(() -> session.run("SELECT 1")).isInstanceOf(SQLException.class);
    }
    loop.settle();
  }

  @Test
  void aForgottenXaTransactionDelaysASwitchoverBeforeClientsAreHeld() throws SQLException {
    try (MysqlSession session = trio.a().admin()) {
      session.run("XA START 'old'");
      session.run("INSERT INTO shop.orders VALUES (4, 'x')");
      session.run("XA END 'old'");
      session.run("XA PREPARE 'old'");
    }
    await()
        .pollInterval(Duration.ofMillis(500))
        .until(() ->
            !trio.a()
                .rows(
                    "SELECT 1 FROM information_schema.innodb_trx WHERE trx_started < NOW() - INTERVAL 5 SECOND")
                .isEmpty());
    prefer(trio.b(), trio.a(), trio.c());

    loop.settleWaiting("no XA transaction is prepared on db-0");

    assertThat(loop.memory().intent()).isEmpty();
    trio.a().run("XA ROLLBACK 'old'");
    loop.settle();
    assertThat(loop.memory().source()).contains("db-1");
  }

  @Test
  void aBlockedApplierDelaysASwitchoverBeforeClientsAreHeld() throws SQLException {
    try (MysqlSession lock = trio.b().admin()) {
      lock.run("LOCK TABLES shop.orders READ");
      trio.insert(6);
      prefer(trio.b(), trio.a(), trio.c());

      loop.until(Decision.WaitFor.class::isInstance);

      assertThat(loop.memory().intent()).isEmpty();
    }
    loop.settle();
    assertThat(loop.memory().source()).contains("db-1");
  }

  /** These servers have no performance schema, which would show the lock beforehand. */
  @Test
  void aTableLockEndsASwitchoverAfterOneAttempt() throws SQLException {
    try (MysqlSession lock = trio.a().admin()) {
      lock.run("LOCK TABLES shop.orders WRITE");
      prefer(trio.b(), trio.a(), trio.c());

      assertThat(loop.settleWaiting("was abandoned").predicate()).contains("holds a lock");
    }
    trio.insert(7);
  }
}
