package io.upm.cli.ticket;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.cli.hubclient.HubClient;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.text.TicketText;
import picocli.CommandLine.Command;

/** {@code upm ticket show}. */
@Command(
    name = "show",
    description =
        "Shows a ticket: its plan, approvals, steps and history, and what it is waiting for.",
    footer = "  upm ticket show 12")
final class TicketShowCommand extends OneTicketCommand {
  @Override
  protected int run(HubClient hub) {
    JsonNode ticket = fetch(hub);
    print(format.render(ticket, options -> TicketText.show(ticket, options)));
    return ExitCodes.OK;
  }
}
