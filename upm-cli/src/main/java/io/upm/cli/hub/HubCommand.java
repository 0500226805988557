package io.upm.cli.hub;

import io.upm.cli.support.ExitCodes;
import picocli.CommandLine.Command;

/** {@code upm hub}. */
@Command(
    name = "hub",
    description = {"Gives access to the hub, which serves the web console and the REST API."},
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = HubOpenCommand.class,
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {ExitCodes.HELP_OK, ExitCodes.HELP_USAGE},
    footerHeading = "%nExample:%n",
    footer = {"  upm hub open"})
public final class HubCommand {}
