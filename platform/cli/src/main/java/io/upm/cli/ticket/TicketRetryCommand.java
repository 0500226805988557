package io.upm.cli.ticket;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubRequest;
import io.upm.cli.support.ExitCodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code upm ticket retry}. */
@Command(
    name = "retry",
    description =
        "Continues a failed run at the step that failed. Completed steps are not repeated.",
    exitCodeList = {
      ExitCodes.HELP_OK,
      TicketWait.HELP_NOT_DONE,
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_HUB
    },
    footer = "  upm ticket retry 12 --wait")
final class TicketRetryCommand extends OneTicketCommand {
  @Option(names = "--wait", description = TicketWait.HELP_WAIT)
  private boolean waits;

  @Mixin private final TicketWait wait = new TicketWait();

  @Override
  protected int run(HubClient hub) throws InterruptedException {
    hub.send(HubRequest.post("/runs/%s/retry", number));
    JsonNode ticket = fetch(hub);
    return waits
        ? TicketWait.exitCode(awaitEnd(hub, ticket, wait))
        : report(
            "Ticket %d is being retried. %s".formatted(number, TicketWait.howToFollow(ticket)),
            ticket);
  }
}
