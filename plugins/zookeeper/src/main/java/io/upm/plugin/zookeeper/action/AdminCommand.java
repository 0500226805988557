package io.upm.plugin.zookeeper.action;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.zookeeper.client.FourLetterWords;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.time.Duration;
import java.util.Map;

/** Sends a four-letter-word command to the server, and returns the reply. */
public final class AdminCommand implements AgentAction<AdminCommand.Parameters> {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** The reply is truncated, because it is stored in the call's status. */
  private static final int MAX_RESULT_LENGTH = 16_000;

  /** Parameters of the action. */
  public record Parameters(
      @JsonPropertyDescription(
              "conf, mntr, srvr, or a command that the parameter four_letter_words lists.")
          @NotNull
          @Pattern(regexp = "[a-z]{4}", message = "four letters, such as mntr")
          String command) {}

  @Override
  public String description() {
    return "Sends a four-letter-word command, such as mntr, to the server and returns"
        + " the reply.";
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        "admin-command", Parameters.class, false, ActionDescriptor.Engine.RUNNING, false);
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    String answer =
        FourLetterWords.local(context.instance(), TIMEOUT)
            .sendOrThrow(parameters.command())
            .strip();
    // The server closes the connection for an unknown command.
    if ((answer.isEmpty() && !parameters.command().startsWith("wch"))
        || answer.contains("not in the whitelist")) {
      throw Place.wrong(
          "command",
          parameters.command(),
          "conf, mntr, srvr, or a command that the parameter four_letter_words lists");
    }
    return answer.length() > MAX_RESULT_LENGTH
        ? new ActionResult(
            "the truncated reply to " + parameters.command(),
            Map.of("answer", answer.substring(0, MAX_RESULT_LENGTH)))
        : new ActionResult("the reply to " + parameters.command(), Map.of("answer", answer));
  }
}
