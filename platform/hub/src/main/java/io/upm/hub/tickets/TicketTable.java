package io.upm.hub.tickets;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.workflows.run.RunPlan;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/** The SQL for single tickets, with their plans and events. */
final class TicketTable {
  private static final int MAX_SEARCH_LENGTH = 1000;

  /** A ticket, and the number of its changes. */
  record Stored(Ticket ticket, long revision) {}

  /**
   * @param diff against the previous plan; empty for the first
   */
  record StoredPlan(RunPlan plan, String diff) {}

  private TicketTable() {}

  /** Stores a draft with the next number, and returns that. */
  static long insert(Handle handle, Ticket draft, RunPlan plan) {
    handle.execute("UPDATE ticket_counter SET last_ticket = last_ticket + 1 WHERE id = 1");
    Ticket ticket =
        draft.numbered(
            handle.select("SELECT last_ticket FROM ticket_counter").mapTo(Long.class).one());
    Ticket.Request request = ticket.request();
    handle.execute(
        """
        INSERT INTO tickets (id, requester_id, requester_name, workflow_name, state_name, is_open, search_text)
        VALUES (?, ?, ?, ?, ?, 1, ?)
        """,
        ticket.number(),
        request.requester().id(),
        request.requester().name(),
        request.workflow(),
        stateName(ticket),
        searchText(ticket));
    handle.execute(
        "INSERT INTO ticket_documents (ticket_id, revision, document) VALUES (?, 0, ?)",
        ticket.number(),
        StoredJson.write(ticket));
    handle.execute(
        "INSERT INTO ticket_plans (ticket_id, plan_json, plan_diff) VALUES (?, ?, '')",
        ticket.number(),
        StoredJson.write(plan));
    insertTargets(handle, ticket);
    return ticket.number();
  }

  static Optional<Stored> find(Handle handle, long number) {
    return handle
        .select("SELECT document, revision FROM ticket_documents WHERE ticket_id = ?", number)
        .map(
            (row, _) -> new Stored(StoredJson.read(row.getString(1), Ticket.class), row.getLong(2)))
        .findOne();
  }

  /**
   * Increments the revision, which locks the ticket until the end of the transaction, and reads it.
   */
  static Stored lock(Handle handle, long number) {
    handle.execute(
        "UPDATE ticket_documents SET revision = revision + 1 WHERE ticket_id = ?", number);
    return find(handle, number)
        .orElseThrow(() -> ApiProblem.notFound("Ticket", String.valueOf(number)));
  }

  static void update(Handle handle, Ticket ticket) {
    handle.execute(
        "UPDATE ticket_documents SET document = ? WHERE ticket_id = ?",
        StoredJson.write(ticket),
        ticket.number());
    handle.execute(
        "UPDATE tickets SET state_name = ?, is_open = ? WHERE id = ?",
        stateName(ticket),
        ticket.staysOpen() ? 1 : 0,
        ticket.number());
  }

  static StoredPlan planOf(Handle handle, long number) {
    return handle
        .select("SELECT plan_json, plan_diff FROM ticket_plans WHERE ticket_id = ?", number)
        .map((row, _) ->
            new StoredPlan(StoredJson.read(row.getString(1), RunPlan.class), row.getString(2)))
        .one();
  }

  static void replacePlan(Handle handle, Ticket ticket, StoredPlan plan) {
    handle.execute(
        "UPDATE ticket_plans SET plan_json = ?, plan_diff = ? WHERE ticket_id = ?",
        StoredJson.write(plan.plan()),
        plan.diff(),
        ticket.number());
    handle.execute("DELETE FROM ticket_targets WHERE ticket_id = ?", ticket.number());
    insertTargets(handle, ticket);
  }

  static void insertEvent(Handle handle, Stored locked, TicketEvent event) {
    handle.execute(
        """
        INSERT INTO ticket_events (ticket_id, revision, event_type, happened_at, user_name, via, event_text)
        VALUES (?, ?, ?, ?, ?, ?, ?)
        """,
        locked.ticket().number(),
        locked.revision(),
        event.type().id(),
        event.time().toEpochMilli(),
        event.user(),
        event.via(),
        event.text());
  }

  static List<TicketEvent> eventsOf(Handle handle, long number) {
    return handle
        .select("SELECT * FROM ticket_events WHERE ticket_id = ? ORDER BY revision", number)
        .map((row, _) ->
            new TicketEvent(
                TicketEvent.Type.withId(row.getString("event_type")),
                Instant.ofEpochMilli(row.getLong("happened_at")),
                row.getString("user_name"),
                row.getString("via"),
                row.getString("event_text")))
        .list();
  }

  static int countComments(Handle handle, long number) {
    return handle
        .select(
            "SELECT COUNT(*) FROM ticket_events WHERE ticket_id = ? AND event_type = ?",
            number,
            TicketEvent.Type.COMMENTED.id())
        .mapTo(Integer.class)
        .one();
  }

  static int countOpenOf(Handle handle, Ticket.User requester) {
    return handle
        .select(
            "SELECT COUNT(*) FROM tickets WHERE is_open = 1 AND requester_id = ?", requester.id())
        .mapTo(Integer.class)
        .one();
  }

  private static void insertTargets(Handle handle, Ticket ticket) {
    for (TicketTarget target : ticket.targets()) {
      handle.execute(
          "INSERT INTO ticket_targets (ticket_id, cluster_name, place, project_name, object_name) VALUES (?, ?, ?, ?, ?)",
          ticket.number(),
          target.cluster(),
          target.place(),
          target.project(),
          target.object());
    }
  }

  private static String stateName(Ticket ticket) {
    return ticket.status().state().name().replace("_", "").toLowerCase(Locale.ROOT);
  }

  private static String searchText(Ticket ticket) {
    Ticket.Request request = ticket.request();
    String text =
        Stream.concat(
                Stream.of(
                    "#" + ticket.number(),
                    request.title(),
                    request.workflow(),
                    request.requester().name()),
                ticket.targets().stream().map(target -> target.place() + "/" + target.object()))
            .collect(Collectors.joining(" "))
            .toLowerCase(Locale.ROOT);
    return ShortText.cut(text, MAX_SEARCH_LENGTH);
  }
}
