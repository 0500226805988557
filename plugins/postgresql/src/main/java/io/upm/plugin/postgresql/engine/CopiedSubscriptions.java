package io.upm.plugin.postgresql.engine;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.client.PostgresSession;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/**
 * Keeps a detached standby from using its source's logical subscriptions, whose changes the source
 * would then miss. They start with the promotion, and only a primary can disable them. So until it
 * has, the data is marked, and a server starts on it without logical replication workers.
 */
public record CopiedSubscriptions(Path data) {
  private static final String FAILED = "the source's subscriptions can't be disabled";
  private static final String WORKERS = "max_logical_replication_workers";
  private static final String ATTACHED = "subenabled OR subslotname IS NOT NULL";

  /** Marks or unmarks a standby's data, and returns whether its server must restart for that. */
  public boolean prepare(boolean isDetaching, PostgresSession session) throws SQLException {
    if (isDetaching && exist(ATTACHED, session)) {
      FileWork.run(FAILED, () -> Directories.write(marker(), ""));
      return exist("subenabled", session) && hasWorkers(session);
    }
    return FileWork.get(FAILED, () -> Files.deleteIfExists(marker())) && !hasWorkers(session);
  }

  List<String> serverOptions() {
    return Files.exists(marker()) ? List.of("--" + WORKERS + "=0") : List.of();
  }

  /** Without the slot's name, {@code DROP SUBSCRIPTION} leaves the publisher's slot alone. */
  void disableIfMarked(PostgresSession session) throws SQLException {
    if (Files.notExists(marker())) {
      return;
    }
    if (!session.inRecovery()) {
      session.run(
          "DO $$BEGIN SET LOCAL synchronous_commit = local; UPDATE pg_subscription SET subenabled = false, subslotname = NULL; END$$");
    }
    if (!exist(ATTACHED, session)) {
      FileWork.run(FAILED, () -> Files.deleteIfExists(marker()));
    }
  }

  private static boolean exist(String condition, PostgresSession session) throws SQLException {
    return session.row("SELECT 1 FROM pg_subscription WHERE " + condition).isPresent();
  }

  private static boolean hasWorkers(PostgresSession session) throws SQLException {
    return !session.value("SHOW " + WORKERS).equals("0");
  }

  private Path marker() {
    return data.resolve("upm.copied-subscriptions");
  }
}
