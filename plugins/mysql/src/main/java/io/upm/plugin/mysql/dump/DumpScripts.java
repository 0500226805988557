package io.upm.plugin.mysql.dump;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.mysql.client.Sql;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the two files that complete mysqldump's output. The head precedes it, and creates the
 * tables that it skips. The tail is a script for the {@code mysql} client, whose output follows it:
 * the rows and triggers of those tables.
 */
public final class DumpScripts implements AutoCloseable {
  private static final String LOAD_SETTINGS =
      "SET NAMES utf8mb4, time_zone = '+00:00', foreign_key_checks = 0, unique_checks = 0, sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES';\n";

  /**
   * Prints one row on each line, and starts a new INSERT after about 500 kB. A row that exceeds
   * max_allowed_packet would silently become NULL, so an overflow makes the query fail instead.
   */
  private static final String ROWS =
      """
      SET @length = 0;
      SELECT 'DO 0';
      SELECT IF((@length := IF(@length > 500000, 0, @length) + %1$s) = %1$s, %2$s, ','),
        IFNULL(CONCAT('(', %3$s, ')'), EXP(RAND() + 1000 * LENGTH(%4$s))) FROM %5$s;
      SELECT ';';
      ROLLBACK TO SAVEPOINT unlocked;
      """;

  private final SqlSession server;
  private final OutputStream head;
  private final Writer tail;

  DumpScripts(SqlSession server, Path head, Path tail) throws IOException {
    this.server = server;
    this.head = new BufferedOutputStream(Files.newOutputStream(head));
    this.tail = Files.newBufferedWriter(tail);
    addToHead(LOAD_SETTINGS);
  }

  /** Adds statements that run before mysqldump's. */
  public void addToHead(String statements) throws IOException {
    head.write(statements.getBytes(StandardCharsets.UTF_8));
  }

  /** Adds tables of any database, and creates those databases. */
  public void addWithDatabases(List<DumpedTable> tables) throws IOException, SQLException {
    for (String database : tables.stream().map(DumpedTable::database).distinct().toList()) {
      String use = "USE %s;\n".formatted(Sql.quoted(database));
      addToHead(
          server
                  .row("SHOW CREATE DATABASE IF NOT EXISTS " + Sql.quoted(database))
                  .orElseThrow()
                  .get("create database")
              + ";\n"
              + use);
      print(LOAD_SETTINGS + use);
      add(tables.stream().filter(table -> table.database().equals(database)).toList());
    }
  }

  /** Adds tables to the database that the loading client uses. */
  public void add(List<DumpedTable> tables) throws IOException, SQLException {
    for (DumpedTable table : tables) {
      TableDefinition definition = TableDefinition.read(table, server);
      addToHead("DROP TABLE IF EXISTS %s;\n".formatted(Sql.quoted(table.name())));
      head.write(definition.statement());
      addToHead(";\n");
      print(LOAD_SETTINGS);
      tail.write(rowsQuery(table, definition.storedColumns()));
      for (Map<String, String> trigger :
          server.rows(
              "SELECT trigger_name AS name FROM information_schema.triggers WHERE event_object_schema = ? AND event_object_table = ? ORDER BY action_order",
              table.database(),
              table.name())) {
        addProgram("TRIGGER", table.database(), trigger.getOrDefault("name", ""));
      }
    }
  }

  /** Adds a database's events. They start to run at once, so they must follow all rows. */
  public void addEvents(String database) throws IOException, SQLException {
    for (Map<String, String> event :
        server.rows(
            "SELECT event_name AS name FROM information_schema.events WHERE event_schema = ?",
            database)) {
      addProgram("EVENT", database, event.getOrDefault("name", ""));
    }
  }

  private static String rowsQuery(DumpedTable table, List<DumpedColumn> columns) {
    String insert =
        ";INSERT INTO %s (%s) VALUES"
            .formatted(
                Sql.quoted(table.name()),
                columns.stream()
                    .map(column -> Sql.quoted(column.name()))
                    .collect(Collectors.joining(",")));
    return ROWS.formatted(
        Stream.concat(
                Stream.of(Integer.toString(3 + 4 * columns.size())),
                columns.stream().map(DumpedColumn::estimatedLength))
            .collect(Collectors.joining(" + ")),
        literal(insert),
        columns.isEmpty()
            ? "''"
            : columns.stream().map(DumpedColumn::literal).collect(Collectors.joining(", ',', ")),
        "'A row of %s exceeds max_allowed_packet. Raise that variable.'"
            .formatted(table.name().replaceAll("\\W", "_")),
        table.qualifiedName() + " t" + Sql.NOT_A_VIEW);
  }

  /** A stored program keeps the settings of the session that creates it. */
  private void addProgram(String kind, String database, String name)
      throws IOException, SQLException {
    Map<String, String> program =
        server
            .row("SHOW CREATE %s %s.%s".formatted(kind, Sql.quoted(database), Sql.quoted(name)))
            .orElseThrow();
    String current =
        server
            .rows(
                "SELECT default_collation_name AS name FROM information_schema.schemata WHERE schema_name = ?",
                database)
            .getFirst()
            .getOrDefault("name", "");
    String atCreation = program.getOrDefault("database collation", current);
    changeCollation(current, atCreation);
    String charset = program.get("character_set_client");
    print(
        "SET sql_mode = '%s', time_zone = '%s', character_set_client = '%s', collation_connection = '%s';\nDELIMITER ;;"
            .formatted(
                program.get("sql_mode"),
                program.getOrDefault("time_zone", "+00:00"),
                charset,
                program.get("collation_connection")));
    String statement =
        program.getOrDefault(kind.equals("EVENT") ? "create event" : "sql original statement", "");
    tail.write("SELECT CONVERT(%s USING %s);\n".formatted(literal(statement), charset));
    print(";;\nDELIMITER ;");
    changeCollation(atCreation, current);
  }

  /** A stored program's variables have the collation that its database had when it was created. */
  private void changeCollation(String from, String to) throws IOException {
    if (!from.equals(to)) {
      print("ALTER DATABASE COLLATE %s;".formatted(to));
    }
  }

  private void print(String text) throws IOException {
    tail.write("SELECT %s;\n".formatted(literal(text)));
  }

  private static String literal(String text) {
    return "_utf8mb4 X'%s'"
        .formatted(HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8)));
  }

  @Override
  public void close() throws IOException {
    try (head) {
      tail.close();
    }
  }
}
