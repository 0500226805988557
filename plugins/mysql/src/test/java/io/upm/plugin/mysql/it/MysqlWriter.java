package io.upm.plugin.mysql.it;

import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.Password;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A client that writes numbered rows to whichever server is writable, and records which rows were
 * acknowledged.
 */
final class MysqlWriter implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private final List<MysqlUnit> units;
  private final SortedSet<Integer> acknowledged = new TreeSet<>();
  private final Thread thread = Thread.ofVirtual().unstarted(this::run);
  private volatile boolean closed;
  private long last;
  private long gap;
  private int next;

  private MysqlWriter(List<MysqlUnit> units, int first) {
    this.units = List.copyOf(units);
    this.next = first;
  }

  /** Starts writing to {@code shop.orders}, beginning with row {@code first}. */
  static MysqlWriter to(List<MysqlUnit> units, int first) {
    var writer = new MysqlWriter(units, first);
    writer.thread.start();
    return writer;
  }

  synchronized int count() {
    return acknowledged.size();
  }

  synchronized SortedSet<Integer> acknowledged() {
    return new TreeSet<>(acknowledged);
  }

  /** Longest time between two acknowledgements. */
  synchronized Duration gap() {
    return Duration.ofNanos(gap);
  }

  private void run() {
    while (!closed) {
      for (MysqlUnit unit : units) {
        write(unit);
      }
    }
  }

  /** Writes for as long as the server accepts writes. */
  private void write(MysqlUnit unit) {
    String password = unit.passwords().getOrDefault("root", "");
    var login =
        new MysqlLogin(unit.box().address(), unit.box().port(), "root", Password.of(password));
    try (MysqlSession session = MysqlSession.open(login, PATIENCE)) {
      while (!closed) {
        session.within(PATIENCE);
        int row = next++;
        session.run("INSERT INTO shop.orders VALUES (?, 'x')", row);
        acknowledge(row);
      }
    } catch (SQLException e) {
      // The server accepts no writes. The last row was not acknowledged, so it may be lost.
      return;
    }
  }

  private synchronized void acknowledge(int row) {
    long now = System.nanoTime();
    gap = last == 0 ? 0 : Math.max(gap, now - last);
    last = now;
    acknowledged.add(row);
  }

  @Override
  public void close() {
    closed = true;
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
