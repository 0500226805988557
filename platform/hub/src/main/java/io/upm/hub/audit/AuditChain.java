package io.upm.hub.audit;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.store.HubDatabase;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * Appends rows to the hash chain, and verifies it.
 *
 * <p>Rows are numbered from 1 without gaps, and each hash covers its row and the previous hash. The
 * head has the last number and hash, so that rows that are removed from the end are noticed too.
 */
final class AuditChain {
  private static final int PAGE_SIZE = 200;

  /** The schema {@code AuditVerification}. */
  record Verification(boolean intact, long rows, String head, String message) {}

  private record Head(long sequence, String hash, long lastRow) {}

  private record Link(long sequence, AuditRow row, String hash) {}

  private final HubDatabase database;

  AuditChain(HubDatabase database) {
    this.database = database;
  }

  /** Returns the row's sequence number. If it throws, the change must not be made. */
  long appendIntent(AuditRow row) {
    var attempted = new AtomicReference<Link>();
    try {
      return database.write(handle -> {
        Link link = append(handle, row);
        attempted.set(link);
        return link.sequence();
      });
    } catch (ApiProblem e) {
      Link link = attempted.get();
      if (link == null || !HubDatabase.isUnknownOutcome(e)) {
        throw e;
      }
      var refusal =
          new ApiProblem(
              Reason.STORE_UNAVAILABLE,
              "The hub's store failed while the audit entry was written, so the change was not made.");
      database.changeEventually(
          "the failure of audit entry " + link.sequence(),
          handle -> failIfCommitted(handle, link, refusal.detail()));
      throw refusal;
    }
  }

  static long appendIntent(Handle handle, AuditRow row) {
    return append(handle, row).sequence();
  }

  private static void failIfCommitted(Handle handle, Link intent, String message) {
    if (exists(handle, "seq = ? AND row_hash = ?", intent.sequence(), intent.hash())) {
      Instant time = Instant.ofEpochMilli(intent.row().millis());
      appendOutcome(handle, AuditRow.completion(time, intent.sequence(), AuditRow.FAILED, message));
    }
  }

  /** Does nothing if the intent has this outcome already, or one that comes after it. */
  static void appendOutcome(Handle handle, AuditRow row) {
    if (handle
        .select("SELECT outcome FROM audit_log WHERE completes = ?", row.completes())
        .mapTo(String.class)
        .list()
        .stream()
        .allMatch(row::replaces)) {
      append(handle, row);
    }
  }

  private static boolean exists(Handle handle, String condition, Object... arguments) {
    return handle
        .select("SELECT seq FROM audit_log WHERE " + condition, arguments)
        .mapTo(Long.class)
        .findFirst()
        .isPresent();
  }

  private static Link append(Handle handle, AuditRow row) {
    handle.execute("UPDATE audit_head SET seq = seq + 1 WHERE id = 1");
    Head head =
        readHead(handle)
            .orElseThrow(() ->
                new ApiProblem(
                    Reason.STORE_UNAVAILABLE,
                    "The head of the audit log is missing, so the hub refuses changes. Restore its store from a backup."));
    String hash = row.hash(head.sequence(), head.hash());
    handle.execute(
        """
        INSERT INTO audit_log (seq, completes, logged_at, user_name, via, address, action_name,
          cluster_name, project_name, object_name, summary, diff, outcome, message, row_hash)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
        """,
        Stream.concat(row.columns(head.sequence()).stream(), Stream.of(hash)).toArray());
    handle.execute("UPDATE audit_head SET row_hash = ? WHERE id = 1", hash);
    return new Link(head.sequence(), row, hash);
  }

  /** Takes a connection for each page only. */
  Verification verify() {
    return verify(
        database.read(AuditChain::readHead),
        (after, head) -> database.read(handle -> readPage(handle, after, head)));
  }

  static Verification verify(Handle handle) {
    return verify(readHead(handle), (after, head) -> readPage(handle, after, head));
  }

  private static Verification verify(
      Optional<Head> head, BiFunction<Long, Head, List<Link>> pages) {
    return head.map(found -> verifyUpTo(found, after -> pages.apply(after, found)))
        .orElseGet(() -> broken(0, "", "The head of the chain is missing."));
  }

  private static Verification verifyUpTo(Head head, LongFunction<List<Link>> pageAfter) {
    long verified = 0;
    String hash = "";
    for (List<Link> page = pageAfter.apply(Long.MIN_VALUE);
        !page.isEmpty();
        page = pageAfter.apply(verified)) {
      for (Link link : page) {
        if (link.sequence() != verified + 1) {
          return broken(verified, hash, "Row %d is missing.".formatted(verified + 1));
        }
        if (!link.row().hash(link.sequence(), hash).equals(link.hash())) {
          return broken(
              verified,
              hash,
              "Row %d doesn't match its hash, so it was changed.".formatted(link.sequence()));
        }
        verified = link.sequence();
        hash = link.hash();
      }
    }
    if (verified < head.sequence()) {
      return broken(
          verified,
          hash,
          "Rows %d to %d were removed from the end.".formatted(verified + 1, head.sequence()));
    }
    if (head.lastRow() != head.sequence() || !hash.equals(head.hash())) {
      return broken(verified, hash, "The last row doesn't match the head of the chain.");
    }
    return new Verification(
        /* intact= */ true, verified, hash, "All %d rows match their hashes.".formatted(verified));
  }

  private static Verification broken(long verified, String hash, String message) {
    return new Verification(/* intact= */ false, verified, hash, message);
  }

  /** One statement reads both tables, so that a concurrent append can't come between them. */
  private static Optional<Head> readHead(Handle handle) {
    return handle
        .select(
            "SELECT seq, row_hash, (SELECT MAX(seq) FROM audit_log) FROM audit_head WHERE id = 1")
        .map((row, _) -> new Head(row.getLong(1), row.getString(2), row.getLong(3)))
        .findOne();
  }

  private static List<Link> readPage(Handle handle, long after, Head head) {
    return handle
        .select(
            "SELECT * FROM audit_log WHERE seq > ? AND seq <= ? ORDER BY seq LIMIT ?",
            after,
            head.sequence(),
            PAGE_SIZE)
        .map(
            (row, _) -> new Link(row.getLong("seq"), AuditRow.read(row), row.getString("row_hash")))
        .list();
  }
}
