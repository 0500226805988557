package io.upm.plugin.pgbouncer;

import io.upm.spi.engine.EngineVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The admin commands of one pooler, over a session that is kept. Safe for concurrent use. */
final class PoolerConsole implements AutoCloseable {
  private final Path socket;
  private @Nullable ConsoleSession session;
  private int starvedProbes;
  private OptionalInt loaded = OptionalInt.empty();

  PoolerConsole(Path socket) {
    this.socket = socket;
  }

  synchronized List<Map<String, String>> run(String command) throws IOException {
    try {
      if (session == null) {
        session = new ConsoleSession(socket);
      }
      return session.run(command);
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /** Returns the result of a command that lists keys and values. */
  Map<String, String> pairs(String command) throws IOException {
    var pairs = new HashMap<String, String>();
    run(command)
        .forEach(row -> pairs.put(row.getOrDefault("key", ""), row.getOrDefault("value", "")));
    return pairs;
  }

  synchronized void reloadIfChanged(int configurationHash) throws IOException {
    if (!loaded.equals(OptionalInt.of(configurationHash))) {
      run("RELOAD");
      loaded = OptionalInt.of(configurationHash);
    }
  }

  /** Returns the program's version, such as 1.26.1. */
  String version() throws IOException {
    return run("SHOW VERSION").getFirst().getOrDefault("version", "").replace("PgBouncer ", "");
  }

  boolean isPaused() throws IOException {
    return "yes".equals(pairs("SHOW STATE").get("paused"));
  }

  synchronized void pause() throws IOException {
    if (!isPaused()) {
      // PAUSE takes effect at once, but answers only when all transactions have ended.
      Objects.requireNonNull(session).send("PAUSE");
      session.close();
      session = null;
    }
  }

  synchronized void resume() throws IOException {
    if (isPaused()) {
      run("RESUME");
    }
  }

  /** Whether, at several calls in a row, clients wait in a pool that has no server connection. */
  synchronized boolean failsToConnect() throws IOException {
    boolean starved =
        !isPaused()
            && run("SHOW POOLS").stream()
                .anyMatch(pool ->
                    !"0".equals(pool.get("cl_waiting"))
                        && Stream.of("sv_active", "sv_idle", "sv_used", "sv_tested")
                            .map(pool::get)
                            .allMatch("0"::equals));
    starvedProbes = starved ? starvedProbes + 1 : 0;
    return starvedProbes >= 3;
  }

  boolean isDrained() throws IOException {
    return isPaused() && run("SHOW SERVERS").isEmpty();
  }

  List<String> serverProcessIds() throws IOException {
    return run("SHOW SERVERS").stream().map(row -> row.getOrDefault("remote_pid", "0")).toList();
  }

  /**
   * Completes a change to session mode. The server connections have other clients' state, and
   * PgBouncer no longer prepares a client's statements on them.
   */
  void discardSharedSessions() throws IOException {
    run("RECONNECT");
    disconnectFromOldTarget();
    disconnect(client -> !"0".equals(client.get("prepared_statements")));
  }

  /** Keeps idle clients in session mode from delaying a shutdown. */
  void closeSessionsAfterTransactions() throws IOException {
    run("SET server_fast_close = 1");
    run("RECONNECT");
  }

  /**
   * Disconnects the clients that still have a connection to a previous target. Idle and waiting
   * clients stay.
   */
  void disconnectFromOldTarget() throws IOException {
    List<String> links =
        run("SHOW SERVERS").stream()
            .filter(server -> "1".equals(server.get("close_needed")))
            .map(server -> server.getOrDefault("link", ""))
            .toList();
    if (!links.isEmpty()) {
      disconnect(client -> links.contains(client.get("ptr")));
    }
  }

  /**
   * From 1.26 on, each pool and each client keep the {@code scram_iterations} that a server has
   * once reported, and set it on every server. PostgreSQL 15 refuses that, so all statements would
   * fail for ever. Only KILL discards a pool, and it disconnects the clients.
   */
  synchronized void forgetScramIterations() throws IOException {
    if (EngineVersion.isOlder(version(), "1.26")) {
      return;
    }
    // KILL is refused during a pause, and no held statement may start before it.
    disconnect(client -> !"pgbouncer".equals(client.get("database")));
    resume();
    run("KILL");
    for (Map<String, String> database : run("SHOW DATABASES")) {
      if ("1".equals(database.get("paused"))) {
        run("RESUME \"%s\"".formatted(database.getOrDefault("name", "").replace("\"", "\"\"")));
      }
    }
  }

  private void disconnect(Predicate<Map<String, String>> isChosen) throws IOException {
    for (Map<String, String> client : run("SHOW CLIENTS")) {
      try {
        if (isChosen.test(client)) {
          run("KILL_CLIENT " + client.get("id"));
        }
      } catch (ConsoleSession.RefusedException ignored) {
        // The client has just left.
      }
    }
  }

  @Override
  public synchronized void close() {
    if (session != null) {
      session.close();
    }
    session = null;
    loaded = OptionalInt.empty();
  }
}
