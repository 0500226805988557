package io.upm.plugin.kit.activity;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.activity.EngineActivity;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.Map;

/**
 * Cancels a statement, or ends a session. A session is named {@code ID@START}, where the second
 * part tells it from later sessions with the same id. A user may omit that part.
 */
public record SessionAction(String name, String description, Signal signal)
    implements AgentAction<SessionAction.Parameters> {
  /** The session to act on. */
  public record Parameters(
      @JsonPropertyDescription("The session, as the first column of upm top shows it.")
          @NotNull
          @Pattern(
              regexp = "([\\w-]{1,64}:)?[0-9]{1,18}(@\\w{1,64})?",
              message = "an id from the first column of upm top")
          String session) {
    public String id() {
      return session.split("@", 2)[0];
    }

    /** Whether the engine's current session with this id is the one that was meant. */
    public boolean startedAt(String start) {
      return session.equals(id()) || session.equals(id() + "@" + start);
    }
  }

  /** The engine's part. */
  @FunctionalInterface
  public interface Signal {
    /** Returns false if there is no such session, or if it must not be interrupted. */
    boolean send(Parameters session, ActionContext context);
  }

  public static SessionAction cancel(Signal signal) {
    return new SessionAction(
        EngineActivity.CANCEL,
        "Cancels the running statement or task of a session, which stays connected.",
        signal);
  }

  public static SessionAction terminate(Signal signal) {
    return new SessionAction(
        EngineActivity.TERMINATE,
        "Disconnects a session. Its open transaction is rolled back.",
        signal);
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        name, Parameters.class, false, ActionDescriptor.Engine.ANY, false);
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    if (!signal.send(parameters, context)) {
      throw PluginException.user(
          "session %s has ended, belongs to the engine itself, or could commit without a replica if it were interrupted in this way"
              .formatted(parameters.id()));
    }
    return new ActionResult("session %s was signalled".formatted(parameters.id()), Map.of());
  }
}
