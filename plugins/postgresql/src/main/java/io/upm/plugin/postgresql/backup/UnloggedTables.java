package io.upm.plugin.postgresql.backup;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.records.catalog.OmittedRows;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The unlogged tables whose rows a backup lacks. PostgreSQL declares them non-durable, so they
 * don't prevent a backup, but its result names them.
 *
 * @param names qualified with the database
 */
record UnloggedTables(List<String> names) {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String DATABASES =
      "SELECT oid, datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2 ORDER BY 2";
  private static final String TABLES =
      "SELECT format('%I.%s.%I', current_database(), relnamespace::regnamespace, relname) AS name FROM pg_class WHERE relpersistence = 'u' AND relkind = 'r' ORDER BY 1";

  /**
   * Lists those of the selected databases. It logs in only where the files show that there are any.
   */
  static UnloggedTables find(Predicate<String> isSelected, ActionContext context) {
    PostgresLogin login = PostgresLogin.administrator(context.instance(), context.accounts());
    Path base = PostgresLayout.of(context.instance()).data().resolve("base");
    var names = new ArrayList<String>();
    try (var server = PostgresSession.open(login, TIMEOUT)) {
      for (Map<String, String> database : server.rows(DATABASES)) {
        String name = database.getOrDefault("datname", "");
        if (isSelected.test(name) && hasInitFork(base.resolve(database.getOrDefault("oid", "")))) {
          try (var session = PostgresSession.open(login.withDatabase(name), TIMEOUT)) {
            session.rows(TABLES).forEach(row -> names.add(row.getOrDefault("name", "")));
          } catch (SQLException e) {
            // One database that refuses the login must not prevent the backup of all.
            names.add("those of database " + name);
          }
        }
      }
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
    return new UnloggedTables(names);
  }

  private static boolean hasInitFork(Path database) {
    return FileWork.get(
        "the data directory can't be read",
        () -> {
          try (Stream<Path> files = Files.list(database)) {
            return files.anyMatch(file -> file.toString().endsWith("_init"));
          } catch (NoSuchFileException dropped) {
            return false;
          }
        });
  }

  OmittedRows rows() {
    return new OmittedRows(OmittedRows.Kind.UNLOGGED, names.size(), ImportFindings.list(names));
  }

  ActionResult addTo(ActionResult backup) {
    if (names.isEmpty()) {
      return backup;
    }
    var values = new HashMap<>(backup.values());
    values.putAll(rows().resultValues());
    return new ActionResult(
        "%s; it lacks the rows of these unlogged tables, which only a logical-backup of the primary has: %s"
            .formatted(backup.message(), ImportFindings.list(names)),
        values);
  }

  /** Returns a clause for the result of a restore, or nothing. */
  static String describeLoss(Map<String, String> manifestValues) {
    return OmittedRows.from(manifestValues)
        .map(rows -> "; its unlogged tables (%d) are empty".formatted(rows.count()))
        .orElse("");
  }
}
