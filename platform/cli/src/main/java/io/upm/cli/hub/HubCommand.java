package io.upm.cli.hub;

import io.upm.cli.support.ExitCodes;
import picocli.CommandLine.Command;

/** {@code upm hub}. */
@Command(
    name = "hub",
    description = {
      "Signs in to the hub, which serves the web console and the REST API, and manages its data."
    },
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      HubOpenCommand.class,
      HubLoginCommand.class,
      HubLogoutCommand.class,
      HubBackupCommand.class,
      HubRestoreCommand.class,
      HubMigrateCommand.class
    },
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {ExitCodes.HELP_OK, ExitCodes.HELP_USAGE},
    footerHeading = "%nExample:%n",
    footer = {"  upm hub open", "  upm hub login https://upm.example.com", "  upm hub backup"})
public final class HubCommand {}
