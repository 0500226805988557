package io.upm.acceptance.node.support;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Inserts rows whose keys come from a sequence, and reconnects after each error. It asks for a
 * writable transaction, as some drivers do, so a read-only default doesn't stop it.
 */
final class SerialWriter implements AutoCloseable {
  static final String TABLE =
      "CREATE TABLE serials (id bigserial PRIMARY KEY, token uuid NOT NULL DEFAULT gen_random_uuid())";

  /** Each is a row's key and its random token, which tells the rows of two writers apart. */
  final Collection<String> acknowledged = new ConcurrentLinkedQueue<>();

  final Collection<String> errors = new ConcurrentLinkedQueue<>();
  private final AtomicLong longestGapNanos = new AtomicLong();
  private final Thread thread;
  private volatile boolean isClosed;
  private long lastWriteNanos = System.nanoTime();

  SerialWriter(
      String name, Supplier<String> host, String user, String password, Duration pauseAfterError) {
    var login = new Properties();
    login.putAll(
        Map.of(
            "user",
            user,
            "password",
            password,
            "connectTimeout",
            "1",
            "socketTimeout",
            "40",
            "prepareThreshold",
            "0"));
    thread =
        Thread.ofPlatform()
            .start(() -> {
              String previous = "";
              while (!isClosed) {
                try (Connection connection =
                    DriverManager.getConnection(
                        "jdbc:postgresql://%s/shop".formatted(host.get()), login)) {
                  write(connection);
                } catch (SQLException | RuntimeException e) {
                  String error = String.valueOf(e.getMessage());
                  if (!error.equals(previous)) {
                    System.out.printf("%s: %s got: %s%n", Instant.now(), name, error);
                  }
                  previous = error;
                  errors.add(error);
                  LockSupport.parkNanos(pauseAfterError.toNanos());
                }
              }
            });
  }

  private void write(Connection connection) throws SQLException {
    connection.setAutoCommit(false);
    while (!isClosed) {
      try (var statement = connection.createStatement()) {
        statement.execute("SET TRANSACTION READ WRITE");
        var row =
            statement.executeQuery(
                "INSERT INTO serials DEFAULT VALUES RETURNING id || ' ' || token");
        row.next();
        String written = row.getString(1);
        connection.commit();
        acknowledged.add(written);
      }
      long now = System.nanoTime();
      longestGapNanos.accumulateAndGet(now - lastWriteNanos, Math::max);
      lastWriteNanos = now;
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
  }

  /** Returns the longest time without a write since the last call. */
  Duration takeLongestGap() {
    return Duration.ofNanos(longestGapNanos.getAndSet(0));
  }

  @Override
  public void close() throws InterruptedException {
    isClosed = true;
    thread.join();
  }
}
