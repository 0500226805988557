package io.upm.plugin.postgresql.upgrade;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Rebuilds the indexes that depend on the image's collation libraries, on a running primary. Data
 * from a server outside of UPM needs that. If it starts as a standby and is promoted, {@link
 * DataCompatibility} has no chance to do it before the start.
 */
public final class RebuildIndexes implements AgentAction<RebuildIndexes.Parameters> {
  static final String NAME = "rebuild-indexes";
  static final String FACT = Health.ADVICE + "collation";

  private static final Duration TIMEOUT = Duration.ofDays(7);

  private static final String LOCK_NOT_AVAILABLE = "55P03";

  /** Describes the oldest long transaction that uses an index's table. */
  private static final String OBSTACLE =
      """
      SELECT format('waiting for session %%s of user %%s, which uses table %%s. Let its transaction end, or terminate it', pid, usename, indrelid::regclass)
      FROM pg_index JOIN pg_locks ON relation = indrelid JOIN pg_stat_activity USING (pid)
      WHERE indexrelid = %d AND granted AND datname = current_database() AND backend_type = 'client backend' AND xact_start < now() - interval '2s'
      ORDER BY xact_start LIMIT 1
      """;

  /** The action has no parameters. */
  public record Parameters() {}

  /** Recommends this action on a primary whose indexes may not match the image's libraries. */
  public static Health report(Instance instance, Health health) {
    if (!health.ready() || !health.role().equals("primary")) {
      return health;
    }
    Path data = PostgresLayout.of(instance).data();
    Path duplicates = data.resolve(CollationVersions.DUPLICATES_FILE);
    if (Files.exists(duplicates)) {
      String indexes =
          FileWork.get("the corrupt indexes can't be listed", () -> Files.readString(duplicates));
      return health.withFact(
          FACT,
          ("the unique indexes %s are corrupt, and can't be rebuilt because their tables have"
                  + " duplicate keys. Remove the duplicates, and run the action %s on this unit")
              .formatted(indexes, NAME));
    }
    return Files.exists(data.resolve(CollationVersions.FILE))
        ? health
        : health.withFact(
            FACT,
            ("the data comes from a server whose collation libraries are unknown, so"
                    + " text indexes may miss rows. Run the action %s on this unit")
                .formatted(NAME));
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(NAME, Parameters.class, false, Engine.RUNNING, true);
  }

  @Override
  public String description() {
    return "Rebuilds the indexes that depend on the C library or ICU. Locks one table"
        + " at a time.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    Instance instance = context.instance();
    PostgresLogin login = PostgresLogin.administrator(instance, context.accounts());
    var tools = new ImageTools(instance, context.processes());
    CollationVersions current =
        FileWork.get("the image can't be examined", () -> CollationVersions.ofImage(tools));
    int rebuilt = 0;
    try {
      for (Map<String, String> database : databases(login)) {
        rebuilt +=
            rebuild(login.withDatabase(database.getOrDefault("datname", "")), current, context);
      }
    } catch (SQLException e) {
      throw PluginException.user("the indexes were not rebuilt: " + PostgresFailure.message(e), e);
    }
    FileWork.run(
        "the collation libraries can't be recorded",
        () -> {
          Path data = PostgresLayout.of(instance).data();
          current.writeTo(data);
          Files.deleteIfExists(data.resolve(CollationVersions.DUPLICATES_FILE));
        });
    return new ActionResult(
        "%d indexes were rebuilt with %s".formatted(rebuilt, current),
        Map.of("indexes", String.valueOf(rebuilt)));
  }

  private static List<Map<String, String>> databases(PostgresLogin login) throws SQLException {
    try (PostgresSession session = PostgresSession.open(login, DataCompatibility.PEER_TIMEOUT)) {
      if (session.inRecovery()) {
        throw PluginException.user("this unit is a standby: run %s on the primary".formatted(NAME));
      }
      return session.rows(
          "SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2");
    }
  }

  private static int rebuild(PostgresLogin login, CollationVersions current, ActionContext context)
      throws SQLException {
    try (PostgresSession session = PostgresSession.open(login, TIMEOUT)) {
      List<Map<String, String>> indexes =
          session.rows(
              "SELECT name::oid AS id FROM (%s) i"
                  .formatted(current.affectedIndexesQuery(CollationVersions.UNKNOWN)));
      session.prepareForDdl();
      long done = 0;
      for (Map<String, String> index : indexes) {
        context.progress(
            new Progress(done++, indexes.size(), "rebuilding indexes of " + login.database()));
        reindexWhenUnused(Long.parseLong(index.get("id")), session, context);
      }
      session.run(PostgresSession.executeEach(CollationVersions.REFRESH));
      return indexes.size();
    }
  }

  /**
   * Clients queue behind a waiting lock, so this waits for long transactions without requesting
   * one.
   */
  private static void reindexWhenUnused(long index, PostgresSession session, ActionContext context)
      throws SQLException {
    while (!context.cancelled()) {
      String obstacle = session.value(OBSTACLE.formatted(index));
      if (obstacle.isEmpty() && tryReindex(index, session)) {
        return;
      }
      context.progress(
          new Progress(
              0,
              0,
              obstacle.isEmpty()
                  ? "waiting for a table's lock. If this persists, check pg_locks and pg_prepared_xacts"
                  : obstacle));
      session.pause(Duration.ofSeconds(obstacle.isEmpty() ? 5 : 1));
    }
    throw PluginException.user("The rebuild was cancelled.");
  }

  private static boolean tryReindex(long index, PostgresSession session) throws SQLException {
    try {
      // This is longer than deadlock_timeout, after which autovacuum gives way.
      session.run("SET lock_timeout = '1500ms'; SET deadlock_timeout = '1s'");
      session.run(CollationVersions.reindex(index));
      return true;
    } catch (SQLException e) {
      if (LOCK_NOT_AVAILABLE.equals(e.getSQLState())) {
        return false;
      }
      throw e;
    }
  }
}
