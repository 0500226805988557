package io.upm.hub.store;

import java.math.BigInteger;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.sqlite.SQLiteConnection;

/** Copies and compares tables between any two stores. It finds them by their metadata. */
final class StoreTables {
  static final String HISTORY = "flyway_schema_history";

  private static final int BATCH_ROWS = 100;

  /** The sum of the rows' digests doesn't depend on their order. */
  private record Checksum(long rows, BigInteger sum) {}

  private StoreTables() {}

  static List<String> namesIn(Handle handle) {
    return handle
        .queryMetadata(metadata ->
            metadata.getTables(
                metadata.getConnection().getCatalog(), null, "%", new String[] {"TABLE"}))
        .map((row, _) -> row.getString("TABLE_NAME"))
        .list();
  }

  static long countRows(Handle handle, String table) {
    return handle.select("SELECT COUNT(*) FROM " + table).mapTo(Long.class).one();
  }

  /** Returns the tables with the hub's data. Those of this package describe one store only. */
  static List<String> dataTablesIn(Handle handle) {
    return namesIn(handle).stream()
        .filter(table -> !table.equals(HISTORY) && !table.startsWith("store_"))
        .toList();
  }

  /**
   * Replaces all data in the target, within its open transaction, and reads them back to compare
   * them.
   *
   * @return the number of rows
   */
  static long replaceData(Handle source, Handle target) {
    if (!versionsOf(source).equals(versionsOf(target))) {
      throw new MaintenanceFailure(
          "The data belong to another version of the hub. Upgrade UPM to that version, wait until"
              + " the hub's Pods are replaced, and try again.");
    }
    // A DBA may have added tables to MySQL.
    List<String> tables = dataTablesIn(isSqlite(source) ? source : target);
    target.execute(
        isSqlite(target) ? "PRAGMA defer_foreign_keys = ON" : "SET foreign_key_checks = 0");
    tables.forEach(table -> target.execute("DELETE FROM " + table));
    long rows = 0;
    for (String table : tables) {
      try {
        List<String> columns = columnsOf(source, table);
        Checksum copied = scan(source, table, columns, new Inserts(target, table, columns));
        if (!copied.equals(scan(target, table, columns, RowSink.NONE))) {
          throw new MaintenanceFailure(
              "The copy of table %s differs from its %d rows.".formatted(table, copied.rows()));
        }
        rows += copied.rows();
      } catch (SQLException e) {
        throw new MaintenanceFailure(
            "Table %s can't be copied: %s.".formatted(table, StoreTransactions.describe(e)));
      }
    }
    return rows;
  }

  private static boolean isSqlite(Handle handle) {
    return handle.getConnection() instanceof SQLiteConnection;
  }

  private static Set<String> versionsOf(Handle handle) {
    return handle
        .select("SELECT version FROM " + HISTORY + " WHERE success = 1 AND version IS NOT NULL")
        .mapTo(String.class)
        .collect(Collectors.toSet());
  }

  private static List<String> columnsOf(Handle handle, String table) throws SQLException {
    try (Statement statement = handle.getConnection().createStatement();
        ResultSet none = statement.executeQuery("SELECT * FROM " + table + " LIMIT 0")) {
      var columns = new ArrayList<String>();
      for (int column = 1; column <= none.getMetaData().getColumnCount(); column++) {
        columns.add(none.getMetaData().getColumnName(column));
      }
      return columns;
    }
  }

  private static Checksum scan(Handle handle, String table, List<String> columns, RowSink sink)
      throws SQLException {
    try (sink;
        Statement statement = handle.getConnection().createStatement()) {
      statement.setFetchSize(BATCH_ROWS);
      long count = 0;
      BigInteger sum = BigInteger.ZERO;
      try (ResultSet rows =
          statement.executeQuery("SELECT " + String.join(", ", columns) + " FROM " + table)) {
        while (rows.next()) {
          var values = new Object[columns.size()];
          var texts = new Object[columns.size()];
          for (int index = 0; index < values.length; index++) {
            values[index] = rows.getObject(index + 1);
            texts[index] = values[index] == null ? "" : "=" + rows.getString(index + 1);
          }
          sink.accept(values);
          sum = sum.add(new BigInteger(StoreKeys.digestOfParts(texts), 16));
          count++;
        }
      }
      return new Checksum(count, sum);
    }
  }

  private interface RowSink extends AutoCloseable {
    RowSink NONE = _ -> {};

    void accept(Object[] values) throws SQLException;

    @Override
    default void close() throws SQLException {}
  }

  /** Inserts rows in batches, so that a table needn't fit into memory. */
  private static final class Inserts implements RowSink {
    private final PreparedStatement statement;
    private int batched;

    Inserts(Handle target, String table, List<String> columns) throws SQLException {
      statement =
          target
              .getConnection()
              .prepareStatement(
                  "INSERT INTO %s (%s) VALUES (%s)"
                      .formatted(
                          table,
                          String.join(", ", columns),
                          String.join(", ", Collections.nCopies(columns.size(), "?"))));
    }

    @Override
    public void accept(Object[] values) throws SQLException {
      for (int index = 0; index < values.length; index++) {
        statement.setObject(index + 1, values[index]);
      }
      statement.addBatch();
      if (++batched % BATCH_ROWS == 0) {
        statement.executeBatch();
      }
    }

    @Override
    public void close() throws SQLException {
      try (statement) {
        statement.executeBatch();
      }
    }
  }
}
