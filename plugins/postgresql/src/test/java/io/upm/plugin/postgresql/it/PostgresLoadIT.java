package io.upm.plugin.postgresql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.postgresql.client.PostgresSession;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * Tests what a real server reports about its clients' load. A long lock wait takes a real minute.
 */
final class PostgresLoadIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  @AutoClose
  private final PostgresUnit unit = new PostgresUnit(PostgresUnit.IMAGES.all().getFirst()).start();

  @Test
  void countsTheTransactionsOfTheDefaultDatabaseOnlyIfItHasTables() {
    unit.sql("CREATE DATABASE shop");
    assertThat(countedDatabases()).contains("shop").doesNotContain("postgres");
    unit.sql("CREATE TABLE public.items ()");
    assertThat(countedDatabases()).contains("shop", "postgres");
  }

  @Test
  void warnsOfALongLockWaitUntilTheBlockingTransactionEnds() throws SQLException {
    unit.sql("CREATE TABLE public.items ()");
    try (PostgresSession waiter = unit.session("postgres");
        PostgresSession follower = unit.session("postgres");
        PostgresSession blocker = unit.session("postgres")) {
      Stream.of(blocker, waiter, follower)
          .forEach(session -> session.within(TIMEOUT.multipliedBy(2)));
      blocker.run("BEGIN; LOCK public.items; SELECT pg_advisory_lock(1)");
      Thread.startVirtualThread(
          new FutureTask<>(() -> follower.rows("SELECT pg_advisory_lock(1)")));
      Thread.startVirtualThread(new FutureTask<>(() -> waiter.rows("TABLE public.items")));

      await().atLeast(Duration.ofSeconds(50)).atMost(TIMEOUT).until(this::warns);
      blocker.run("ROLLBACK");
      await().atMost(TIMEOUT).until(() -> !warns());
    }
  }

  private boolean warns() {
    return unit.probe().facts().containsKey("advice.lockWait");
  }

  private Stream<String> countedDatabases() {
    return unit.lifecycle().metrics().orElseThrow().collect(unit.instance(), TIMEOUT).stream()
        .filter(sample -> sample.family().name().equals("postgresql_user_transactions_total"))
        .map(sample -> sample.labels().getFirst());
  }
}
