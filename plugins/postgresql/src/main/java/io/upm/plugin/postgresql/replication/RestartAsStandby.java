package io.upm.plugin.postgresql.replication;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import jakarta.validation.constraints.Pattern;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The shutdown that the agent does for this action is the handover of a primary's last WAL. */
public final class RestartAsStandby implements AgentAction<RestartAsStandby.Wanted> {

  static final String NAME = "restart-as-standby";

  private static final Duration CHECKPOINT = Duration.ofSeconds(30);

  /** Parameters of the action. */
  public record Wanted(
      @JsonPropertyDescription(
              "true, to have a primary take the smaller max_connections and the like of its configuration.")
          @Pattern(regexp = Place.TRUTH, message = Place.TRUTH_WORDS)
          @Nullable String lower) {}

  @Override
  public ActionDescriptor<Wanted> descriptor() {
    return new ActionDescriptor<>(
        NAME, Wanted.class, false, ActionDescriptor.Engine.STOPPED, false);
  }

  @Override
  public String description() {
    return "Shuts the server down in order and starts it as a standby; a PostgresReplication does that for a switchover.";
  }

  /**
   * Clients wait for the checkpoint of the shutdown, so most of it is done while they still write.
   */
  @Override
  public void precheck(Wanted wanted, ActionContext context) {
    if (!PostgresEngine.replicates(context.instance().mode())
        && StandbyStart.epoch(PostgresLayout.of(context.instance()).data()) == 0) {
      throw PluginException.user(
          "%s is in no PostgresReplication, so nobody would have it take writes again"
              .formatted(context.instance().identity().unit()));
    }
    try (var session = PostgresSession.beside(context.instance(), context.accounts(), CHECKPOINT)) {
      session.run("CHECKPOINT");
    } catch (SQLException e) {
      context.log("no checkpoint before the shutdown: " + PostgresFailure.sentence(e));
    }
  }

  @Override
  public ActionResult run(Wanted wanted, ActionContext context) {
    var start = new StandbyStart(context.instance(), context.processes());
    if ("true".equals(wanted.lower())) {
      start.lower();
    }
    StandbyStart.signal(PostgresLayout.of(context.instance()).data());
    return new ActionResult("it starts as a standby", Map.of());
  }
}
