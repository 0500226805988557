package io.upm.hub.store;

import java.util.List;
import org.jdbi.v3.core.Handle;

/**
 * Triggers that make a SQLite file read-only once its data move to MySQL. Being in the file, they
 * also stop a hub that is still running, or that a rollback of the release starts later.
 */
public final class SqliteFence {
  /** RAISE would be reported as a conflict, and this error as a failure of the store. */
  private static final String REFUSAL =
      "BEGIN SELECT json_extract('{}', 'The data are being moved to MySQL'); END";

  private SqliteFence() {}

  /** Refuses the rows of a table that meet a condition on {@code NEW}. */
  public static void refuseInserts(Handle handle, String table, String condition) {
    handle.execute(
        "CREATE TRIGGER IF NOT EXISTS moved_some_%1$s BEFORE INSERT ON %1$s WHEN %2$s %3$s"
            .formatted(table, condition, REFUSAL));
  }

  static void refuseAllWrites(Handle handle) {
    handle.useTransaction(_ -> {
      for (String table : StoreTables.dataTablesIn(handle)) {
        for (String verb : List.of("INSERT", "UPDATE", "DELETE")) {
          handle.execute(
              "CREATE TRIGGER IF NOT EXISTS moved_%1$s_%2$s BEFORE %1$s ON %2$s %3$s"
                  .formatted(verb, table, REFUSAL));
        }
      }
    });
  }

  static boolean isSet(Handle handle) {
    return !triggersIn(handle).isEmpty();
  }

  static void remove(Handle handle) {
    handle.useTransaction(
        _ -> triggersIn(handle).forEach(trigger -> handle.execute("DROP TRIGGER " + trigger)));
  }

  private static List<String> triggersIn(Handle handle) {
    return handle
        .select(
            "SELECT name FROM %s WHERE type = 'trigger' AND name LIKE ?".formatted("sqlite_schema"),
            "moved%")
        .mapTo(String.class)
        .list();
  }
}
