package io.upm.plugin.postgresql.recovery;

import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.recovery.CopyDifference.Rows;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the rows of copies with those of their live tables, within one time limit for all.
 * Planning the query can call the functions of both tables, so their common owner runs it. A
 * superuser does only if they have no code of ordinary users.
 */
final class CopyComparison {
  private static final Duration TIME_LIMIT = Duration.ofMinutes(1);

  /** The server fails instead of hiding rows. */
  private static final String LIMITS =
      "SET LOCAL row_security = off; SET LOCAL lock_timeout = '3s'; SET LOCAL temp_file_limit = '1GB'; SET LOCAL statement_timeout = %d; LOCK %s, %s IN ACCESS SHARE MODE";

  private static final String COMMON_OWNER =
      "SELECT rolname, rolsuper FROM pg_class c JOIN pg_class l USING (relowner) JOIN pg_roles r ON r.oid = relowner WHERE c.oid = ?::regclass AND l.oid = ?::regclass AND l.oid = ?::oid";

  private final RecoveryStaging staging;
  private final PostgresRecoverySession session;
  private final long deadline = System.nanoTime() + TIME_LIMIT.toNanos();

  CopyComparison(RecoveryStaging staging) {
    this.staging = staging;
    this.session = staging.session();
  }

  /** Returns nothing if they can't be compared. */
  Optional<Rows> compare(CopyDifference tables) throws SQLException {
    long millis = Duration.ofNanos(deadline - System.nanoTime()).toMillis();
    if (!tables.hasKey() || millis <= 0) {
      return Optional.empty();
    }
    Optional<Rows> rows = Optional.empty();
    session.run("BEGIN");
    try {
      rows = query(tables, millis).map(tables::readComparison);
    } catch (SQLException e) {
      // The data are recovered, so not even a limit of the server may fail the load.
      if (!PostgresFailure.isServerError(e)) {
        throw e;
      }
    }
    session.run("ROLLBACK");
    return rows;
  }

  private Optional<String> query(CopyDifference tables, long millis) throws SQLException {
    String copy = PostgresRecoverySession.quote(tables.copy());
    String live = PostgresRecoverySession.quote(tables.live());
    session.pinSchema(tables.live().schema());
    session.run(LIMITS.formatted(millis, copy, live));
    List<Map<String, String>> owners =
        session.sql().rows(COMMON_OWNER, copy, live, tables.liveId());
    if (owners.isEmpty()
        || ("t".equals(owners.getFirst().get("rolsuper"))
            && session.hasRow(LiveTableChanges.USERS_CODE, copy, live))) {
      return Optional.empty();
    }
    return Optional.of(
        staging.valueAs(owners.getFirst().getOrDefault("rolname", ""), tables.comparison()));
  }
}
