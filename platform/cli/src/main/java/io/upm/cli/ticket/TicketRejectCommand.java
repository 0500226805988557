package io.upm.cli.ticket;

import io.upm.cli.hubclient.HubClient;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code upm ticket reject}. */
@Command(
    name = "reject",
    description = "Rejects a ticket that awaits approval, which ends it.",
    footer = "  upm ticket reject 12 --comment \"Not during the sale.\"")
final class TicketRejectCommand extends OneTicketCommand {
  @Option(
      names = {"-m", "--comment"},
      required = true,
      paramLabel = "TEXT",
      description = "Why you reject it.")
  private @Nullable String comment;

  @Override
  protected int run(HubClient hub) {
    return report(
        "You have rejected ticket %d.".formatted(number), decide(hub, "reject", null, comment));
  }
}
