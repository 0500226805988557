package io.upm.cli.ticket;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.cli.hubclient.HubClient;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Confirmation;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.Printable;
import io.upm.cli.text.TicketText;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code upm ticket approve}. */
@Command(
    name = "approve",
    description = {
      "Shows a ticket's plan, asks, and approves that plan. The approval is refused if the plan has"
          + " changed meanwhile. Nobody can approve their own ticket. A script passes the --digest"
          + " of the plan that it has checked, or --yes to approve the current plan."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      TicketWait.HELP_NOT_DONE,
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_HUB
    },
    footer = {
      "  upm ticket approve 12",
      "  upm ticket approve 12 --digest \"$digest\" --comment CHG-4711"
    })
final class TicketApproveCommand extends OneTicketCommand {
  @Option(
      names = "--digest",
      paramLabel = "DIGEST",
      description = "Approves without asking, but only if the plan has this digest.")
  private @Nullable String digest;

  @Option(
      names = {"-m", "--comment"},
      paramLabel = "TEXT",
      description = "A comment.")
  private @Nullable String comment;

  @Option(names = "--wait", description = TicketWait.HELP_WAIT)
  private boolean waits;

  @Mixin private final Confirmation confirmation = new Confirmation();
  @Mixin private final TicketWait wait = new TicketWait();

  @Override
  protected int run(HubClient hub) throws InterruptedException {
    JsonNode ticket =
        decide(
            hub, "approve", digest == null ? showAndConfirm(fetch(hub)) : digest.strip(), comment);
    String done =
        "You have approved ticket %d. %s".formatted(number, TicketText.missingApprovals(ticket));
    if (!waits) {
      return report(done + "\n" + TicketWait.howToFollow(ticket), ticket);
    }
    note(done);
    return TicketWait.exitCode(awaitEnd(hub, ticket, wait));
  }

  /** Returns the digest of the plan that it has shown. */
  private String showAndConfirm(JsonNode ticket) {
    String shown = Printable.field(ticket.path("plan"), "digest");
    // With --yes the request is sent anyway, so that the hub audits the refusal.
    if (!ticket.path("canDecide").asBoolean() && !confirmation.isGiven()) {
      String why = Printable.field(ticket, "whyNotDecide");
      throw new CliException(
          ExitCodes.FAILURE,
          "you can't approve ticket %d. %s"
              .formatted(number, why.isEmpty() ? TicketText.stateSentence(ticket) : why));
    }
    if (ticket.path("canDecide").asBoolean()) {
      note(TicketText.forDecision(ticket, format.textOptions()));
      progress().println();
      progress().flush();
    }
    if (!confirmation.isGiven() && !terminal().isInteractive()) {
      throw new CliException(
          ExitCodes.USAGE,
          "nothing was approved, because there is no terminal to confirm it. To approve this plan, run: upm ticket approve %d --digest %s"
              .formatted(number, shown));
    }
    confirmation.requireYes("Approve ticket %d with this plan?".formatted(number));
    return shown;
  }
}
