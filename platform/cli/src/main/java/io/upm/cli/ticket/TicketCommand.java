package io.upm.cli.ticket;

import io.upm.cli.support.ExitCodes;
import picocli.CommandLine.Command;

/** {@code upm ticket}. */
@Command(
    name = "ticket",
    description = {
      "Requests, approves and follows changes through the hub, and manages workflows, approval"
          + " rules and webhooks. These commands need upm hub login, and no kubeconfig."
    },
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      TicketListCommand.class,
      TicketShowCommand.class,
      TicketCreateCommand.class,
      TicketApproveCommand.class,
      TicketRejectCommand.class,
      TicketReviewCommand.class,
      TicketCommentCommand.class,
      TicketCancelCommand.class,
      TicketRetryCommand.class,
      TicketWaitCommand.class,
      WorkflowsCommand.class,
      RulesCommand.class,
      WebhooksCommand.class,
      ProjectProtection.Protect.class,
      ProjectProtection.Unprotect.class
    },
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {ExitCodes.HELP_OK, ExitCodes.HELP_USAGE},
    footerHeading = "%nExample:%n",
    footer = {
      "  upm ticket workflows restart",
      "  upm ticket list --view awaiting",
      "  upm ticket approve 12"
    })
public final class TicketCommand {}
