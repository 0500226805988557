package io.upm.hub.audit;

import io.upm.hub.api.AccountDirectory.Account;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.AuditTrail.Intent;
import io.upm.hub.api.AuditTrail.Outcome;
import io.upm.hub.api.ListFilter;
import io.upm.hub.api.RequestFields;
import io.upm.hub.store.HubDatabase;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A query of the audit log. All of the user's text is bound as arguments. */
final class AuditSearch {
  private static final String OUTCOME =
      "COALESCE(NULLIF(c.outcome, '%s'), i.outcome)".formatted(AuditRow.ACCEPTED);

  /** Each intent with the latest of its outcomes. */
  private static final String ENTRIES =
      "FROM audit_log i LEFT JOIN audit_log c ON c.seq = (SELECT MAX(seq) FROM audit_log WHERE completes = i.seq)";

  /** The creation of a project is a change of its cluster, and has the project as its object. */
  private static final String PROJECT =
      "CASE WHEN i.action_name = 'project.create' THEN i.object_name ELSE i.project_name END";

  private static final Map<String, String> COLUMNS_BY_KEY =
      Map.of(
          "user",
          "i.user_name",
          "cluster",
          "i.cluster_name",
          "project",
          PROJECT,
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
          "i.cluster_name",
          "i.project_name",
          "i.object_name",
          withoutQuotes("i.summary"),
          withoutQuotes("i.diff"),
          OUTCOME,
          withoutQuotes("c.message"));
  private static final List<String> OUTCOMES =
      List.of(
          AuditRow.STARTED,
          AuditRow.SUCCEEDED,
          AuditRow.DEFERRED,
          AuditRow.FAILED,
          AuditRow.DENIED);

  private final StringBuilder conditions = new StringBuilder();
  private final List<Object> arguments = new ArrayList<>();

  private AuditSearch() {}

  static AuditSearch of(ApiCall call) {
    var search = new AuditSearch();
    var filter = ListFilter.of(call, COLUMNS_BY_KEY.keySet().toArray(String[]::new));
    filter.terms().forEach(search::requireTerm);
    // The console shows an object as "shop / orders".
    filter.words().stream()
        .flatMap(word -> Stream.of(word.split("/", -1)))
        .filter(word -> !word.isEmpty())
        .forEach(word -> search.requireWord(word, SearchedTime.parse(word, () -> zone(call))));
    Optional<Instant> from = time(call, "from");
    Optional<Instant> until = time(call, "until");
    if (from.isPresent() && until.filter(from.get()::isAfter).isPresent()) {
      throw ApiProblem.invalid("until", "It is before the start of the period.");
    }
    from.ifPresent(time -> search.require("i.logged_at >= ?", List.of(time.toEpochMilli())));
    until.ifPresent(time -> search.require("i.logged_at < ?", List.of(time.toEpochMilli())));
    return search;
  }

  static AuditSearch changesMadeTo(String cluster, String project, String object) {
    var search = new AuditSearch();
    search.require(
        "i.cluster_name = ? AND i.project_name = ? AND i.object_name = ? AND EXISTS (SELECT seq FROM audit_log WHERE completes = i.seq AND outcome IN (?, ?, ?))",
        List.of(
            cluster, project, object, AuditRow.SUCCEEDED, AuditRow.DEFERRED, AuditRow.ACCEPTED));
    return search;
  }

  /**
   * Returns how one of an account's changes has ended so far. The log has names, which can be
   * reused.
   */
  static Optional<Outcome> outcomeOf(HubDatabase database, long entry, Account user) {
    return database.read(handle ->
        handle
            .select(
                "SELECT c.outcome, c.message %s WHERE i.completes = 0 AND i.seq = ? AND i.user_name = ? AND i.logged_at >= ?"
                    .formatted(ENTRIES),
                entry,
                user.caller().name(),
                user.created().toEpochMilli())
            .map((row, _) -> outcomeOf(row.getString(1), row.getString(2)))
            .findOne());
  }

  private static Outcome outcomeOf(@Nullable String stored, @Nullable String message) {
    if (stored == null || message == null) {
      return Outcome.RUNNING;
    }
    return new Outcome(
        AuditRow.OUTCOMES.entrySet().stream()
            .filter(known -> known.getValue().equals(stored))
            .map(Map.Entry::getKey)
            .findFirst()
            .orElse(stored.equals(AuditRow.DENIED) ? Outcome.State.FAILED : Outcome.State.UNKNOWN),
        message);
  }

  /** Returns the entries before a sequence number, newest first. */
  List<AuditEntry> page(HubDatabase database, long before, int limit) {
    String sql =
        """
        SELECT i.*, %s AS final_outcome,
          COALESCE(c.message, '') AS final_message, COALESCE(c.row_hash, i.row_hash) AS final_hash,
          COALESCE(c.logged_at, 0) AS final_time
        %s WHERE i.completes = 0 %s AND i.seq < ? ORDER BY i.seq DESC LIMIT ?
        """
            .formatted(OUTCOME, ENTRIES, conditions);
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
        result.getString("final_hash"),
        result.getString("final_outcome").equals(AuditRow.STARTED)
            ? null
            : Instant.ofEpochMilli(result.getLong("final_time")));
  }

  private void requireTerm(String key, List<String> values) {
    if (key.equals("outcome")) {
      values.forEach(value -> RequestFields.parseChoice("filter", value, OUTCOMES));
    }
    var patterns = new ArrayList<String>();
    for (String value : values) {
      patterns.add(escape(value).replaceFirst("\\*$", "%"));
      if (key.equals("action")) {
        patterns.add(escape(value.replaceFirst("\\.$", "")) + ".%");
      }
    }
    require(anyOf(Collections.nCopies(patterns.size(), like(COLUMNS_BY_KEY.get(key)))), patterns);
  }

  /**
   * The number matches as a whole and the hash by its start, or each digit would find most entries.
   */
  private void requireWord(String word, Optional<SearchedTime> time) {
    // SQLite's LOWER knows only ASCII, so the word's other capitals are replaced one by one.
    String lowered = "%s";
    var ofColumn = new ArrayList<Object>();
    for (int letter : word.codePoints().distinct().toArray()) {
      if (letter > 0x7f && Character.toUpperCase(letter) != letter) {
        lowered = "REPLACE(" + lowered + ", ?, ?)";
        ofColumn.addAll(
            List.of(Character.toString(Character.toUpperCase(letter)), Character.toString(letter)));
      }
    }
    var tests = new ArrayList<>(List.of("i.seq = ?", like("COALESCE(c.row_hash, i.row_hash)")));
    var values =
        new ArrayList<Object>(
            List.of(
                word.matches("\\d{1,18}") ? Long.parseLong(word) : 0L,
                word.matches("\\p{XDigit}{8,}") ? word + "%" : "-"));
    for (String column : List.of("i.logged_at", "c.logged_at")) {
      time.ifPresent(known -> {
        tests.add(known.conditionOn(column));
        values.addAll(known.arguments());
      });
    }
    var texts = new ArrayList<>(List.of(word));
    time.map(SearchedTime::inUtc).ifPresent(texts::addAll);
    for (String text : texts) {
      for (String column : SEARCHED_COLUMNS) {
        tests.add(like(lowered.formatted(column)));
        values.addAll(ofColumn);
        values.add("%" + escape(text) + "%");
      }
    }
    require(anyOf(tests), values);
  }

  /** A filter's words have lost theirs. */
  private static String withoutQuotes(String column) {
    return "REPLACE(%s, '\"', '')".formatted(column);
  }

  private static String like(@Nullable String column) {
    return "LOWER(%s) LIKE ? ESCAPE '!'".formatted(column);
  }

  private static String anyOf(List<String> conditions) {
    return "(" + String.join(" OR ", conditions) + ")";
  }

  private static String escape(String text) {
    return text.replaceAll("[!%_]", "!$0");
  }

  private void require(String condition, List<?> values) {
    conditions.append(" AND ").append(condition);
    arguments.addAll(values);
  }

  private static ZoneId zone(ApiCall call) {
    String name = call.query("zone").orElse("UTC");
    try {
      return ZoneId.of(name);
    } catch (DateTimeException e) {
      throw ApiProblem.notAllowed("zone", name, "a time zone such as Asia/Shanghai");
    }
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
