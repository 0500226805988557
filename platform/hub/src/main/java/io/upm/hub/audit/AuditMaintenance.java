package io.upm.hub.audit;

import io.upm.hub.api.AuditTrail.Intent;
import io.upm.hub.api.Caller;
import io.upm.hub.store.MaintenanceFailure;
import io.upm.hub.store.SqliteFence;
import io.upm.hub.store.StoreArchive;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.jdbi.v3.core.Handle;

/** The audit log's part in a backup, a restore and a migration. */
public final class AuditMaintenance {
  /** Kubernetes has authorized the person who runs the command, and its audit log names them. */
  private static final Caller COMMAND = new Caller("system:upm-hub", List.of(), "command", "");

  /** No request takes longer, so an older entry without an outcome was interrupted. */
  private static final Duration LONGEST_CHANGE = Duration.ofSeconds(60);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private AuditMaintenance() {}

  /** Verifies an archive's chain, and returns a sentence with the result. */
  public static String describe(StoreArchive archive) {
    AuditChain.Verification result = verify(archive);
    return result.intact()
        ? "The audit log has %d rows, and is intact.".formatted(result.rows())
        : "Warning: The audit log was copied as it is, but doesn't verify. " + result.message();
  }

  private static AuditChain.Verification verify(StoreArchive archive) {
    return archive.use(handle -> AuditChain.verify(handle));
  }

  /** Checks that the chain was copied completely, and appends an entry about the copy. */
  public static void continueChain(StoreArchive source, Handle copy, Intent intent) {
    if (!verify(source).equals(AuditChain.verify(copy))) {
      throw new MaintenanceFailure("The copy of the audit log differs from the original.");
    }
    Instant now = Instant.now();
    long entry = AuditChain.appendIntent(copy, AuditRow.intent(now, COMMAND, intent));
    AuditChain.appendOutcome(copy, AuditRow.completion(now, entry, AuditRow.SUCCEEDED, ""));
  }

  /** Whether a store is a later state of the archive's, and not an older one or another hub's. */
  public static boolean continues(Handle store, StoreArchive archive) {
    return archive
        .use(handle ->
            handle
                .select("SELECT seq, row_hash FROM audit_head WHERE id = 1")
                .map((row, _) -> Map.entry(row.getLong(1), row.getString(2)))
                .findOne())
        .flatMap(head ->
            store
                .select(
                    "SELECT seq FROM audit_log WHERE seq = ? AND row_hash = ?",
                    head.getKey(),
                    head.getValue())
                .mapTo(Long.class)
                .findOne())
        .isPresent();
  }

  /** Refuses new entries, and so new changes, and waits for the outcomes of the open ones. */
  public static void drain(Handle sqlite) {
    SqliteFence.refuseInserts(sqlite, "audit_log", "NEW.completes = 0");
    long deadline = System.nanoTime() + LONGEST_CHANGE.toNanos();
    while (hasOpenEntries(sqlite) && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  private static boolean hasOpenEntries(Handle handle) {
    return handle
        .select(
            """
            SELECT i.seq FROM audit_log i LEFT JOIN audit_log c ON c.completes = i.seq
            WHERE i.completes = 0 AND i.logged_at > ? AND c.seq IS NULL LIMIT 1
            """,
            Instant.now().minus(LONGEST_CHANGE).toEpochMilli())
        .mapTo(Long.class)
        .findOne()
        .isPresent();
  }
}
