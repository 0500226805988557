package io.upm.plugin.mysql.dump;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.spi.PluginException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The scope of a partial backup: one database, or some of its tables.
 *
 * @param database the database
 * @param tables the table names; empty for the whole database
 */
public record DumpScope(String database, List<String> tables) {
  /** The method in the manifest of a partial backup. */
  public static final String METHOD = "database-backup";

  /** The position key for the database. */
  public static final String DATABASE = "database";

  /** The position key for the database's default character set. */
  public static final String CHARACTER_SET = "characterSet";

  public static final String COLLATION = "collation";

  /** The position key for the number of tables. It is absent for a whole database. */
  static final String TABLES = "tables";

  /** The folder for partial backups, which keeps them apart from the recovery chain. */
  private static final String FOLDER = "databases";

  public DumpScope {
    tables = List.copyOf(tables);
  }

  /**
   * Parses the parameters. Returns empty for the whole server.
   *
   * @throws PluginException of kind USER if they contradict each other
   */
  public static Optional<DumpScope> of(
      @Nullable String type, @Nullable String database, @Nullable List<String> tables) {
    List<String> named = tables == null ? List.of() : tables;
    String name = database == null ? "" : database;
    String impliedType = name.isEmpty() ? "full" : named.isEmpty() ? "database" : "table";
    if (name.isEmpty() && !named.isEmpty()) {
      throw Place.wrong("database", database, "the database that the tables are in");
    }
    if (!WantedEncoding.said(type, impliedType).equals(impliedType)) {
      throw Place.wrong("backupType", type, allowed(impliedType));
    }
    return name.isEmpty() ? Optional.empty() : Optional.of(new DumpScope(name, named));
  }

  private static String allowed(String impliedType) {
    return switch (impliedType) {
      case "full" ->
          "full, or \"database\" with the parameter database, or \"table\" with"
              + " database and tables; for incremental backups use binlog-backup";
      case "database" -> "database, because no tables are given";
      default -> "table, because tables are given";
    };
  }

  /** Returns the folder for a set's partial backups. */
  public static Place folder(Place set) {
    return set.below(FOLDER);
  }

  /**
   * Returns the values that a restore needs to recreate the database.
   *
   * @throws PluginException of kind USER if the database or a table doesn't exist
   */
  public Map<String, String> manifestValues(MysqlSession server) throws SQLException {
    if (database.matches(Sql.SYSTEM_DATABASES)) {
      throw Place.wrong("database", database, "a database that isn't a system database");
    }
    Map<String, String> schema =
        server
            .rows(
                "SELECT default_character_set_name AS charset, default_collation_name AS collation"
                    + " FROM information_schema.schemata WHERE schema_name = ?",
                database)
            .stream()
            .findFirst()
            .orElseThrow(() -> Place.wrong("database", database, "a database of this server"));
    var facts = new LinkedHashMap<String, String>();
    facts.put(DATABASE, database);
    facts.put(CHARACTER_SET, schema.get("charset"));
    facts.put(COLLATION, schema.get("collation"));
    if (!tables.isEmpty()) {
      for (String table : tables) {
        requireTable(table, server);
      }
      facts.put(TABLES, String.valueOf(tables.size()));
    }
    return facts;
  }

  private void requireTable(String table, MysqlSession server) throws SQLException {
    boolean exists =
        !server
            .rows(
                "SELECT 1 AS found FROM information_schema.tables"
                    + " WHERE table_schema = ? AND table_name = ?",
                database,
                table)
            .isEmpty();
    if (!exists) {
      throw Place.wrong("tables", table, "a table of " + database);
    }
  }

  /** Whether a table is in the scope. */
  public boolean includes(String schema, String table) {
    return database.equals(schema) && (tables.isEmpty() || tables.contains(table));
  }

  /** Returns the size of the tables, as an estimate for the dump. */
  public long bytes(MysqlSession server) throws SQLException {
    var sum = new AtomicLong();
    server.forEachRow(
        "SELECT table_name AS name, COALESCE(data_length, 0) AS bytes FROM information_schema.tables WHERE table_schema = ?",
        row -> {
          if (includes(database, row.getOrDefault("name", ""))) {
            sum.addAndGet(Long.parseLong(row.get("bytes")));
          }
        },
        database);
    return sum.get();
  }

  /**
   * Returns mysqldump's arguments. The dump omits CREATE DATABASE, so it can be restored under
   * another name.
   *
   * @param skipped the tables that mysqldump must not dump
   */
  public List<String> arguments(List<String> skipped) {
    Set<String> names = Set.copyOf(skipped);
    var arguments = new ArrayList<String>();
    if (!tables.isEmpty() && names.containsAll(tables)) {
      // Without a table's name it would dump the whole database.
      arguments.addAll(List.of("--no-data", "--no-create-info"));
    }
    arguments.addAll(List.of("--", database));
    tables.stream().filter(table -> !names.contains(table)).forEach(arguments::add);
    return arguments;
  }
}
