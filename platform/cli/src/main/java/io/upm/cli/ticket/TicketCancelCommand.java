package io.upm.cli.ticket;

import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubRequest;
import io.upm.cli.support.ExitCodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code upm ticket cancel}. */
@Command(
    name = "cancel",
    description = {
      "Withdraws a ticket, or stops its run. Completed steps are not undone. The command waits"
          + " until the run has stopped, and says what remains."
    },
    exitCodeList = {
      "0:cancelled",
      "1:refused, ended in another way, or not stopped within --timeout",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_HUB
    },
    footer = "  upm ticket cancel 12")
final class TicketCancelCommand extends OneTicketCommand {
  @Option(
      names = "--wait",
      paramLabel = "true|false",
      arity = "0..1",
      fallbackValue = "true",
      description = "Waits until the run has stopped. Default: true.")
  private boolean waits = true;

  @Mixin private final TicketWait wait = new TicketWait();

  @Override
  protected int run(HubClient hub) throws InterruptedException {
    hub.send(HubRequest.post("/runs/%s/cancel", number));
    if (!waits) {
      return report("Ticket %d is being cancelled.".formatted(number), fetch(hub));
    }
    boolean cancelled = awaitEnd(hub, fetch(hub), wait).path("state").asText().equals("cancelled");
    return cancelled ? ExitCodes.OK : ExitCodes.FAILURE;
  }
}
