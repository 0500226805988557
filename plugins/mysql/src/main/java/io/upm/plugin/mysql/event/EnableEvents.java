package io.upm.plugin.mysql.event;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.MessageText;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.WritableServer;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.instance.Instance;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Enables scheduled events on a server that took over, because a replica has all of them disabled.
 * The topology calls it after the server became writable. It is idempotent, and changes nothing on
 * a read-only server.
 */
public final class EnableEvents implements AgentAction<EnableEvents.Parameters> {
  static final String NAME = "enable-events";

  /**
   * The action's parameters.
   *
   * @param disabled the names of the events that stay disabled
   * @param former the unit that was the source before
   * @param formerUuid that unit's {@code server_uuid}
   */
  public record Parameters(
      @JsonPropertyDescription("Events that stay disabled, such as shop.purge,shop.report.")
          @Nullable String disabled,
      @JsonPropertyDescription(
              "Unit that was the source before. If it is reachable, its disabled events"
                  + " are used instead.")
          @Nullable String former,
      @JsonPropertyDescription("The server_uuid that this unit had.")
          @Nullable String formerUuid) {}

  /** Finds events that stay disabled, whatever the old source has reported. */
  public interface HeldEvents {
    List<ScheduledEvent> findOn(MysqlSession server) throws SQLException;
  }

  private final EventRefresh news;
  private final HeldEvents heldEvents;

  public EnableEvents(EventRefresh news, HeldEvents heldEvents) {
    this.news = news;
    this.heldEvents = heldEvents;
  }

  @Override
  public boolean internal() {
    return true;
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(NAME, Parameters.class, false, Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Used by the topology: enables scheduled events on a server that took over.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    Set<String> disabled =
        oldSource(parameters, context)
            .flatMap(PreviousSourceEvents::disabled)
            .orElseGet(
                () -> EventNames.split(Objects.requireNonNullElse(parameters.disabled(), "")));
    if (disabled.contains(EventNames.TOO_MANY)) {
      throw PluginException.user(
          "no event was enabled, because too many were disabled to record, and the"
              + " old source is unreachable: run ALTER EVENT … ENABLE for those that should"
              + " run");
    }
    ActionResult result = WritableServer.use(context, server -> enableAllExcept(disabled, server));
    news.awaitRefresh();
    return result;
  }

  private static Optional<PreviousSourceEvents> oldSource(
      Parameters parameters, ActionContext context) {
    Instance instance = context.instance();
    return instance.peers().stream()
        .filter(peer -> peer.unit().equals(parameters.former()))
        .findFirst()
        .map(peer -> MysqlLogin.at(peer, MysqlEngine.ADMIN, instance, context.accounts()))
        .map(login ->
            new PreviousSourceEvents(
                login, Objects.requireNonNullElse(parameters.formerUuid(), "")));
  }

  /** A failure on one event doesn't keep the others from being enabled. */
  private ActionResult enableAllExcept(Set<String> disabled, MysqlSession server)
      throws SQLException {
    var enabled = new ArrayList<String>();
    var failed = new ArrayList<String>();
    // An import's cutover checks the definers of its events, and then enables them.
    boolean isImporting =
        !server
            .rows(
                "SELECT 1 FROM mysql.slave_master_info WHERE channel_name LIKE 'upm\\_import\\_%'")
            .isEmpty();
    List<ScheduledEvent> held = heldEvents.findOn(server);
    for (ScheduledEvent event :
        ScheduledEvent.all(ScheduledEvent.DISABLED_BY_REPLICATION, server)) {
      String name = event.database() + "." + event.name();
      try {
        if (isImporting
            || held.contains(event)
            || disabled.contains(EventNames.of(event.database(), event.name()))) {
          event.disable(server);
        } else {
          event.enable(server);
          enabled.add(name);
        }
      } catch (SQLException e) {
        if (MysqlFailure.isTimeout(e)) {
          throw e;
        }
        failed.add("%s (error %d)".formatted(name, e.getErrorCode()));
      }
    }
    if (!failed.isEmpty()) {
      throw PluginException.retryable(
          MessageText.truncate("events can't be altered: " + String.join(", ", failed)), null);
    }
    return new ActionResult(resultMessage(enabled), Map.of());
  }

  private static String resultMessage(List<String> enabled) {
    return enabled.isEmpty()
        ? "no event needs to be enabled"
        : MessageText.truncate("these events are enabled again: " + String.join(", ", enabled));
  }
}
