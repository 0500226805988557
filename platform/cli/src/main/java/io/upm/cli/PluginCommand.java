package io.upm.cli;

import io.upm.cli.author.PluginBuildCommand;
import io.upm.cli.author.PluginInitCommand;
import io.upm.cli.author.PluginPushCommand;
import io.upm.cli.author.PluginSignCommand;
import io.upm.cli.author.PluginTryCommand;
import io.upm.cli.author.PluginVerifyCommand;
import io.upm.cli.plugin.PluginInstallCommand;
import io.upm.cli.plugin.PluginListCommand;
import io.upm.cli.plugin.PluginPlanCommand;
import io.upm.cli.plugin.PluginPullCommand;
import io.upm.cli.plugin.PluginRemoveCommand;
import io.upm.cli.plugin.PluginRollbackCommand;
import io.upm.cli.plugin.PluginUpgradeCommand;
import io.upm.cli.support.ExitCodes;
import picocli.CommandLine.Command;

/** {@code upm plugin}. */
@Command(
    name = "plugin",
    description = {
      "Installs, upgrades, rolls back and removes plugins while databases keep"
          + " running. No Pod is replaced. For plugin authors: creates, builds, tries,"
          + " signs and pushes plugins."
    },
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      PluginInitCommand.class,
      PluginBuildCommand.class,
      PluginTryCommand.class,
      PluginVerifyCommand.class,
      PluginSignCommand.class,
      PluginPushCommand.class,
      PluginPullCommand.class,
      PluginListCommand.class,
      PluginInstallCommand.class,
      PluginPlanCommand.class,
      PluginUpgradeCommand.class,
      PluginRollbackCommand.class,
      PluginRemoveCommand.class
    },
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:rejected, or not finished",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footerHeading = "%nExample:%n",
    footer = {
      "  upm plugin list",
      "  upm plugin plan my-engine 1.1.0",
      "  upm plugin upgrade my-engine 1.1.0",
      "  upm plugin rollback my-engine"
    })
final class PluginCommand {}
