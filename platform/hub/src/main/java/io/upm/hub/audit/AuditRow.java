package io.upm.hub.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.hub.api.AuditTrail.Intent;
import io.upm.hub.api.AuditTrail.Outcome;
import io.upm.hub.api.Caller;
import io.upm.hub.store.StoreKeys;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A row of the audit log, without its position in the chain.
 *
 * @param completes the sequence number of the intent whose outcome this is; 0 for an intent
 */
record AuditRow(
    long completes,
    long millis,
    String user,
    String via,
    String address,
    Intent intent,
    String outcome,
    String message) {
  static final String STARTED = "started";
  static final String SUCCEEDED = "succeeded";
  static final String DEFERRED = "deferred";
  static final String FAILED = "failed";
  static final String DENIED = "denied";

  /** The outcome of a change that goes on. The API shows it as {@link #STARTED}. */
  static final String ACCEPTED = "accepted";

  /** The stored outcomes of the states that are known. */
  static final Map<Outcome.State, String> OUTCOMES =
      Map.of(
          Outcome.State.RUNNING,
          ACCEPTED,
          Outcome.State.SUCCEEDED,
          SUCCEEDED,
          Outcome.State.DEFERRED,
          DEFERRED,
          Outcome.State.FAILED,
          FAILED);

  private static final int MAX_NAME_LENGTH = 255;
  private static final int MAX_MESSAGE_LENGTH = 4_000;

  /** A page of 500 entries must fit into the heap, and a diff into a spreadsheet's cell. */
  private static final int MAX_DIFF_LENGTH = 32_000;

  static AuditRow intent(Instant now, Caller caller, Intent intent) {
    return new AuditRow(
        0,
        now.toEpochMilli(),
        name(caller.name()),
        name(caller.via()),
        name(caller.address()),
        new Intent(
            name(intent.action()),
            name(intent.cluster()),
            name(intent.project()),
            name(intent.object()),
            fit(intent.summary(), MAX_MESSAGE_LENGTH),
            fit(intent.diff(), MAX_DIFF_LENGTH)),
        STARTED,
        "");
  }

  static AuditRow completion(Instant now, long intent, String outcome, String message) {
    return new AuditRow(
        intent,
        now.toEpochMilli(),
        "",
        "",
        "",
        Intent.inHub("", "", "", ""),
        outcome,
        fit(message, MAX_MESSAGE_LENGTH));
  }

  static AuditRow read(ResultSet row) throws SQLException {
    return new AuditRow(
        row.getLong("completes"),
        row.getLong("logged_at"),
        row.getString("user_name"),
        row.getString("via"),
        row.getString("address"),
        new Intent(
            row.getString("action_name"),
            row.getString("cluster_name"),
            row.getString("project_name"),
            row.getString("object_name"),
            row.getString("summary"),
            row.getString("diff")),
        row.getString("outcome"),
        row.getString("message"));
  }

  /** A change is accepted, may then be deferred, and then gets its final outcome. */
  boolean replaces(String earlierOutcome) {
    return stage(earlierOutcome) < stage(outcome);
  }

  private static int stage(String outcome) {
    return switch (outcome) {
      case ACCEPTED -> 0;
      case DEFERRED -> 1;
      default -> 2;
    };
  }

  /** Returns the columns that the hash covers, in the table's order. */
  List<Object> columns(long sequence) {
    return List.of(
        sequence,
        completes,
        millis,
        user,
        via,
        address,
        intent.action(),
        intent.cluster(),
        intent.project(),
        intent.object(),
        intent.summary(),
        intent.diff(),
        outcome,
        message);
  }

  String hash(long sequence, String previousHash) {
    return StoreKeys.digestOfParts(
        Stream.concat(Stream.of(previousHash), columns(sequence).stream()).toArray());
  }

  private static String name(String text) {
    return fit(text, MAX_NAME_LENGTH);
  }

  /** Returns text that the store returns unchanged, because the hash must match what is read. */
  private static String fit(String text, int maximum) {
    String cut = text.length() > maximum ? text.substring(0, maximum - 1) + "…" : text;
    return new String(cut.getBytes(UTF_8), UTF_8).replace('\0', '?');
  }
}
