package io.upm.plugin.zookeeper.action;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.zookeeper.client.FourLetters;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.time.Duration;
import java.util.Map;

/** Sends a four-letter-word command to the server, and returns the reply. */
public final class AdminCommand implements AgentAction<AdminCommand.Word> {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  /** The reply is truncated, because it is stored in the call's status. */
  private static final int LONGEST = 16_000;

  /** Parameters of the action. */
  public record Word(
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
  public ActionDescriptor<Word> descriptor() {
    return new ActionDescriptor<>(
        "admin-command", Word.class, false, ActionDescriptor.Engine.RUNNING, false);
  }

  @Override
  public ActionResult run(Word wanted, ActionContext context) {
    String answer = FourLetters.beside(context.instance(), LIMIT).tell(wanted.command()).strip();
    // The server closes the connection for an unknown command.
    if ((answer.isEmpty() && !wanted.command().startsWith("wch"))
        || answer.contains("not in the whitelist")) {
      throw Place.wrong(
          "command",
          wanted.command(),
          "conf, mntr, srvr, or a command that the parameter four_letter_words lists");
    }
    return answer.length() > LONGEST
        ? new ActionResult(
            "the truncated reply to " + wanted.command(),
            Map.of("answer", answer.substring(0, LONGEST)))
        : new ActionResult("the reply to " + wanted.command(), Map.of("answer", answer));
  }
}
