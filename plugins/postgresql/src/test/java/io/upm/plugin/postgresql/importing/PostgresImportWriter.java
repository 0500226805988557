package io.upm.plugin.postgresql.importing;

import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.it.PostgresUnit;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** An application that writes to the source, and moves to the target once the source refuses. */
final class PostgresImportWriter implements AutoCloseable {
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final List<Thread> threads;
  private volatile boolean closed;
  private volatile int onTarget;
  private long last;
  private long gap;

  PostgresImportWriter(PostgresLogin source, Supplier<PostgresLogin> target) {
    threads =
        Stream.generate(() ->
                Thread.ofPlatform()
                    .start(() -> {
                      while (!closed) {
                        write(source, false);
                        write(target.get(), true);
                        LockSupport.parkNanos(20_000_000);
                      }
                    }))
            .limit(2)
            .toList();
  }

  private void write(PostgresLogin login, boolean isTarget) {
    try (PostgresSession session = PostgresSession.open(login, PostgresUnit.PATIENCE)) {
      while (!closed) {
        session.within(PostgresUnit.PATIENCE);
        session.run("BEGIN");
        String id =
            session.value(
                "INSERT INTO public.orders (note) VALUES (md5(random()::text)) RETURNING id");
        session.run(
            "UPDATE public.totals SET orders = orders + 1; INSERT INTO sales.events VALUES (%s, now())"
                .formatted(id));
        session.run("COMMIT");
        acknowledge(id, isTarget);
        session.pause(Duration.ofMillis(10));
      }
    } catch (SQLException refused) {
      // The caller tries the other server.
    }
  }

  private synchronized void acknowledge(String id, boolean isTarget) {
    long now = System.nanoTime();
    gap = last == 0 ? 0 : Math.max(gap, now - last);
    last = now;
    onTarget += isTarget ? 1 : 0;
    acknowledged.add(id);
  }

  Set<String> acknowledged() {
    return Set.copyOf(acknowledged);
  }

  int onTarget() {
    return onTarget;
  }

  /** Returns the longest time between two commits since the last call. */
  synchronized Duration takeGap() {
    Duration longest = Duration.ofNanos(gap);
    gap = 0;
    return longest;
  }

  @Override
  public void close() throws InterruptedException {
    closed = true;
    for (Thread thread : threads) {
      thread.join();
    }
  }
}
