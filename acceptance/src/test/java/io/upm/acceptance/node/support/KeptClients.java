package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.testkit.DataSafetyError;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Four clients that each insert a row every 25 ms through a proxy, on one connection. Two use
 * autocommit, and two use transactions. A client never gives up its connection. If the proxy closes
 * it, that is counted, and a new one takes its place.
 */
public final class KeptClients implements AutoCloseable {
  private static final AtomicLong NUMBERS = new AtomicLong();
  private static final int CLIENTS = 4;
  private static final String LOGIN = "login: ";

  private final ProxiedSet set;
  private final String address;
  private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
  private final List<Client> clients = new ArrayList<>();
  private volatile boolean stopped;

  /**
   * What the clients noticed. The gap is the longest that any one of them had between two
   * acknowledged rows. The errors are the failed statements and the refused logins.
   */
  public record Noticed(
      Duration gap,
      List<String> errors,
      int mostFailedStatementsOfOneClient,
      int closedConnections) {
    List<String> refusedLogins() {
      return errors.stream().filter(error -> error.startsWith(LOGIN)).toList();
    }

    int failedStatements() {
      return errors.size() - refusedLogins().size();
    }
  }

  public KeptClients(ProxiedSet set) {
    this.set = set;
    this.address = set.address();
    for (int at = 0; at < CLIENTS; at++) {
      clients.add(new Client(at % 2 == 0));
    }
    assertThat(awaitWrites().errors()).isEmpty();
  }

  /**
   * Waits until each client has written again, and returns what they noticed since the last call.
   */
  public Noticed awaitWrites() {
    awaitProgress();
    synchronized (this) {
      var noticed =
          new Noticed(
              Duration.ofNanos(
                  clients.stream().mapToLong(client -> client.gap).max().orElseThrow()),
              clients.stream().flatMap(client -> client.errors.stream()).toList(),
              clients.stream().mapToInt(client -> client.failedStatements).max().orElseThrow(),
              clients.stream().mapToInt(client -> client.closed).sum());
      clients.forEach(Client::reset);
      return noticed;
    }
  }

  void awaitProgress() {
    long from = NUMBERS.get() + 10 * CLIENTS;
    set.cluster.await(
        "every client writes", () -> clients.stream().allMatch(client -> client.newest > from));
  }

  public void awaitHold() {
    set.cluster.await("every client is held", this::isHeld);
  }

  private synchronized boolean isHeld() {
    return clients.stream()
        .allMatch(client -> System.nanoTime() - client.lastWrite > Duration.ofSeconds(1).toNanos());
  }

  /** Asserts that each acknowledged row exists, and that no row was applied twice. */
  public void verifyRows() throws SQLException {
    var missing = new HashSet<>(acknowledged);
    Stream.of(set.administer("SELECT n FROM ledger").split(","))
        .map(Long::valueOf)
        .forEach(missing::remove);
    if (!missing.isEmpty()) {
      throw new DataSafetyError("These acknowledged rows are missing: " + missing);
    }
    assertThat(set.administer("SELECT n FROM ledger WHERE n > 0 GROUP BY n HAVING count(*) > 1"))
        .as("rows that were applied twice")
        .isEmpty();
  }

  @Override
  public void close() {
    stopped = true;
    set.cluster.await(
        "the clients end", () -> clients.stream().noneMatch(client -> client.thread.isAlive()));
  }

  private final class Client {
    private final List<String> errors = new ArrayList<>();
    private final Thread thread;
    private volatile long newest;
    private long lastWrite = System.nanoTime();
    private long gap;
    private int failedStatements;
    private int closed;

    Client(boolean autocommit) {
      thread = Thread.ofPlatform().daemon().start(() -> run(autocommit));
    }

    void reset() {
      errors.clear();
      gap = 0;
      failedStatements = 0;
      closed = 0;
    }

    private void run(boolean autocommit) {
      while (!stopped) {
        try (Connection connection =
            set.connect(address, set.kind.port, ProxiedSet.USER, ProxiedSet.PASSWORD, "")) {
          PreparedStatement insert =
              connection.prepareStatement("INSERT INTO ledger (n) VALUES (?)");
          while (!stopped && !connection.isClosed()) {
            write(connection, insert, autocommit);
            pace();
          }
        } catch (SQLException e) {
          synchronized (KeptClients.this) {
            errors.add(LOGIN + e.getMessage());
          }
          pace();
        }
      }
    }

    private void write(Connection connection, PreparedStatement insert, boolean autocommit)
        throws SQLException {
      long number = NUMBERS.incrementAndGet();
      try {
        insert.setLong(1, number);
        if (!autocommit) {
          ProxiedSet.run(connection, "BEGIN");
        }
        insert.execute();
        if (!autocommit) {
          ProxiedSet.run(connection, "COMMIT");
        }
        acknowledged.add(number);
        synchronized (KeptClients.this) {
          gap = Math.max(gap, System.nanoTime() - lastWrite);
          lastWrite = System.nanoTime();
          newest = number;
        }
      } catch (SQLException e) {
        boolean usable = rollBack(connection);
        synchronized (KeptClients.this) {
          errors.add(e.getMessage().lines().findFirst().orElse(""));
          failedStatements++;
          closed += usable ? 0 : 1;
        }
      }
    }

    private static boolean rollBack(Connection connection) throws SQLException {
      try {
        ProxiedSet.run(connection, "ROLLBACK");
        return true;
      } catch (SQLException e) {
        connection.close();
        return false;
      }
    }

    private static void pace() {
      LockSupport.parkNanos(Duration.ofMillis(25).toNanos());
    }
  }
}
