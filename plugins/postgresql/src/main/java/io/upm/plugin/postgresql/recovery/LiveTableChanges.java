package io.upm.plugin.postgresql.recovery;

import io.upm.plugin.postgresql.client.OwnerCode;
import io.upm.plugin.postgresql.client.PostgresFailure;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Runs ALTER TABLE on tables that clients use. Clients queue behind a waiting lock, so it waits
 * only briefly, and retries.
 *
 * <p>Even a foreign key's validation can call the functions of both tables, so the table's owner
 * runs the statement. If that is a superuser, or lacks a privilege, the superuser runs it only for
 * tables that have their previous owners and no code of ordinary users.
 */
final class LiveTableChanges {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** For all changes together. */
  private static final int MAX_RETRIES = 60;

  private static final String INSUFFICIENT_PRIVILEGE = "42501";
  private static final Set<String> LOCK_FAILURES = Set.of("55P03", "40P01");

  /**
   * This lock blocks DDL, but neither readers nor writers. Autovacuum yields it after
   * deadlock_timeout.
   */
  private static final String LOCK =
      "SET LOCAL lock_timeout = '3s'; LOCK %s, %s IN SHARE UPDATE EXCLUSIVE MODE; SET LOCAL lock_timeout = '200ms'";

  /** The arrays let the server use its indexes, because this runs for each foreign key. */
  static final String USERS_CODE =
      """
      WITH RECURSIVE named(id) AS (VALUES (?::regclass::oid), (?::regclass::oid)),
      tree(id) AS (TABLE named UNION SELECT unnest(ARRAY(SELECT inhrelid FROM pg_inherits WHERE inhparent = id)) FROM tree),
      involved(id) AS (TABLE tree UNION SELECT relid FROM named, pg_partition_ancestors(id)),
      ordinary AS (SELECT oid FROM pg_roles WHERE NOT rolsuper),
      part(id) AS (TABLE involved
        UNION SELECT objid FROM pg_depend WHERE refclassid = 'pg_class'::regclass AND refobjid = ANY (ARRAY(TABLE involved)) AND deptype IN ('a', 'i')
        UNION SELECT indexrelid FROM pg_index WHERE indrelid = ANY (ARRAY(TABLE involved))),
      expression AS (SELECT tree FROM (%s UNION ALL SELECT tableoid, oid, stxexprs::text FROM pg_statistic_ext) e(class, id, tree) WHERE id = ANY (ARRAY(TABLE part))),
      types AS (SELECT atttypid FROM pg_attribute WHERE attrelid = ANY (ARRAY(TABLE involved))
        UNION SELECT found[1]::oid FROM expression, regexp_matches(tree, '(?:consttype|resulttype|typeid) ([0-9]+)', 'g') found)
      SELECT 1 FROM expression, %s WHERE proowner IN (TABLE ordinary) OR %s
      UNION ALL SELECT 1 FROM pg_type WHERE oid = ANY (ARRAY(TABLE types)) AND typowner IN (TABLE ordinary) AND typtype <> 'e'
      UNION ALL SELECT 1 FROM pg_cast JOIN pg_proc p ON p.oid = castfunc WHERE castsource IN (TABLE types) AND proowner IN (TABLE ordinary)
      """
          .formatted(OwnerCode.TABLE_EXPRESSIONS, OwnerCode.CALLS, OwnerCode.HAS_EFFECTS);

  private final RecoveryStaging staging;
  private final PostgresRecoverySession session;
  private int retries;

  /** Whether clients wait while a statement runs. It then gets a timeout. */
  enum Blocking {
    WRITERS,
    NOBODY
  }

  /**
   * An action of ALTER TABLE.
   *
   * @param table a quoted name
   * @param other the quoted name of the table that it refers to
   * @param owners the previous owners of both
   */
  record Alteration(String table, String other, String owners, String action) {
    boolean attachesPartition() {
      return action.startsWith("ATTACH PARTITION");
    }

    String statement() {
      return "ALTER TABLE %s %s".formatted(table, action);
    }
  }

  LiveTableChanges(RecoveryStaging staging) {
    this.staging = staging;
    this.session = staging.session();
  }

  /** Returns the reason if the change was not made. */
  Optional<String> apply(Alteration change, Blocking blocking) throws SQLException {
    Optional<SQLException> failure = retryLocks(() -> runAsOwner(change, blocking));
    if (failure.isPresent() && INSUFFICIENT_PRIVILEGE.equals(failure.get().getSQLState())) {
      SQLException refusal = failure.get();
      failure = retryLocks(() -> runAsSuperuser(change, blocking, refusal));
    }
    return failure.map(LiveTableChanges::reasonOf);
  }

  private static String reasonOf(SQLException failure) {
    if (LOCK_FAILURES.contains(failure.getSQLState())) {
      return "other sessions kept a table locked";
    }
    return "57014".equals(failure.getSQLState())
        ? "it was cancelled, so that it doesn't block other clients"
        : PostgresFailure.message(failure);
  }

  private Optional<SQLException> retryLocks(PostgresRecoverySession.Work work) throws SQLException {
    while (true) {
      Optional<SQLException> failure = session.attempt(work);
      if (failure.isEmpty()
          || !LOCK_FAILURES.contains(failure.get().getSQLState())
          || retries++ >= MAX_RETRIES) {
        return failure;
      }
      session.sql().pause(PAUSE);
    }
  }

  private void runAsOwner(Alteration change, Blocking blocking) throws SQLException {
    lock(change);
    List<String> owner =
        session.column(
            "SELECT rolname FROM pg_class c JOIN pg_roles r ON r.oid = relowner WHERE c.oid = ?::regclass AND NOT rolsuper",
            change.table());
    if (owner.isEmpty()) {
      throw new SQLException(
          "it could run another user's code as the superuser", INSUFFICIENT_PRIVILEGE);
    }
    limitDuration(blocking);
    staging.runAs(owner.getFirst(), session.usersSearchPath(), change.statement());
  }

  private void runAsSuperuser(Alteration change, Blocking blocking, SQLException refusal)
      throws SQLException {
    for (String table : List.of(change.table(), change.other())) {
      session.pinSchema(session.column("SELECT (parse_ident(?))[1]", table).getFirst());
    }
    lock(change);
    List<String> owners =
        session.column(
            "SELECT concat(t.relowner::regrole, ' ', o.relowner::regrole) FROM pg_class t, pg_class o WHERE t.oid = ?::regclass AND o.oid = ?::regclass",
            change.table(),
            change.other());
    if (!owners.contains(change.owners())
        || session.hasRow(USERS_CODE, change.table(), change.other())) {
      throw refusal;
    }
    if (change.attachesPartition()) {
      // It validates the parent's foreign keys too.
      for (String referenced :
          session.column(
              "SELECT confrelid::regclass FROM pg_constraint WHERE contype = 'f' AND conrelid = ?::regclass",
              change.table())) {
        session.run(LOCK.formatted(change.table(), referenced));
        if (session.hasRow(USERS_CODE, change.table(), referenced)) {
          throw refusal;
        }
      }
    }
    limitDuration(blocking);
    session.run(change.statement());
  }

  private void lock(Alteration change) throws SQLException {
    session.run(LOCK.formatted(change.table(), change.other()));
  }

  private void limitDuration(Blocking blocking) throws SQLException {
    if (blocking == Blocking.WRITERS) {
      session.run("SET LOCAL statement_timeout = '5s'");
    }
  }
}
