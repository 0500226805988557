package io.upm.plugin.mysql.it;

import static org.awaitility.Awaitility.await;

import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.testkit.engine.LocalImages;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the warning about long lock waits, which takes a real minute. */
final class MysqlLockWaitIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final MysqlUnit unit =
      MysqlUnit.running(
          MysqlUnit.Plan.of(new LocalImages("mysql").all().getLast(), "rpl_async", 0));

  @Test
  void warnsOfRowAndMetadataLocksUntilTheBlockingTransactionEnds() throws SQLException {
    try (unit;
        MysqlSession waiter = unit.admin();
        MysqlSession follower = unit.admin();
        MysqlSession blocker = unit.admin()) {
      Stream.of(blocker, waiter, follower)
          .forEach(session -> session.within(TIMEOUT.multipliedBy(3)));
      for (String statement :
          List.of(
              "SET GLOBAL read_only = OFF",
              "CREATE DATABASE shop",
              "CREATE TABLE shop.t (id INT PRIMARY KEY)",
              "DO GET_LOCK('leader', 0)",
              "BEGIN",
              "INSERT INTO shop.t VALUES (1)")) {
        blocker.run(statement);
      }
      start(follower, "DO GET_LOCK('leader', -1)");
      waiter.run("SET innodb_lock_wait_timeout = 600, lock_wait_timeout = 600");
      start(waiter, "DELETE FROM shop.t");
      await().atLeast(Duration.ofSeconds(50)).atMost(TIMEOUT).until(this::warns);
      blocker.run("ROLLBACK");
      await().atMost(TIMEOUT).until(() -> !warns());

      blocker.run("LOCK TABLES shop.t WRITE");
      // The process list counts a statement's time from this.
      waiter.run("SET timestamp = UNIX_TIMESTAMP() - 100");
      start(waiter, "DELETE FROM shop.t");
      await().atMost(TIMEOUT).until(this::warns);
    }
  }

  private boolean warns() {
    return unit.probe().facts().containsKey("advice.lockWait");
  }

  private static void start(MysqlSession session, String statement) {
    Thread.startVirtualThread(
        new FutureTask<>(() -> {
          session.run(statement);
          return true;
        }));
  }
}
