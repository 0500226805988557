package io.upm.plugin.postgresql.recovery;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.recovery.RecoveryEngine;
import io.upm.plugin.postgresql.backup.StagedDatabase;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.load.RestrictedRole;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.RecoveredData;
import io.upm.spi.capability.TableName;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Recovers tables, schemas or a database of PostgreSQL. No code of an ordinary user runs as the
 * superuser, on either server.
 */
public final class PostgresRecoveryEngine implements RecoveryEngine {
  @Override
  public Optional<String> writableRunId(ActionContext context) throws SQLException {
    // After a backend's crash the postmaster stays, but its other processes restart.
    return queryServer(
            "SELECT concat(pg_postmaster_start_time(), ' ', (SELECT min(pid) FROM pg_stat_activity WHERE backend_type = 'checkpointer')) WHERE NOT pg_is_in_recovery()",
            context)
        .stream()
        .findFirst();
  }

  @Override
  public Path logDirectory(ActionContext context) {
    return context.instance().layout().data();
  }

  @Override
  public List<String> databases(ActionContext context) throws SQLException {
    return queryServer(
        "SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2 AND datname <> 'template1' AND NOT starts_with(datname, '%s') ORDER BY 1"
            .formatted(STAGING_PREFIX),
        context);
  }

  private static List<String> queryServer(String query, ActionContext context) throws SQLException {
    try (PostgresRecoverySession session =
        PostgresRecoverySession.asSuperuser(PostgresLogin.MAINTENANCE, context)) {
      session.sql().within(Duration.ofMinutes(1));
      return session.column(query);
    }
  }

  @Override
  public boolean hasSchemas() {
    return true;
  }

  @Override
  public List<String> schemas(String database, ActionContext context) throws SQLException {
    try (PostgresRecoverySession session = PostgresRecoverySession.asSuperuser(database, context)) {
      return session.column(
          "SELECT nspname FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$|%s)' ORDER BY 1"
              .formatted(STAGING_PREFIX));
    }
  }

  @Override
  public List<TableName> tables(String database, ActionContext context) throws SQLException {
    try (PostgresRecoverySession session = PostgresRecoverySession.asSuperuser(database, context)) {
      return session
          .sql()
          .rows(
              "SELECT schemaname, tablename FROM pg_tables WHERE schemaname !~ '^(pg_|information_schema$)'")
          .stream()
          .map(row ->
              new TableName(row.getOrDefault("schemaname", ""), row.getOrDefault("tablename", "")))
          .toList();
    }
  }

  @Override
  public Export export(Subject subject, NewBackup dump, ActionContext context) throws SQLException {
    return new PostgresRecoveryExport(subject, dump, context).run();
  }

  @Override
  public RecoveredData load(Subject subject, FoundBackup dump, ActionContext context)
      throws SQLException {
    String database = subject.database();
    if (!subject.isDatabase() && !databases(context).contains(database)) {
      throw PluginException.user(
          "Database %s no longer exists, or accepts no connections, so it can't get %s. Omit --table and --schema to recover the whole database."
              .formatted(
                  database,
                  RecoveryNote.list(
                      subject.schemas().isEmpty() ? subject.tables() : subject.schemas())));
    }
    try (PlanFile stored = PlanFile.download(dump, context);
        PostgresRecoverySession session =
            PostgresRecoverySession.asSuperuser(
                subject.isDatabase() ? PostgresLogin.MAINTENANCE : database, context)) {
      PostgresRecoveryPlan plan = stored.plan();
      RecoveryStaging staging = RecoveryStaging.of(subject.id(), session);
      staging.takeOver();
      var roles = new MissingRoles(staging);
      roles.create(plan.roles());
      RecoveredData data =
          subject.isDatabase()
              ? new PostgresDatabaseLoad(staging, plan, database, context).run(dump)
              : new PostgresTableLoad(staging, plan, database, context).run(dump);
      staging.confirmMarker();
      return data.withNotes(
          Stream.concat(data.notes().stream(), RecoveryNote.summarize(roles.notes()).stream())
              .toList());
    } catch (PluginException e) {
      throw isPermanent(e) ? PluginException.user(String.valueOf(e.getMessage()), e) : e;
    }
  }

  /**
   * Only pg_restore's output shows whether the server has rejected a statement. UPM's servers
   * report in English.
   */
  static boolean isPermanent(PluginException failure) {
    return failure.kind() == PluginException.Kind.USER
        || String.valueOf(failure.getMessage()).contains("ERROR: ");
  }

  @Override
  public void discard(String id, String database, ActionContext context) throws SQLException {
    try (PostgresRecoverySession maintenance =
        PostgresRecoverySession.asSuperuser(PostgresLogin.MAINTENANCE, context)) {
      RecoveryStaging staging = RecoveryStaging.of(id, maintenance);
      staging.endOtherSessions();
      for (String name : TableName.findDatabase(database, databases(context))) {
        try (PostgresRecoverySession session = PostgresRecoverySession.asSuperuser(name, context)) {
          RecoveryStaging.of(id, session).drop();
        }
      }
      staging.silenceEventTriggers();
      new StagedDatabase(staging.schema(), maintenance.sql(), context).drop();
      // The roles outlive a database that was dropped during the load.
      RestrictedRole.dropAll(maintenance.sql(), staging.rolePattern());
      staging.drop();
      new MissingRoles(staging).release();
    }
  }

  @Override
  public void createRestorePoint(String name, ActionContext context) throws SQLException {
    try (PostgresRecoverySession session =
        PostgresRecoverySession.asSuperuser(PostgresLogin.MAINTENANCE, context)) {
      session.sql().within(Duration.ofMinutes(1));
      session.run(
          "SELECT set_config('synchronous_commit', 'on', false) WHERE current_setting('synchronous_commit') = 'off'");
      // A commit waits for the disk and the standbys only if its own transaction has both an id
      // and a WAL record.
      session.sql().run("SELECT pg_create_restore_point(?), pg_current_xact_id()", name);
    }
  }

  @Override
  public String describe(SQLException failure) {
    return PostgresFailure.messageWithHint(failure);
  }
}
