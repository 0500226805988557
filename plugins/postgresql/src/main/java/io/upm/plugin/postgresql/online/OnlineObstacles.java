package io.upm.plugin.postgresql.online;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.kit.importing.OmittedData;
import io.upm.plugin.postgresql.importing.ImportCatalog;
import io.upm.plugin.postgresql.importing.ReplicableTables;
import io.upm.plugin.postgresql.importing.SubscriptionOwner;
import io.upm.plugin.postgresql.importing.UnreplicatedData;
import io.upm.plugin.postgresql.load.UpgradeTraces;
import io.upm.spi.capability.OnlineUpgradeCapability.Findings;
import io.upm.spi.capability.UpgradeStep;
import io.upm.spi.engine.EngineVersion;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Finds what logical replication between two versions would lose or break. It commits nothing. */
record OnlineObstacles(UpgradeServer server, UpgradeStep step) {
  /** From 18 on, a server has ten origins, and 17 refuses the parameter that gives it more. */
  private static final int MAX_DATABASES_INTO_18 = 8;

  /** A new copy of the rows needs two more workers, slots and senders. */
  private static final int COPY_WORKERS = 2;

  private static final String HAS_GENERATED_IDENTITY =
      """
       AND EXISTS (SELECT FROM pg_attribute WHERE attrelid = c.oid AND attgenerated <> '' AND (relreplident = 'f' OR EXISTS (
        SELECT FROM pg_index WHERE indrelid = c.oid AND attnum = ANY (indkey) AND (relreplident = 'd' AND indisprimary OR indisreplident))))
      """;

  Findings find() throws SQLException {
    var findings = new ImportFindings();
    List<String> databases = server.replicatedDatabases();
    checkServer(findings, databases.size());
    var obstacles = new ArrayList<>(findings.blockers());
    for (String database : databases) {
      checkDatabase(database).forEach(one -> obstacles.add(inDatabase(database, one)));
    }
    obstacles.addAll(findUnreplicatedData());
    return new Findings(obstacles, missingParameters(databases.size()));
  }

  /** Clients can add such data at any time, so each move of the writes checks for them again. */
  List<String> findUnreplicatedData() throws SQLException {
    var found = new ArrayList<String>();
    List<String> accepted =
        List.of(Objects.requireNonNullElse(step.omit(), "").split("[,\\s]+", -1));
    for (String database : server.databasesOfClients()) {
      for (OmittedData data : new UnreplicatedData(server.in(database)).find()) {
        boolean isUnlogged = data.kind().equals("unlogged-rows");
        // Security labels are part of the schema, which the physical copy has.
        if (!data.kind().equals("security-labels")
            && !(isUnlogged && accepted.contains(data.kind()))) {
          found.add(
              inDatabase(
                  database,
                  "Logical replication would lose %s.%s"
                      .formatted(
                          data.description().replace("the source's", "the"),
                          isUnlogged
                              ? " Run ALTER TABLE … SET LOGGED before the upgrade, or annotate the UnitSet with upm.io/omit=unlogged-rows."
                              : "")));
        }
      }
    }
    return found;
  }

  private static String inDatabase(String database, String message) {
    return "Database %s: %s".formatted(database.replaceAll("\\R", " "), message);
  }

  private void checkServer(ImportFindings findings, int databases) throws SQLException {
    SqlSession session = server.maintenance();
    String notOurs = " !~ '^%s'".formatted(UpgradeTraces.PREFIX);
    findings.blockFor(
        ImportCatalog.column(
            session, "SELECT subname FROM pg_subscription WHERE subname" + notOurs),
        "These subscriptions would keep writing to the fenced server: %s.");
    findings.blockFor(
        ImportCatalog.column(
            session,
            "SELECT slot_name FROM pg_replication_slots WHERE slot_type = 'logical' AND slot_name"
                + notOurs),
        "The consumers of these logical slots would lose their positions: %s.");
    findings.blockFor(
        ImportCatalog.column(
            session,
            "SELECT name FROM pg_file_settings WHERE sourcefile LIKE '%/postgresql.auto.conf' AND name !~ '^(primary_|synchronous_standby_names$|upm\\.|recovery_|restore_command$)'"),
        "The copy would lack these settings of ALTER SYSTEM: %s. Move them to spec.parameters.");
    findings.blockIf(
        databases > MAX_DATABASES_INTO_18 && isInto18(),
        "An upgrade to 18 can replicate %d databases, but %d have tables."
            .formatted(MAX_DATABASES_INTO_18, databases));
  }

  private List<String> checkDatabase(String database) throws SQLException {
    SqlSession session = server.in(database);
    var findings = new ImportFindings();
    var tables = new ReplicableTables(session, findings);
    tables.checkIdentities();
    tables.checkRows();
    findings.blockFor(
        ImportCatalog.column(
            session,
            "SELECT format('%I on %s', tgname, tgrelid::regclass) FROM pg_trigger WHERE tgenabled IN ('A', 'R')"),
        "These triggers would fire again for the replicated rows: %s. Enable them without ALWAYS or REPLICA.");
    findings.blockFor(
        SubscriptionOwner.findPrivilegedRowCode(session),
        "Before PostgreSQL 15.11, the way back would run the functions of these objects as the superuser: %s. Upgrade to the newest 15 first.");
    if (isInto18()) {
      findings.blockFor(
          ImportCatalog.relations(session, ImportCatalog.REPLICATED + HAS_GENERATED_IDENTITY),
          "PostgreSQL 18 would refuse UPDATE and DELETE for these tables, because their replica identity has a generated column: %s. Use a key without it.");
    }
    return findings.blockers().stream().map(text -> text.replace(" on the source", "")).toList();
  }

  private boolean isInto18() {
    return EngineVersion.tryParse(step.version())
        .filter(version -> version.at(0) >= 18)
        .isPresent();
  }

  private Map<String, String> missingParameters(int databases) throws SQLException {
    Map<String, String> current =
        server
            .maintenance()
            .pairs("SELECT name, setting FROM pg_settings WHERE name ~ '^(max_|wal_level)'");
    var missing = new TreeMap<String, String>();
    if (!"logical".equals(current.get("wal_level"))) {
      missing.put("wal_level", "logical");
    }
    int workers = databases + COPY_WORKERS;
    // A base backup uses two senders, and the launcher of the workers is a process too.
    Map.of(
            "max_logical_replication_workers", workers,
            "max_worker_processes", workers + 2,
            "max_replication_slots", workers + step.replicas() + 1,
            "max_wal_senders", workers + step.replicas() + 2)
        .forEach((name, needed) -> {
          if (Integer.parseInt(current.getOrDefault(name, "0")) < needed) {
            missing.put(name, needed.toString());
          }
        });
    return missing;
  }
}
