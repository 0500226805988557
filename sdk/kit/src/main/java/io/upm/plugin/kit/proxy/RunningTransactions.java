package io.upm.plugin.kit.proxy;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;

/**
 * Drains a proxy whose clients keep their server connections.
 *
 * <p>Such a proxy can't hold a session between two transactions, and an idle session never releases
 * its connection. So the switchover waits only for the transactions that are running when it
 * begins, and the primary says when those have ended. The sessions keep working meanwhile.
 */
public final class RunningTransactions {
  private RunningTransactions() {}

  /** Lists the primary's open transactions. */
  @FunctionalInterface
  public interface Source {
    /** Returns a text for each that differs from that of its session's next transaction. */
    Collection<String> read() throws SQLException;
  }

  /**
   * Waits until the transactions that are open now have ended.
   *
   * @param deadline the value of {@link System#nanoTime} at which it stops waiting
   */
  public static void await(Source source, long deadline, Duration interval)
      throws SQLException, InterruptedException {
    var running = new HashSet<>(source.read());
    while (!running.isEmpty() && System.nanoTime() - deadline < 0) {
      Thread.sleep(interval);
      running.retainAll(source.read());
    }
  }
}
