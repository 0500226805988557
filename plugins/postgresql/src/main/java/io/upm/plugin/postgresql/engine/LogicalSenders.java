package io.upm.plugin.postgresql.engine;

import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.CachedSession;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps logical replication clients from blocking a shutdown.
 *
 * <p>A logical walsender exits only when its client has confirmed all that it was sent, and the
 * shutdown checkpoint waits for that (walsender.c, WalSndDone). A server that shuts down runs no
 * SQL, so the walsenders are looked up before, and signalled after a grace period. Their slots keep
 * what the clients have not confirmed.
 */
record LogicalSenders(Instance instance, AgentContext context, CachedSession cachedSession) {
  private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(2);

  /** The time in which clients that keep up can receive the last changes. */
  private static final Duration GRACE_PERIOD = Duration.ofMillis(1500);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final int MAX_POLLS = 600;

  /**
   * A walsender whose client doesn't read blocks on its own error message until the next signal.
   */
  private static final int MAX_SIGNALS = 5;

  private static final Duration SIGNAL_INTERVAL = Duration.ofMillis(300);
  private static final Duration SIGNAL_TIMEOUT = Duration.ofSeconds(10);

  /**
   * The first lines of postmaster.pid are the process id, the data directory and the start time.
   */
  private static final int IDENTITY_LINES = 3;

  /** Call it just before the shutdown signal. It returns at once, and never prevents a stop. */
  void terminateDuringShutdown() {
    List<String> lock = lockFile();
    if (lock.size() < IDENTITY_LINES) {
      return;
    }
    List<String> pids = findWalSenders();
    if (!pids.isEmpty()) {
      List<String> server = lock.subList(0, IDENTITY_LINES);
      Thread.ofVirtual().name("postgresql-shutdown").start(() -> terminate(server, pids));
    }
  }

  private List<String> findWalSenders() {
    try {
      return cachedSession
          .use(
              instance,
              LOOKUP_TIMEOUT,
              LOOKUP_TIMEOUT,
              session ->
                  session.rows(
                      "SELECT pid FROM pg_stat_activity WHERE backend_type = 'walsender' AND datid IS NOT NULL"))
          .stream()
          .map(row -> row.getOrDefault("pid", ""))
          .toList();
    } catch (SQLException | PluginException e) {
      return List.of();
    }
  }

  private void terminate(List<String> server, List<String> pids) {
    var remaining = new ArrayList<>(pids);
    try {
      for (int poll = 0; poll < MAX_POLLS && isRunning(server) && !isStopping(server); poll++) {
        Thread.sleep(POLL_INTERVAL);
      }
      Thread.sleep(GRACE_PERIOD);
      for (int round = 0; round < MAX_SIGNALS && isStopping(server); round++) {
        remaining.removeIf(pid -> !signal(pid));
        Thread.sleep(SIGNAL_INTERVAL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns false if the process has exited. */
  private boolean signal(String pid) {
    try {
      var kill = PostgresPrograms.of(instance).spec("pg_ctl", List.of("kill", "TERM", pid));
      return context.processes().run(kill, new byte[0], SIGNAL_TIMEOUT).succeeded();
    } catch (PluginException e) {
      return true;
    }
  }

  private boolean isRunning(List<String> server) {
    return lockFile().containsAll(server);
  }

  private boolean isStopping(List<String> server) {
    List<String> lock = lockFile();
    return lock.containsAll(server) && lock.getLast().strip().equals("stopping");
  }

  private List<String> lockFile() {
    try {
      return Files.readAllLines(
          PostgresLayout.of(instance).data().resolve("postmaster.pid"),
          StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return List.of();
    }
  }
}
