package io.upm.cli.ticket;

import io.upm.cli.hubclient.HubClient;
import io.upm.cli.support.ExitCodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code upm ticket wait}. */
@Command(
    name = "wait",
    description =
        "Waits until a ticket has ended, and shows progress. It keeps waiting while the hub restarts.",
    exitCodeList = {
      "0:the ticket is done",
      "1:failed, rejected, cancelled, expired, or not ended within --timeout",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_HUB
    },
    footer = "  upm ticket wait 12 --timeout 8h")
final class TicketWaitCommand extends OneTicketCommand {
  @Mixin private final TicketWait wait = new TicketWait();

  @Override
  protected int run(HubClient hub) throws InterruptedException {
    return TicketWait.exitCode(awaitEnd(hub, fetch(hub), wait));
  }
}
