package io.upm.plugin.mysql.recovery;

import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.kit.recovery.RecoveryEngine;
import io.upm.plugin.kit.recovery.RecoveryEngine.Subject;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.dump.DumpLimits;
import io.upm.plugin.mysql.dump.DumpScripts;
import io.upm.plugin.mysql.dump.DumpedTable;
import io.upm.plugin.mysql.dump.StoredProgram;
import io.upm.plugin.mysql.dump.TableDefinition;
import io.upm.plugin.mysql.recovery.MysqlRecoveryNote.Topic;
import io.upm.spi.PluginException;
import io.upm.spi.capability.TableName;
import io.upm.spi.store.StoredObject;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Dumps tables or a database from a temporary server, which has no writers. Rows and definitions
 * are separate objects, so that the load can adapt the definitions, and no client parses users'
 * code.
 */
final class MysqlRecoveryExport {
  private static final String STORAGE =
      "SELECT engine, COALESCE(data_length + index_length, 0) AS bytes FROM information_schema.tables WHERE table_schema = ? AND table_name = ?";

  private static final String INTEGER_KEY =
      """
      SELECT column_name AS name FROM information_schema.columns WHERE table_schema = ? AND table_name = ? AND data_type IN ('mediumint', 'int', 'bigint')
        AND CAST(column_name AS BINARY) IN (SELECT CAST(column_name AS BINARY) FROM information_schema.statistics
          WHERE table_schema = ? AND table_name = ? AND index_name = 'PRIMARY' AND seq_in_index = 1)
      """;

  private final Subject subject;
  private final String database;
  private final Set<String> namedTables;
  private final MysqlSession server;
  private final SchemaCatalog catalog;
  private final RecoveryTransfer transfer;
  private final ExportedSchema.Encoder schema;
  private final Set<String> tables = new HashSet<>();
  private final List<MysqlRecoveryNote> notes = new ArrayList<>();

  private long diskBytes;

  MysqlRecoveryExport(Subject subject, MysqlSession server, RecoveryTransfer transfer) {
    this.subject = subject;
    this.database = subject.database();
    this.namedTables = subject.tables().stream().map(TableName::name).collect(Collectors.toSet());
    this.server = server;
    this.catalog = new SchemaCatalog(server);
    this.transfer = transfer;
    this.schema = transfer.schemaEncoder();
  }

  RecoveryEngine.Export storeIn(NewBackup dump, RecoveryProgress progress) throws SQLException {
    server.run("SET sql_log_bin = 0, information_schema_stats_expiry = 0");
    server.run(SchemaCatalog.COUNT_IN_ONE_THREAD);
    String collation = catalog.collation(database).orElseThrow();
    schema.addCollation(collation);
    RecoveryTransfer.PARTS.forEach(
        part -> transfer.addToScript(part, DumpScripts.startOfRowsScript()));
    progress.forEach(
        "reading definitions",
        catalog.tables(database).stream().filter(this::includes).toList(),
        this::addTable);
    if (tables.isEmpty() && !subject.isDatabase()) {
      throw PluginException.user(String.join(" ", MysqlRecoveryNote.condense(notes)));
    }

    addPrograms(
        StoredProgram.triggers(server, database).stream()
            .filter(trigger -> tables.contains(trigger.table()))
            .toList());
    if (subject.isDatabase()) {
      addPrograms(StoredProgram.libraries(server, database));
      addPrograms(StoredProgram.routines(server, database));
      addPrograms(StoredProgram.events(server, database));
      addViews(collation);
    }
    MysqlRecoveryNote.condense(notes).forEach(schema::addNote);
    describeLimits().forEach(schema::addNote);
    MysqlForeignKey.forEachTouching(database, tables::contains, catalog, schema::addKey);
    catalog.privileges(database, this::includes).forEach(schema::addPrivilege);
    transfer.put(diskBytes, dump);
    // Stale statistics must not hide a large table. Binary values are twice as long in the dump.
    long dumpBytes = dump.objects().stream().mapToLong(StoredObject::bytes).sum();
    return new RecoveryEngine.Export(Map.of(), Math.max(diskBytes, dumpBytes / 2));
  }

  private boolean includes(String table) {
    return subject.isDatabase() || namedTables.contains(table);
  }

  private void addTable(String name) throws SQLException {
    if (!server.isSuperReadOnly()) {
      // The statistics may predate the replayed logs.
      server.rows("ANALYZE LOCAL TABLE " + Sql.quoted(database, name));
    }
    Map<String, String> storage = server.rows(STORAGE, database, name).getFirst();
    String engine = storage.getOrDefault("engine", "");
    if (engine.matches("(?i)MRG_MYISAM|FEDERATED")) {
      notes.add(
          new MysqlRecoveryNote(
              Topic.OMITTED,
              "table " + name,
              "Table %s is not restored, because its engine %s keeps the rows in other tables. Create it again."
                  .formatted(name, engine)));
      return;
    }
    if (engine.equals("MEMORY")) {
      notes.add(
          new MysqlRecoveryNote(
              Topic.MEMORY_TABLE,
              name,
              "Table %s uses the MEMORY engine, so it lacks the rows from before a physical backup."
                  .formatted(name)));
    }
    var table = new DumpedTable(database, name);
    TableDefinition definition = TableDefinition.read(table, server);
    String stagedName = new StagingDatabase(subject.id()).tablePrefix() + tables.size();
    tables.add(name);
    schema.addTable(
        new ExportedSchema.Table(
            name,
            stagedName,
            new String(definition.statement(), StandardCharsets.ISO_8859_1),
            catalog.countRows(database, name)));
    String isInFirstPart = selectLowerHalf(name).orElse(tables.size() % 2 == 1 ? "TRUE" : "FALSE");
    transfer.addToScript(
        RecoveryTransfer.PARTS.getFirst(),
        DumpScripts.rowsScript(table, definition, stagedName, isInFirstPart));
    transfer.addToScript(
        RecoveryTransfer.PARTS.getLast(),
        DumpScripts.rowsScript(table, definition, stagedName, "NOT (%s)".formatted(isInFirstPart)));
    diskBytes += Long.parseLong(storage.getOrDefault("bytes", "0"));
  }

  /** Returns a condition that is never NULL, if the table's primary key starts with an integer. */
  private Optional<String> selectLowerHalf(String table) throws SQLException {
    List<String> keys = catalog.names(INTEGER_KEY, database, table, database, table);
    if (keys.isEmpty()) {
      return Optional.empty();
    }
    String key = Sql.quoted(keys.getFirst());
    return Optional.of(
        key
            + " <= "
            + server.value(
                "SELECT IFNULL(MIN(%1$s) DIV 2 + MAX(%1$s) DIV 2, 0) FROM %2$s"
                    .formatted(key, Sql.quoted(database, table) + Sql.NOT_A_VIEW)));
  }

  private void addPrograms(List<StoredProgram> found) throws SQLException {
    for (StoredProgram program : found) {
      StoredProgram.Script script = program.read(server);
      if (script.statements().isEmpty()) {
        notes.add(
            MysqlRecoveryNote.ofOmission(
                program.toString(), "the server can't parse its stored text"));
      } else {
        schema.addProgram(
            new ExportedSchema.Program(
                program.kind(), program.name(), program.table(), script.definition()));
      }
    }
  }

  private void addViews(String collation) throws SQLException {
    // From another database, the server qualifies all names of tables.
    server.run("USE mysql");
    for (String view :
        catalog.names(
            "SELECT table_name AS name FROM information_schema.views WHERE table_schema = ? ORDER BY 1",
            database)) {
      String show = "SHOW CREATE VIEW " + Sql.quoted(database, view);
      try {
        Map<String, String> shown = server.row(show).orElseThrow();
        server.run("SET sql_quote_show_create = 1, character_set_results = 'binary'");
        String text = new String(server.bytes(show, 2), StandardCharsets.ISO_8859_1);
        schema.addProgram(
            new ExportedSchema.Program(
                "VIEW",
                view,
                /* table= */ "",
                StoredProgram.Definition.of(text, shown, collation)));
      } catch (SQLException e) {
        RecoverySession.throwIfInterrupted(e);
        notes.add(MysqlRecoveryNote.ofOmission("view " + view, RecoverySession.describe(e)));
      }
      server.run("SET NAMES utf8mb4");
    }
  }

  private List<String> describeLimits() throws SQLException {
    var limits = new ArrayList<String>();
    DumpLimits.describeColumns(
            server, (schema, table) -> schema.equals(database) && includes(table))
        .forEach(clause -> limits.add("As in any dump, %s.".formatted(clause)));
    List<String> withHistograms =
        catalog
            .names(
                "SELECT DISTINCT table_name AS name FROM information_schema.column_statistics WHERE schema_name = ?",
                database)
            .stream()
            .filter(this::includes)
            .toList();
    if (!withHistograms.isEmpty()) {
      limits.add(
          "The optimizer's histograms of these tables are not restored: %s."
              .formatted(ImportFindings.list(withHistograms)));
    }
    return limits;
  }
}
