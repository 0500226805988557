package io.upm.plugin.postgresql.recovery;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.client.SystemRoles;
import io.upm.plugin.postgresql.client.Unlogged;
import io.upm.plugin.postgresql.recovery.PostgresRecoveryPlan.NamedPart;
import io.upm.plugin.postgresql.recovery.PostgresRecoveryPlan.Phase;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Builds the tables in the staging schema, which clients can't use. A {@link RestrictedRole} owns
 * them meanwhile, and runs every statement that can evaluate an expression.
 */
final class StagedTables {
  private final RecoveryStaging staging;
  private final PostgresRecoverySession session;
  private final PostgresRecoveryPlan plan;
  private final StepOutcomes outcomes = new StepOutcomes();
  private final Password password = Password.of(UUID.randomUUID().toString());
  private final String verifier = SystemRoles.verifier(password);
  private List<String> prerequisiteNotes = List.of();

  StagedTables(RecoveryStaging staging, PostgresRecoveryPlan plan) {
    this.staging = staging;
    this.session = staging.session();
    this.plan = plan;
  }

  void build(String database, FoundBackup dump, ActionContext context) throws SQLException {
    createLoader(database);
    var prerequisites = new MissingPrerequisites(staging, plan);
    prerequisiteNotes = prerequisites.create();
    try (PostgresRecoverySession loader =
        PostgresRecoverySession.open(
            PostgresLogin.local(context.instance(), staging.loader().name(), password)
                .withDatabase(database))) {
      // The commit that makes the tables visible waits for all of this.
      loader.run("SET synchronous_commit = off");
      run(Phase.BEFORE_ROWS, loader);
      if (!prerequisiteNotes.isEmpty()) {
        // A function may need the table's row type.
        prerequisiteNotes = prerequisites.create();
      }
      lendOwnersPrivileges();
      new StagedRows(staging, plan, database, context).load(dump, loader, password);
      context.progress(new Progress(dump.bytes(), dump.bytes(), "building indexes"));
      run(Phase.AFTER_ROWS, loader);
      if (run(Phase.RESTRICTIVE_POLICIES, loader)) {
        run(Phase.PERMISSIVE_POLICIES, loader);
      } else {
        plan.steps(Phase.PERMISSIVE_POLICIES)
            .forEach(step ->
                outcomes.omit(step, "it would allow too much without the restrictive policies"));
      }
    }
    // Any role may change its own password, and no event trigger sees that.
    if (!session
        .column(
            "SELECT rolpassword FROM pg_authid WHERE rolname = ?::name", staging.loader().name())
        .contains(verifier)) {
      throw PluginException.user(
          "The load was stopped, because a function of the table has changed the password of the role that loads it.");
    }
  }

  /**
   * Gives the tables their owners, privileges and comments, in the transaction that makes them
   * visible.
   */
  void handOver() throws SQLException {
    // Grantors must be able to name the tables.
    session.run("GRANT USAGE ON SCHEMA %s TO PUBLIC".formatted(staging.tableSchema()));
    outcomes.run(plan.steps(Phase.HANDOVER), session::attemptNested);
    session.run("REVOKE USAGE ON SCHEMA %s FROM PUBLIC".formatted(staging.tableSchema()));
  }

  /** Names what could not be restored so far. */
  List<String> notes() {
    return Stream.concat(prerequisiteNotes.stream(), outcomes.notes().stream()).toList();
  }

  private void createLoader(String database) throws SQLException {
    String role = staging.loader().quotedName();
    session.run(Unlogged.NO_SAMPLING);
    session.commit(() -> {
      staging.loader().create();
      session.run(
          Unlogged.statements(
              "ALTER ROLE %s NOBYPASSRLS PASSWORD %s".formatted(role, Quoted.literal(verifier))));
      session.run(
          "GRANT CONNECT ON DATABASE %2$s TO %1$s; GRANT ALL ON SCHEMA %3$s TO %1$s"
              .formatted(role, Quoted.identifier(database), staging.tableSchema()));
      if (staging.hasEventTriggers()) {
        session.run("ALTER ROLE %s SET session_replication_role = replica".formatted(role));
      }
    });
  }

  /**
   * The tables' functions may need what their owner may do. With several owners, one's code would
   * get another's privileges.
   */
  private void lendOwnersPrivileges() throws SQLException {
    List<String> owners = plan.tables().stream().map(NamedPart::owner).distinct().toList();
    String owner = owners.getFirst();
    if (owners.size() == 1
        && !owner.startsWith("pg_")
        && !session.hasRow(
            "SELECT 1 FROM pg_roles WHERE rolsuper AND pg_has_role(?::name, oid, 'MEMBER')",
            owner)) {
      session.run(
          "GRANT %s TO %s".formatted(Quoted.identifier(owner), staging.loader().quotedName()));
    }
  }

  private boolean run(Phase phase, PostgresRecoverySession loader) throws SQLException {
    return outcomes.run(
        plan.steps(phase),
        statement ->
            loader.attempt(() -> {
              // A function may have changed how the session reads the next statement.
              loader.run("SET role = none; " + PostgresRecoverySession.FORMATS);
              loader.run(statement);
            }));
  }
}
