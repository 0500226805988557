package io.upm.hub.audit;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.AuditTrail.Intent;
import io.upm.hub.api.ListFilter;
import io.upm.hub.api.RequestFields;
import io.upm.hub.store.HubDatabase;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A query of the audit log. All of the user's text is bound as arguments. */
final class AuditSearch {
  private static final String OUTCOME = "COALESCE(c.outcome, i.outcome)";
  private static final Map<String, String> COLUMNS_BY_KEY =
      Map.of(
          "user",
          "i.user_name",
          "cluster",
          "i.cluster_name",
          "project",
          "i.project_name",
          "object",
          "i.object_name",
          "action",
          "i.action_name",
          "outcome",
          OUTCOME);
  private static final List<String> SEARCHED_COLUMNS =
      List.of(
          "i.user_name",
          "i.via",
          "i.address",
          "i.action_name",
          "i.project_name",
          "i.object_name",
          "i.summary",
          OUTCOME,
          "c.message");
  private static final List<String> OUTCOMES =
      List.of(AuditRow.STARTED, AuditRow.SUCCEEDED, AuditRow.FAILED, AuditRow.DENIED);

  private final StringBuilder conditions = new StringBuilder();
  private final List<Object> arguments = new ArrayList<>();

  private AuditSearch() {}

  static AuditSearch of(ApiCall call) {
    var search = new AuditSearch();
    var filter = ListFilter.of(call, COLUMNS_BY_KEY.keySet().toArray(String[]::new));
    filter.terms().forEach(search::requireTerm);
    filter.words().forEach(search::requireWord);
    time(call, "from")
        .ifPresent(from -> search.require("i.logged_at >= ?", List.of(from.toEpochMilli())));
    time(call, "until")
        .ifPresent(until -> search.require("i.logged_at < ?", List.of(until.toEpochMilli())));
    return search;
  }

  static AuditSearch successfulChangesOf(String cluster, String project, String object) {
    var search = new AuditSearch();
    search.require(
        "i.cluster_name = ? AND i.project_name = ? AND i.object_name = ? AND c.outcome = ?",
        List.of(cluster, project, object, AuditRow.SUCCEEDED));
    return search;
  }

  /** Returns the entries before a sequence number, newest first. */
  List<AuditEntry> page(HubDatabase database, long before, int limit) {
    String sql =
        """
        SELECT i.*, COALESCE(c.outcome, i.outcome) AS final_outcome,
          COALESCE(c.message, '') AS final_message, COALESCE(c.row_hash, i.row_hash) AS final_hash
        FROM audit_log i LEFT JOIN audit_log c ON c.completes = i.seq
        WHERE i.completes = 0 %s AND i.seq < ? ORDER BY i.seq DESC LIMIT ?
        """
            .formatted(conditions);
    Object[] all = Stream.concat(arguments.stream(), Stream.of(before, limit)).toArray();
    return database.read(handle -> handle.select(sql, all).map((row, _) -> entryOf(row)).list());
  }

  private static AuditEntry entryOf(ResultSet result) throws SQLException {
    AuditRow row = AuditRow.read(result);
    Intent intent = row.intent();
    return new AuditEntry(
        result.getLong("seq"),
        Instant.ofEpochMilli(row.millis()),
        row.user(),
        row.via(),
        row.address(),
        intent.action(),
        intent.cluster(),
        intent.project(),
        intent.object(),
        intent.summary(),
        intent.diff(),
        result.getString("final_outcome"),
        result.getString("final_message"),
        result.getString("final_hash"));
  }

  private void requireTerm(String key, List<String> values) {
    if (key.equals("outcome")) {
      values.forEach(value -> RequestFields.parseChoice("filter", value, OUTCOMES));
    }
    require(
        "LOWER(%s) IN (%s)"
            .formatted(
                COLUMNS_BY_KEY.get(key),
                String.join(", ", Collections.nCopies(values.size(), "?"))),
        values);
  }

  private void requireWord(String word) {
    require(
        SEARCHED_COLUMNS.stream()
            .map("LOWER(%s) LIKE ? ESCAPE '!'"::formatted)
            .collect(Collectors.joining(" OR ", "(", ")")),
        Collections.nCopies(SEARCHED_COLUMNS.size(), "%" + word.replaceAll("[!%_]", "!$0") + "%"));
  }

  private void require(String condition, List<?> values) {
    conditions.append(" AND ").append(condition);
    arguments.addAll(values);
  }

  private static Optional<Instant> time(ApiCall call, String name) {
    return call.query(name)
        .map(text ->
            RequestFields.parseTime(text)
                .orElseThrow(() ->
                    ApiProblem.notAllowed(
                        name,
                        text,
                        "a time such as 2026-03-01T12:00:00Z, or a date such as 2026-03-01")));
  }
}
