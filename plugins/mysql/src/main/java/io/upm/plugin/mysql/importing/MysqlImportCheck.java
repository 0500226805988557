package io.upm.plugin.mysql.importing;

import static io.upm.plugin.mysql.importing.ImportedDatabases.column;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.dump.DumpLimits;
import io.upm.plugin.mysql.dump.DumpedTable;
import io.upm.plugin.mysql.dump.SessionDefaults;
import io.upm.plugin.mysql.dump.StoredProgram;
import io.upm.plugin.mysql.dump.TableDefinition;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.capability.ImportParameters;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what prevents an import, and what it would leave behind. It only reads. */
final class MysqlImportCheck {
  static final String ONE_UNIT =
      "An import needs a UnitSet with one unit, because its replication channel can't follow a failover. Scale the set to 1, and add units after the cutover.";

  static final String UNLOADABLE =
      "The text of these stored programs can't be loaded safely: %s. Recreate them without unusual quotes and comments.";

  /** The first release with read-only databases. */
  private static final String OLDEST_SOURCE = "8.0.22";

  private static final int MAX_PASSWORD_BYTES = 32;
  private static final List<String> DATABASE_PRIVILEGES =
      List.of("SELECT", "SHOW VIEW", "TRIGGER", "EVENT", "LOCK TABLES", "ALTER");

  private final SqlSession source;
  private final MysqlSession target;
  private final ImportedDatabases databases;
  private final ImportFindings findings = new ImportFindings();

  MysqlImportCheck(SqlSession source, MysqlSession target, ImportedDatabases databases) {
    this.source = source;
    this.target = target;
    this.databases = databases;
  }

  /**
   * Returns the databases that the parameters name, or else all of the source's users.
   *
   * @throws PluginException of kind USER if one can't be imported
   */
  static ImportedDatabases select(ImportParameters parameters, SqlSession source)
      throws SQLException {
    List<String> available = userDatabases(source);
    List<String> named = namedDatabases(parameters);
    List<String> names = named.isEmpty() ? available : named;
    for (String name : names) {
      if (!available.contains(name)) {
        throw PluginException.user(
            "The source has no database \"%s\" that user %s may read. It has: %s."
                .formatted(
                    name,
                    parameters.user(),
                    available.isEmpty() ? "none" : ImportFindings.list(available)));
      }
      if (!name.matches(Sql.DATABASE)) {
        throw PluginException.user(
            "Database \"%s\" can't be imported: a name must be %s. Name the other databases in the source's address."
                .formatted(name, Sql.DATABASE_WORDS));
      }
    }
    if (parameters.targetDatabase() != null
        && !List.of(parameters.targetDatabase()).equals(names)) {
      throw PluginException.user(
          "A MySQL database keeps its name in an import, because views and routines refer to it. Omit --into.");
    }
    return new ImportedDatabases(names);
  }

  static List<String> namedDatabases(ImportParameters parameters) {
    return Stream.of(Objects.requireNonNullElse(parameters.database(), "").split(",", -1))
        .map(String::strip)
        .filter(name -> !name.isEmpty())
        .distinct()
        .toList();
  }

  static List<String> userDatabases(SqlSession source) throws SQLException {
    return column(source, "SHOW DATABASES").stream()
        .filter(name -> !name.matches(Sql.SYSTEM_DATABASES + "|upm_import_.*"))
        .toList();
  }

  ImportFindings run(Instance instance, Password password, ImportParameters parameters)
      throws SQLException {
    String version = source.value("SELECT VERSION()");
    if (!isSupported(version, instance.version())) {
      findings.blockIf(
          true,
          "The source runs %s, but this UnitSet imports only from MySQL %s to %d.%d."
              .formatted(
                  version, OLDEST_SOURCE, instance.version().at(0), instance.version().at(1)));
      return findings;
    }
    findings.blockIf(
        password.utf8().length > MAX_PASSWORD_BYTES,
        "MySQL's replication takes passwords of at most 32 bytes. Give the source's user a shorter one.");
    checkServer();
    checkPrivileges();
    // Reading a program needs those privileges.
    if (findings.blockers().isEmpty()) {
      checkPrograms();
    }
    checkContents();
    checkHiddenKeys();
    checkDefiners(parameters);
    checkTarget(instance);
    checkEmoji();
    findings.blockUnlessAccepted(parameters, OtherDatabases.find(parameters, source, databases));
    listOmissions();
    source.run(Sql.UNCACHED_STATISTICS);
    long bytes =
        Long.parseLong(
            source.value(
                "SELECT COALESCE(SUM(data_length + index_length), 0) FROM information_schema.tables WHERE "
                    + databases.contain("table_schema")));
    findings.requireSpace(instance, bytes);
    findings.summarize(
        ImportFindings.list(databases.names()), databases.tables(source).size(), bytes);
    return findings;
  }

  static boolean isSupported(String sourceVersion, EngineVersion target) {
    return !sourceVersion.contains("MariaDB")
        && EngineVersion.tryParse(sourceVersion.replaceFirst("-.*", ""))
            .filter(version ->
                version.atLeast(OLDEST_SOURCE)
                    && target.atLeast(version.at(0) + "." + version.at(1)))
            .isPresent();
  }

  private void checkServer() throws SQLException {
    findings.blockIf(
        global("log_bin").equals("0"),
        "The source has no binary log. Enable log_bin, which on a managed server needs automated backups.");
    String format = global("binlog_format");
    findings.blockIf(
        !format.equals("ROW"),
        "The source has binlog_format %s. Set it to ROW, and reconnect its clients."
            .formatted(format));
    findings.blockIf(
        global("gtid_mode").equals("ON_PERMISSIVE"),
        "The source has gtid_mode ON_PERMISSIVE. Set it to ON or OFF.");
    findings.blockIf(
        global("read_only").equals("1"),
        "The source is read-only. Import from the server that accepts the writes.");
    findings.blockIf(
        global("server_id").equals(target.global("server_id")),
        "The source has the same server_id as this unit. Change the source's.");
    String lowerCase = global("lower_case_table_names");
    findings.blockIf(
        !lowerCase.equals(target.global("lower_case_table_names")),
        "The source has lower_case_table_names %s. Create the UnitSet with the same value."
            .formatted(lowerCase));
  }

  private void checkPrivileges() throws SQLException {
    var grants = new SourceGrants(column(source, "SHOW GRANTS"));
    String user = source.value("SELECT CURRENT_USER()");
    var global =
        new ArrayList<>(
            Stream.of("REPLICATION SLAVE", "REPLICATION CLIENT")
                .filter(privilege -> !grants.hasGlobal(privilege))
                .toList());
    if (!grants.hasGlobal("SELECT") && !grants.hasGlobal("SHOW_ROUTINE")) {
      global.add("SHOW_ROUTINE");
    }
    findings.blockFor(
        global, "User " + user + " lacks privileges on the source. Grant it %s ON *.*.");
    for (String database : databases.names()) {
      findings.blockFor(
          DATABASE_PRIVILEGES.stream()
              .filter(privilege -> !grants.has(privilege, database))
              .toList(),
          "User "
              + user
              + " lacks privileges on the source. Grant it %s ON "
              + Sql.quoted(database)
              + ".*.");
    }
    findings.blockIf(
        grants.hasGlobal("REPLICATION CLIENT") && isReplica(source),
        "The source replicates from another server, whose writes the cutover can't stop. Import from that server.");
  }

  static boolean isReplica(SqlSession source) throws SQLException {
    return source.rows("SHOW REPLICA STATUS").stream()
        .anyMatch(row -> "Yes".equals(row.get("replica_sql_running")));
  }

  private void checkContents() throws SQLException {
    findings.blockIf(
        databases.tables(source).isEmpty(),
        "The source has no tables to import. Check the database's name.");
    findings.blockFor(
        databases.readOnly(source),
        "These databases are read-only on the source, perhaps after an earlier cutover: %s. Run for each: ALTER DATABASE … READ ONLY = 0.");
    findings.blockFor(
        databases.tables(source, "engine <> 'InnoDB'"),
        "These tables don't use InnoDB, so they can't be copied consistently: %s. Run for each: ALTER TABLE … ENGINE = InnoDB.");
    if (target.global("log_bin_trust_function_creators").equals("0")) {
      findings.blockFor(
          column(
              source,
              "SELECT CONCAT(routine_schema, '.', routine_name) FROM information_schema.routines WHERE routine_type = 'FUNCTION' AND is_deterministic = 'NO' AND sql_data_access IN ('CONTAINS SQL', 'MODIFIES SQL DATA') AND "
                  + databases.contain("routine_schema")),
          "The UnitSet refuses these functions, which are declared neither deterministic nor read-only: %s. Set log_bin_trust_function_creators to ON in its spec.parameters.");
    }
  }

  /** The source's log has the values of such keys, but its dump would lack their columns. */
  private void checkHiddenKeys() throws SQLException {
    String variable = SessionDefaults.SHOW_GENERATED_KEYS;
    if (!source.pairs("SHOW GLOBAL VARIABLES LIKE '%s'".formatted(variable)).containsValue("OFF")) {
      return;
    }
    String query =
        "SELECT CONCAT(table_schema, '.', table_name) FROM information_schema.columns WHERE column_name = 'my_row_id' AND extra LIKE '%INVISIBLE%' AND "
            + databases.contain("table_schema");
    source.run("SET SESSION %s = ON".formatted(variable));
    findings.blockFor(
        column(source, query),
        "The source hides the generated primary keys of these tables: %s. Set "
            + variable
            + " to ON there.");
  }

  private void checkPrograms() throws SQLException {
    var unloadable = new ArrayList<String>();
    for (String database : databases.names()) {
      var programs = new ArrayList<>(StoredProgram.routines(source, database));
      programs.addAll(StoredProgram.triggers(source, database));
      for (StoredProgram program : programs) {
        if (!program.read(source).isLoadable()) {
          unloadable.add(program.toString());
        }
      }
    }
    findings.blockFor(unloadable, UNLOADABLE);
  }

  private void checkDefiners(ImportParameters parameters) throws SQLException {
    ImportedDefiners defined = ImportedDefiners.read(source, databases);
    findings.blockUnlessTrusted(
        parameters, defined.gainingPrivileges(source, target), ImportedDefiners.GAINING);
    var definers =
        new ArrayList<>(
            defined.objects().stream()
                .filter(row -> "DEFINER".equals(row.get("security_type")))
                .map(row -> row.getOrDefault("definer", ""))
                .distinct()
                .toList());
    definers.removeAll(column(target, "SELECT CONCAT(user, '@', host) FROM mysql.user"));
    findings.blockFor(
        definers,
        "Views, routines, triggers or events run as accounts that the UnitSet lacks: %s. Declare a DatabaseUser with that name and host for each, with grants on the databases.");
  }

  private void checkTarget(Instance instance) throws SQLException {
    findings.blockIf(instance.peers().size() > 1, ONE_UNIT);
    findings.blockIf(
        instance.mode().equals(MysqlEngine.GROUP_REPLICATION),
        "An import can't go into Group Replication. Create the UnitSet in another mode.");
    findings.blockIf(
        !target.isWritable(), "This unit is read-only. Wait until the UnitSet is ready.");
    findings.blockFor(
        column(target, "SHOW DATABASES LIKE 'upm\\_import\\_%'"),
        "The UnitSet has an unfinished import, whose state is in database %s. Finish or abort it first.");
    findings.blockFor(
        column(
            target,
            Stream.of("table", "routine", "event")
                .map(kind ->
                    "SELECT %1$s_schema FROM information_schema.%1$ss WHERE %2$s"
                        .formatted(kind, databases.contain(kind + "_schema")))
                .collect(Collectors.joining(" UNION "))),
        "These databases of the UnitSet are not empty: %s. Drop them, or import into another UnitSet.");
  }

  private void listOmissions() throws SQLException {
    findings.omit(
        "Accounts and their privileges are not copied. Declare a DatabaseUser for each application.");
    findings.omit(
        "The server's settings and the mysql schema are not copied. The source has sql_mode '%s' and time_zone %s."
            .formatted(global("sql_mode"), global("time_zone")));
    findings.omitFor(
        userDatabases(source).stream().filter(name -> !databases.names().contains(name)).toList(),
        "These databases are not imported: %s.");
    findings.omitFor(
        column(
            source,
            "SELECT CONCAT(event_schema, '.', event_name) FROM information_schema.events WHERE status = 'ENABLED' AND "
                + databases.contain("event_schema")),
        "These events stay disabled on the target until the cutover: %s.");
    for (String limit :
        DumpLimits.describe(source, (database, _) -> databases.names().contains(database))) {
      findings.omitFor(List.of(limit), "In the first copy, %s.");
    }
    if (!MysqlSchemaComparison.isSameSeries(source, target)) {
      findings.omitFor(
          List.of("views", "checks", "generated columns"),
          "Changes with sql_log_bin = 0 to the expressions of: %s. The cutover can't detect those, because release series print expressions differently.");
    }
  }

  private void checkEmoji() throws SQLException {
    var inexact = new ArrayList<String>();
    for (DumpedTable table :
        DumpedTable.find(source, (database, _) -> databases.names().contains(database))) {
      inexact.addAll(TableDefinition.read(table, source).inexactColumns());
    }
    findings.blockFor(
        inexact,
        "The definitions of these columns would lose any emoji in their ENUM or SET: %s. Grant CREATE TEMPORARY TABLES to the import's user.");
  }

  private String global(String variable) throws SQLException {
    return source.value("SELECT @@GLOBAL." + variable);
  }
}
