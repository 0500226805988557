package io.upm.hub.tickets;

import com.fasterxml.jackson.annotation.JsonValue;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubJson;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A decision, a comment or a change of state.
 *
 * @param user null for what the hub did, as is {@code via}
 */
record TicketEvent(
    Type type, Instant time, @Nullable String user, @Nullable String via, String text) {
  /** Who did something, and with which session or token. */
  record Actor(String user, String via) {
    static Actor of(Caller caller) {
      return new Actor(caller.name(), caller.via());
    }
  }

  /** The schema {@code TicketEventType}. */
  enum Type {
    REQUESTED("requested", "was requested"),
    PLAN_CHANGED("planChanged", "has a new plan"),
    APPROVED("approved", "was approved"),
    REJECTED("rejected", "was rejected"),
    COMMENTED("commented", "was commented on"),
    EMERGENCY("emergency", "was started as an emergency change"),
    REVIEWED("reviewed", "was reviewed"),
    RUNNING("running", "is running"),
    NOTIFIED("notified", "has a notification"),
    DONE("done", "is done"),
    FAILED("failed", "has failed"),
    CANCELLED("cancelled", "was cancelled"),
    EXPIRED("expired", "has expired"),
    RETRIED("retried", "was retried");

    private final String id;
    private final String predicate;

    Type(String id, String predicate) {
      this.id = id;
      this.predicate = predicate;
    }

    static List<String> ids() {
      return Stream.of(values()).map(Type::id).toList();
    }

    static Type withId(String id) {
      return HubJson.MAPPER.convertValue(id, Type.class);
    }

    @JsonValue
    String id() {
      return id;
    }

    /** Returns the words that follow "Ticket 7" in a message. */
    String predicate() {
      return predicate;
    }
  }

  static TicketEvent of(Type type, Instant time, @Nullable Actor actor, String text) {
    return actor == null
        ? new TicketEvent(type, time, null, null, text)
        : new TicketEvent(type, time, actor.user(), actor.via(), text);
  }
}
