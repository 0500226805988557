package io.upm.cli.ticket;

import io.upm.cli.hubclient.HubClient;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code upm ticket review}. */
@Command(
    name = "review",
    description = {
      "Records that you have reviewed an emergency change, as upm ticket show presents it. Its"
          + " requester can't review it."
    },
    footer = "  upm ticket review 12 --comment \"The restart was necessary.\"")
final class TicketReviewCommand extends OneTicketCommand {
  @Option(
      names = {"-m", "--comment"},
      paramLabel = "TEXT",
      description = "A comment.")
  private @Nullable String comment;

  @Override
  protected int run(HubClient hub) {
    return report(
        "You have reviewed ticket %d.".formatted(number), decide(hub, "review", null, comment));
  }
}
