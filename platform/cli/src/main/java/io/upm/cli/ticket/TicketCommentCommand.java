package io.upm.cli.ticket;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubRequest;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.InputFiles;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code upm ticket comment}. */
@Command(
    name = "comment",
    description = "Adds a comment to a ticket.",
    footer = "  upm ticket comment 12 \"The application team agrees.\"")
final class TicketCommentCommand extends OneTicketCommand {
  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "TEXT",
      description = "The comment, or - to read it from standard input.")
  private List<String> words = List.of();

  @Override
  protected int run(HubClient hub) {
    String given = String.join(" ", words);
    String text =
        given.equals(InputFiles.STANDARD_INPUT)
            ? InputFiles.read("TEXT", given, terminal())
            : given;
    JsonNode ticket =
        hub.send(HubRequest.post("/tickets/%s/comments", number).body(Map.of("text", text)));
    print(format.render(ticket, _ -> "Your comment was added to ticket %d.".formatted(number)));
    return ExitCodes.OK;
  }
}
