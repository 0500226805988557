package io.upm.hub.tickets;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.HubJson;
import io.upm.hub.store.StoreKeys;
import java.net.URI;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a webhook receives. It has no parameters and no manifests.
 *
 * @param id the same in each attempt, so that a receiver can drop duplicates
 * @param body JSON
 */
record WebhookEvent(String id, String body) {
  private static final int MAX_DETAIL_LENGTH = 1000;

  static WebhookEvent of(Ticket ticket, TicketEvent event, Optional<URI> publicUrl) {
    Optional<String> url = publicUrl.map(origin -> origin + "/tickets/" + ticket.number());
    ObjectNode body = start(event.type().id(), event.time(), chatText(ticket, event, url));
    if (event.user() != null) {
      body.put("user", event.user());
    }
    body.put("message", event.text());
    Ticket.Request request = ticket.request();
    ObjectNode summary =
        body.putObject("ticket")
            .put("number", ticket.number())
            .put("title", request.title())
            .put("workflow", request.workflow())
            .put("requester", request.requester().name())
            .put("reason", request.reason())
            .put("emergency", request.emergency())
            .put("digest", ticket.scope().digest())
            .putPOJO("state", ticket.status().state())
            .putPOJO("targets", ticket.targets())
            .putPOJO("requirements", ticket.scope().requirements());
    url.ifPresent(value -> summary.put("url", value));
    return finish(body);
  }

  static WebhookEvent test(String user, Instant now) {
    return finish(
        start("test", now, escape("%s has sent this test event from the UPM hub.".formatted(user)))
            .put("user", user));
  }

  private static ObjectNode start(String type, Instant time, String text) {
    return HubJson.object()
        .put("id", StoreKeys.newId(time))
        .put("type", type)
        .put("time", time.toString())
        .put("text", text);
  }

  private static WebhookEvent finish(ObjectNode body) {
    return new WebhookEvent(body.path("id").asText(), StoredJson.write(body));
  }

  private static String chatText(Ticket ticket, TicketEvent event, Optional<String> url) {
    String headline =
        "Ticket %d %s%s: %s"
            .formatted(
                ticket.number(),
                event.type().predicate(),
                event.user() == null ? "" : " by " + event.user(),
                ticket.request().title());
    return Stream.of(
            escape(headline),
            escape(ShortText.cut(event.text(), MAX_DETAIL_LENGTH)),
            url.orElse(""))
        .filter(line -> !line.isEmpty())
        .collect(Collectors.joining("\n"));
  }

  /** Slack reads these characters as the markup of mentions and links. */
  private static String escape(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
