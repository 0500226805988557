package io.upm.cli.cluster;

import io.upm.cli.support.ExitCodes;
import picocli.CommandLine.Command;

/** {@code upm cluster}. */
@Command(
    name = "cluster",
    description = {
      "Connects Kubernetes clusters to a hub. The commands join and leave use the cluster's"
          + " kubeconfig. The others need upm hub login."
    },
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      ClusterListCommand.class,
      ClusterAddCommand.class,
      ClusterTokenCommand.class,
      ClusterJoinCommand.class,
      ClusterLabelCommand.class,
      ClusterRemoveCommand.class,
      ClusterLeaveCommand.class
    },
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {ExitCodes.HELP_OK, ExitCodes.HELP_USAGE},
    footerHeading = "%nExample:%n",
    footer = {
      "  upm cluster join https://upm.example.com --name east --context east",
      "  upm cluster list"
    })
public final class ClusterCommand {}
