package io.upm.plugin.postgresql.engine;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/**
 * Keeps a detached standby or a restored copy from writing through postgres_fdw to the servers that
 * its original uses. Only a primary can make them read-only, so the data is marked until it has.
 */
public record CopiedForeignServers(Instance instance, Accounts accounts) {
  private static final String FAILED = "the original's foreign servers can't be made read-only";
  private static final String MARKER = "upm.copied-foreign-servers";
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final String DATABASES =
      "SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2";
  private static final String SERVERS =
      "SELECT s.oid FROM pg_foreign_server s JOIN pg_foreign_data_wrapper w ON w.oid = srvfdw JOIN pg_proc p ON p.oid = fdwhandler WHERE prosrc = 'postgres_fdw_handler'";
  private static final String READ_ONLY = "'{updatable=false,truncatable=false}'::text[]";
  private static final String OTHER_OPTIONS =
      "ARRAY(SELECT one FROM unnest(%s) one WHERE one !~ '^(updatable|truncatable)=')";

  /** A table's option overrides that of its server. */
  private static final String WRITABLE_TABLE =
      "ftserver IN (%s) AND EXISTS (SELECT FROM unnest(ftoptions) one WHERE one ~ '^(updatable|truncatable)=' AND one <> ALL (%s))"
          .formatted(SERVERS, READ_ONLY);

  private static final String WRITABLE_SERVER =
      "oid IN (%s) AND (srvoptions @> %s) IS NOT TRUE".formatted(SERVERS, READ_ONLY);
  private static final String FIND_WRITABLE =
      "SELECT 1 FROM pg_foreign_server WHERE %s UNION ALL SELECT 1 FROM pg_foreign_table WHERE %s"
          .formatted(WRITABLE_SERVER, WRITABLE_TABLE);

  /** It changes the catalogs directly, because DDL would run the users' event triggers. */
  private static final String MAKE_READ_ONLY =
      """
      DO $$BEGIN SET LOCAL role = none; SET LOCAL synchronous_commit = local;
        UPDATE pg_foreign_server SET srvoptions = %s || %s WHERE %s;
        UPDATE pg_foreign_table SET ftoptions = nullif(%s, '{}') WHERE %s;
      END$$\
      """
          .formatted(
              OTHER_OPTIONS.formatted("srvoptions"),
              READ_ONLY,
              WRITABLE_SERVER,
              OTHER_OPTIONS.formatted("ftoptions"),
              WRITABLE_TABLE);

  /** Marks a data directory that is not in use yet. */
  public static void mark(Path data) {
    FileWork.run(FAILED, () -> Directories.write(data.resolve(MARKER), ""));
  }

  /** Marks or unmarks a standby's data. */
  public void prepare(boolean isDetaching, PostgresSession standby) throws SQLException {
    if (!isDetaching) {
      FileWork.run(FAILED, () -> Files.deleteIfExists(marker()));
    } else if (Files.notExists(marker()) && areAnyWritable(standby)) {
      mark(PostgresLayout.of(instance).data());
    }
  }

  /** A clone of marked data loses its marker once it has replayed the change. */
  void makeReadOnlyIfMarked(PostgresSession server) throws SQLException {
    if (Files.notExists(marker())) {
      return;
    }
    if (!server.inRecovery()) {
      for (String database : databases(server)) {
        try (PostgresSession session = open(database)) {
          session.run(MAKE_READ_ONLY);
        }
      }
    } else if (areAnyWritable(server)) {
      return;
    }
    FileWork.run(FAILED, () -> Files.deleteIfExists(marker()));
  }

  private boolean areAnyWritable(PostgresSession server) throws SQLException {
    for (String database : databases(server)) {
      try (PostgresSession session = open(database)) {
        if (session.row(FIND_WRITABLE).isPresent()) {
          return true;
        }
      }
    }
    return false;
  }

  private static List<String> databases(PostgresSession server) throws SQLException {
    return server.rows(DATABASES).stream().map(row -> row.getOrDefault("datname", "")).toList();
  }

  private PostgresSession open(String database) throws SQLException {
    return PostgresSession.open(
        PostgresLogin.administrator(instance, accounts).withDatabase(database), TIMEOUT);
  }

  private Path marker() {
    return PostgresLayout.of(instance).data().resolve(MARKER);
  }
}
