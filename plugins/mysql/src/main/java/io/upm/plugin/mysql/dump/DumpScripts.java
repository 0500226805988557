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
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the files that complete mysqldump's output. The head precedes it, and creates the tables
 * that it skips, and the routines, which views may need. The tail is a script for the {@code mysql}
 * client, whose output follows it: the rows of those tables, and all triggers and events. A third
 * script prints the rows of the {@link LockedTables}, between the head and mysqldump's output.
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
      """;

  private final SqlSession server;
  private final OutputStream head;
  private final Writer tail;
  private final LockedTables locked;
  private final Writer lockedRows;
  private final List<String> omittedPrograms = new ArrayList<>();
  private final List<String> invalidPrograms = new ArrayList<>();
  private final Map<SeparatePrograms, List<String>> separatePrograms =
      new EnumMap<>(SeparatePrograms.class);

  /** The statements that create and select the current database. A partial dump has none. */
  private List<String> selectDatabase = List.of();

  DumpScripts(SqlSession server, LockedTables locked, Path folder) throws IOException {
    this.server = server;
    this.locked = locked;
    this.head = new BufferedOutputStream(Files.newOutputStream(folder.resolve("head.sql")));
    this.lockedRows = Files.newBufferedWriter(folder.resolve("locked.sql"));
    this.tail = Files.newBufferedWriter(folder.resolve("tail.sql"));
    addToHead(DumpRepair.CHECKED_PROGRAMS + "\n" + LOAD_SETTINGS);
  }

  /** Adds statements that run before mysqldump's. */
  public void addToHead(String statements) throws IOException {
    head.write(statements.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Creates a database, and adds its routines, its triggers and those of the tables that it has.
   */
  public void addDatabase(String database, List<DumpedTable> tables)
      throws IOException, SQLException {
    use(database);
    add(tables.stream().filter(table -> table.database().equals(database)).toList());
    addRoutines(database);
    addTriggers(database, _ -> true);
  }

  /** Selects the database for what is added next, and creates it if it is absent. */
  public void use(String database) throws IOException, SQLException {
    String create =
        server
            .row("SHOW CREATE DATABASE IF NOT EXISTS " + Sql.quoted(database))
            .orElseThrow()
            .getOrDefault("create database", "");
    String use = "USE %s;\n".formatted(Sql.quoted(database));
    selectDatabase = List.of(create, use);
    addToHead(create + ";\n" + use);
    print(LOAD_SETTINGS + use);
  }

  /** Adds tables to the database that the loading client uses. */
  public void add(List<DumpedTable> tables) throws IOException, SQLException {
    for (DumpedTable table : tables) {
      Optional<TableDefinition> ofLocked = locked.definition(table);
      TableDefinition definition =
          ofLocked.isPresent() ? ofLocked.get() : TableDefinition.read(table, server);
      addToHead("DROP TABLE IF EXISTS %s;\n".formatted(Sql.quoted(table.name())));
      head.write(definition.statement());
      addToHead(";\n");
      if (ofLocked.isPresent()) {
        addLockedRows(table, definition.storedColumns());
      } else {
        print(LOAD_SETTINGS);
        tail.write(snapshotQuery(table, table.name(), definition.storedColumns(), /* where= */ ""));
      }
    }
  }

  /** A locked table can't have an alias that its lock lacks, but a derived table can. */
  private void addLockedRows(DumpedTable table, List<DumpedColumn> columns) throws IOException {
    String use = selectDatabase.isEmpty() ? "" : selectDatabase.getLast();
    lockedRows.write(printQuery((LOAD_SETTINGS + use).getBytes(StandardCharsets.UTF_8)));
    String from =
        "(SELECT %s FROM %s) t"
            .formatted(
                columns.isEmpty() ? "1" : columnList(columns),
                table.qualifiedName() + Sql.NOT_A_VIEW);
    lockedRows.write(rowsQuery(table, table.name(), columns, from));
  }

  /** Adds a database's routines. */
  public void addRoutines(String database) throws IOException, SQLException {
    var programs = new ArrayList<>(StoredProgram.libraries(server, database));
    // A routine can't precede the libraries that it uses.
    SeparatePrograms part =
        programs.isEmpty() ? SeparatePrograms.BEFORE_DUMP : SeparatePrograms.AFTER_DUMP;
    programs.addAll(StoredProgram.routines(server, database));
    for (StoredProgram program : programs) {
      head.write(scriptOf(program, part).bytes());
    }
    addToHead(LOAD_SETTINGS);
  }

  /** Adds the triggers of some tables. They must follow the rows of those tables. */
  public void addTriggers(String database, Predicate<String> tables)
      throws IOException, SQLException {
    var reorderedTables = new HashSet<String>();
    for (StoredProgram trigger : StoredProgram.triggers(server, database)) {
      if (tables.test(trigger.table())) {
        // If the table is dropped in the meantime, the dump fails instead of its restore.
        tail.write(
            "SELECT 1 FROM %s LIMIT 0; ROLLBACK TO SAVEPOINT unlocked;\n"
                .formatted(
                    new DumpedTable(database, trigger.table()).qualifiedName() + Sql.NOT_A_VIEW));
        StoredProgram.Script script = scriptOf(trigger, SeparatePrograms.AFTER_DUMP);
        print(script.bytes());
        if (!script.isLoadable()) {
          reorderedTables.add(trigger.table());
        } else if (reorderedTables.contains(trigger.table())) {
          // Triggers fire in the order of their creation.
          addSeparately(
              SeparatePrograms.AFTER_DUMP, script, "DROP TRIGGER " + Sql.quoted(trigger.name()));
        }
      }
    }
  }

  /** Adds a database's events. They start to run at once, so they must follow all rows. */
  public void addEvents(String database) throws IOException, SQLException {
    for (StoredProgram event : StoredProgram.events(server, database)) {
      print(scriptOf(event, SeparatePrograms.AFTER_DUMP).bytes());
    }
  }

  /** Returns the lines of the objects that recreate the omitted programs. */
  public Map<SeparatePrograms, List<String>> separatePrograms() {
    return Map.copyOf(separatePrograms);
  }

  /** Names the omitted programs that can't be recreated, because the server can't parse them. */
  public List<String> invalidPrograms() {
    return List.copyOf(invalidPrograms);
  }

  /**
   * Names the programs that the dump has only as comments, because no client can load them safely.
   */
  public List<String> omittedPrograms() {
    return List.copyOf(omittedPrograms);
  }

  /** Returns the start of a client's script that consists of {@link #rowsScript}s. */
  public static String startOfRowsScript() {
    return ExactDump.SNAPSHOT + "SELECT %s;\n".formatted(Sql.literal(LOAD_SETTINGS));
  }

  /**
   * Returns a client's script that prints a table's matching rows as INSERTs into another table.
   */
  public static String rowsScript(
      DumpedTable table, TableDefinition definition, String target, String condition) {
    return snapshotQuery(table, target, definition.storedColumns(), " WHERE " + condition);
  }

  /** The rollback releases the table's metadata lock. */
  private static String snapshotQuery(
      DumpedTable table, String target, List<DumpedColumn> columns, String where) {
    return rowsQuery(table, target, columns, table.qualifiedName() + " t" + Sql.NOT_A_VIEW + where)
        + "ROLLBACK TO SAVEPOINT unlocked;\n";
  }

  private static String columnList(List<DumpedColumn> columns) {
    return columns.stream()
        .map(column -> Sql.quoted(column.name()))
        .collect(Collectors.joining(","));
  }

  private static String rowsQuery(
      DumpedTable table, String target, List<DumpedColumn> columns, String from) {
    String insert =
        ";INSERT INTO %s (%s) VALUES".formatted(Sql.quoted(target), columnList(columns));
    return ROWS.formatted(
        Stream.concat(
                Stream.of(Integer.toString(3 + 4 * columns.size())),
                columns.stream().map(DumpedColumn::estimatedLength))
            .collect(Collectors.joining(" + ")),
        Sql.literal(insert),
        columns.isEmpty()
            ? "''"
            : columns.stream().map(DumpedColumn::literal).collect(Collectors.joining(", ',', ")),
        "'A row of %s exceeds max_allowed_packet. Raise that variable.'"
            .formatted(table.name().replaceAll("\\W", "_")),
        from);
  }

  private StoredProgram.Script scriptOf(StoredProgram program, SeparatePrograms part)
      throws SQLException {
    StoredProgram.Script script = program.read(server);
    if (!script.isLoadable()) {
      omittedPrograms.add(program.toString());
      if (script.statements().isEmpty()) {
        invalidPrograms.add(program.toString());
      } else {
        addSeparately(part, script);
      }
    }
    return script;
  }

  private void addSeparately(
      SeparatePrograms part, StoredProgram.Script script, String... preparation) {
    List<String> lines = separatePrograms.computeIfAbsent(part, _ -> new ArrayList<>());
    Stream.of(List.of(LOAD_SETTINGS), selectDatabase, List.of(preparation))
        .flatMap(List::stream)
        .forEach(
            text -> lines.add(HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8))));
    script.statements().forEach(text -> lines.add(StoredProgram.toHex(text)));
  }

  private void print(String text) throws IOException {
    print(text.getBytes(StandardCharsets.UTF_8));
  }

  private void print(byte[] bytes) throws IOException {
    tail.write(printQuery(bytes));
  }

  private static String printQuery(byte[] bytes) {
    return "SELECT _latin1 X'%s';\n".formatted(HexFormat.of().formatHex(bytes));
  }

  @Override
  public void close() throws IOException {
    try (head;
        lockedRows) {
      tail.close();
    }
  }
}
