package io.upm.hub.tickets;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.api.RequestFields;
import io.upm.hub.workflows.run.RunPlan;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Builds the inputs of the tests of this package. */
final class TicketSamples {
  /** A Monday. */
  static final Instant NOW = Instant.parse("2027-03-01T12:00:00Z");

  static final TicketTarget ORDERS = new TicketTarget("east", "shop", "orders");
  static final ChangeFacts RESTART =
      new ChangeFacts(
          "operation.restart", ORDERS, /* mayLoseData= */ false, /* replacesPods= */ true);
  static final RunPlan PLAN = new RunPlan("d1", "restart", "Restart orders.", null, List.of());

  private TicketSamples() {}

  static JsonNode json(String text) {
    return StoredJson.read(text.replace('\'', '"'), JsonNode.class);
  }

  static ApprovalRule rule(String name, String spec) {
    return ApprovalRule.read(name, json(spec));
  }

  static TimeWindow window(String spec) {
    return TimeWindow.read(RequestFields.of(json("{'window':%s}".formatted(spec)), ""), "window")
        .orElseThrow();
  }

  static Ticket.User user(String name) {
    return new Ticket.User("id-" + name, name);
  }

  static Ticket ticket(String requester, String title, TicketTarget... targets) {
    return Ticket.draft(
        new Ticket.Request(
            title, "restart", user(requester), "", /* emergency= */ false, null, NOW),
        new Ticket.Scope(
            "d1",
            0,
            Stream.of(targets)
                .map(target ->
                    new ChangeFacts(
                        "operation.stop",
                        target,
                        /* mayLoseData= */ false,
                        /* replacesPods= */ false))
                .toList(),
            List.of()));
  }
}
