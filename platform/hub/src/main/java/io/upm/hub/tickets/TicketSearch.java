package io.upm.hub.tickets;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ListFilter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;

/** A query for tickets. The database applies all of its conditions, so a page is always full. */
final class TicketSearch {
  private static final Map<String, String> FILTER_COLUMNS =
      Map.of("state", "state_name", "requester", "requester_name", "workflow", "workflow_name");

  private final List<String> conditions = new ArrayList<>();
  private final List<Object> arguments = new ArrayList<>();

  /** Returns every {@code CLUSTER/PROJECT} that has tickets. */
  static List<String> places(Handle handle) {
    return handle
        .select("SELECT DISTINCT place FROM ticket_targets ORDER BY place")
        .mapTo(String.class)
        .list();
  }

  /** Selects the user's own tickets, and those whose places are all viewable. */
  TicketSearch visibleTo(String accountId, Set<String> viewable) {
    if (viewable.isEmpty()) {
      return requestedBy(accountId);
    }
    List<Object> values = new ArrayList<>(List.of(accountId));
    values.addAll(viewable);
    return where(
        "(t.requester_id = ? OR NOT EXISTS (SELECT 1 FROM ticket_targets g WHERE g.ticket_id = t.id AND g.place NOT IN (%s)))"
            .formatted(placeholders(viewable.size())),
        values);
  }

  TicketSearch requestedBy(String accountId) {
    return where("t.requester_id = ?", List.of(accountId));
  }

  TicketSearch open() {
    return where("t.is_open = 1", List.of());
  }

  TicketSearch before(long number) {
    return where("t.id < ?", List.of(number));
  }

  /** Applies the parameters cluster, project, name and filter. */
  TicketSearch matching(ApiCall call) {
    var target = new TreeMap<String, String>();
    Map.of("cluster", "cluster_name", "project", "project_name", "name", "object_name")
        .forEach((parameter, column) ->
            call.query(parameter)
                .ifPresent(
                    value -> target.put("g." + column + " = ?", value.toLowerCase(Locale.ROOT))));
    if (!target.isEmpty()) {
      // A cluster alone matches most tickets, so testing the newest is cheaper than collecting all.
      String condition =
          call.query("project").isEmpty() && call.query("name").isEmpty()
              ? "EXISTS (SELECT 1 FROM ticket_targets g WHERE g.ticket_id = t.id AND %s)"
              : "t.id IN (SELECT g.ticket_id FROM ticket_targets g WHERE %s)";
      where(
          condition.formatted(String.join(" AND ", target.keySet())), List.copyOf(target.values()));
    }
    var filter = ListFilter.of(call, FILTER_COLUMNS.keySet().toArray(String[]::new));
    filter
        .terms()
        .forEach((key, values) ->
            where(
                "t.%s IN (%s)".formatted(FILTER_COLUMNS.get(key), placeholders(values.size())),
                values));
    filter
        .words()
        .forEach(word ->
            where(
                "t.search_text LIKE ? ESCAPE '!'",
                List.of("%" + word.replaceAll("[!%_]", "!$0") + "%")));
    return this;
  }

  /** Returns the newest tickets that match. */
  List<Ticket> newest(Handle handle, int limit) {
    return handle
        .select(
            """
            SELECT d.document FROM (SELECT t.id FROM tickets t WHERE %s ORDER BY t.id DESC LIMIT %d) found
            JOIN ticket_documents d ON d.ticket_id = found.id ORDER BY found.id DESC
            """
                .formatted(String.join(" AND ", conditions), limit),
            arguments.toArray())
        .map((row, _) -> StoredJson.read(row.getString(1), Ticket.class))
        .list();
  }

  private TicketSearch where(String condition, List<?> values) {
    conditions.add(condition);
    arguments.addAll(values);
    return this;
  }

  private static String placeholders(int count) {
    return String.join(", ", Collections.nCopies(count, "?"));
  }
}
