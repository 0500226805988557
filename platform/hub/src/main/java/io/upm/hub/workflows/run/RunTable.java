package io.upm.hub.workflows.run;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.upm.hub.api.HubJson;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** The statements on the tables of runs and their locks. */
final class RunTable {
  /**
   * A run as it is stored.
   *
   * @param sealed empty once it was erased
   */
  record Row(
      Run.Identity identity,
      String workflow,
      String source,
      String shownParameters,
      String plan,
      RunProgress progress,
      String sealed,
      String cancelledBy,
      @Nullable Instant restoredFrom,
      @Nullable Instant due,
      long wakes,
      String leaseOwner,
      long leaseToken) {}

  /** A run that has work to do. */
  record Due(long ticket, String leaseOwner) {}

  private RunTable() {}

  static void insert(Handle handle, Run run, String sealed, Instant now) {
    handle.execute(
        """
        INSERT INTO runs (ticket, id, workflow_name, source_text, requester, account_id, shown_parameters,
          plan_json, state, progress, sealed, cancelled_by, due_at, wakes, lease_owner, lease_token)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, '', ?, 0, '', 0)\
        """,
        run.ticket(),
        run.identity().id(),
        run.workflow().name(),
        run.workflow().source(),
        run.identity().requester(),
        run.identity().accountId(),
        toJson(run.secrets().shownParameters()),
        toJson(run.plan()),
        run.progress().state().name(),
        toJson(run.progress()),
        sealed,
        now.toEpochMilli());
  }

  static Optional<Row> find(Handle handle, long ticket) {
    return handle
        .select("SELECT * FROM runs WHERE ticket = ?", ticket)
        .map((row, _) -> toRow(row))
        .findOne();
  }

  static List<Due> due(Handle handle, Instant now, int limit) {
    return handle
        .select(
            "SELECT ticket, lease_owner FROM runs WHERE due_at <= ? ORDER BY due_at LIMIT ?",
            now.toEpochMilli(),
            limit)
        .map((row, _) -> new Due(row.getLong("ticket"), row.getString("lease_owner")))
        .list();
  }

  static void lease(Handle handle, long ticket, String owner) {
    handle.execute(
        "UPDATE runs SET lease_owner = ?, lease_token = lease_token + 1 WHERE ticket = ?",
        owner,
        ticket);
  }

  static boolean isLeased(Handle handle, RunLease lease) {
    return handle
        .select(
            "SELECT ticket FROM runs WHERE ticket = ? AND lease_token = ?",
            lease.ticket(),
            lease.token())
        .mapTo(Long.class)
        .findOne()
        .isPresent();
  }

  /** A run that was woken while it was leased stays due, unless it has failed. */
  static void release(Handle handle, RunLease lease, Instant due) {
    handle.execute(
        """
        UPDATE runs SET lease_owner = '', lease_token = lease_token + 1,
          due_at = CASE WHEN wakes = ? OR state = ? THEN ? ELSE due_at END WHERE ticket = ?\
        """,
        lease.wakes(),
        RunState.FAILED.name(),
        due.toEpochMilli(),
        lease.ticket());
  }

  static void saveProgress(Handle handle, Run run, String sealed) {
    handle.execute(
        "UPDATE runs SET state = ?, progress = ?, sealed = ? WHERE ticket = ?",
        run.progress().state().name(),
        toJson(run.progress()),
        sealed,
        run.ticket());
  }

  static void savePlan(Handle handle, long ticket, RunPlan plan) {
    handle.execute("UPDATE runs SET plan_json = ? WHERE ticket = ?", toJson(plan), ticket);
  }

  /** Erases the parameters, the results and the journal. The run is never due again. */
  static void erase(Handle handle, long ticket) {
    handle.execute(
        """
        UPDATE runs SET sealed = '', due_at = NULL, lease_owner = '', lease_token = lease_token + 1
        WHERE ticket = ?\
        """,
        ticket);
  }

  static void wake(Handle handle, long ticket, Instant now) {
    handle.execute(
        "UPDATE runs SET due_at = ?, wakes = wakes + 1 WHERE ticket = ? AND due_at IS NOT NULL AND state <> ?",
        now.toEpochMilli(),
        ticket,
        RunState.FAILED.name());
  }

  /** The owner stays, so that no other replica starts while a write of this one is on its way. */
  static void requestCancel(Handle handle, long ticket, String user) {
    handle.execute(
        "UPDATE runs SET cancelled_by = ?, lease_token = lease_token + 1 WHERE ticket = ?",
        user,
        ticket);
  }

  /** Returns how many of the marked runs have not ended. */
  static int markRestored(Handle handle, Instant backupTime, Instant now) {
    handle.execute(
        """
        UPDATE runs SET restored_from = ?, due_at = ?, lease_owner = '', lease_token = lease_token + 1
        WHERE due_at IS NOT NULL\
        """,
        backupTime.toEpochMilli(),
        now.toEpochMilli());
    return handle
        .select(
            "SELECT COUNT(*) FROM runs WHERE due_at IS NOT NULL AND state <> ?",
            RunState.FAILED.name())
        .mapTo(Integer.class)
        .one();
  }

  static Optional<Long> holderOf(Handle handle, String target) {
    return handle
        .select("SELECT ticket FROM run_locks WHERE target = ?", target)
        .mapTo(Long.class)
        .findOne();
  }

  static void lock(Handle handle, String target, long ticket) {
    handle.execute("INSERT INTO run_locks (target, ticket) VALUES (?, ?)", target, ticket);
  }

  static void unlock(Handle handle, long ticket) {
    handle.execute("DELETE FROM run_locks WHERE ticket = ?", ticket);
  }

  private static Row toRow(ResultSet row) throws SQLException {
    return new Row(
        new Run.Identity(
            row.getLong("ticket"),
            row.getString("id"),
            row.getString("requester"),
            row.getString("account_id")),
        row.getString("workflow_name"),
        row.getString("source_text"),
        row.getString("shown_parameters"),
        row.getString("plan_json"),
        fromJson(row.getString("progress"), RunProgress.class),
        row.getString("sealed"),
        row.getString("cancelled_by"),
        timeOf(row, "restored_from"),
        timeOf(row, "due_at"),
        row.getLong("wakes"),
        row.getString("lease_owner"),
        row.getLong("lease_token"));
  }

  private static @Nullable Instant timeOf(ResultSet row, String column) throws SQLException {
    long millis = row.getLong(column);
    return row.wasNull() ? null : Instant.ofEpochMilli(millis);
  }

  static String toJson(Object value) {
    return HubJson.MAPPER.valueToTree(value).toString();
  }

  static <T> T fromJson(String json, Class<T> type) {
    try {
      return HubJson.MAPPER.readValue(json, type);
    } catch (JsonProcessingException e) {
      // The cause quotes the text, which may have a password.
      throw new IllegalStateException("A stored %s can't be read.".formatted(type.getSimpleName()));
    }
  }
}
