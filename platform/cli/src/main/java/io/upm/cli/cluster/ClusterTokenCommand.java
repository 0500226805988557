package io.upm.cli.cluster;

import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubClientCommand;
import io.upm.cli.support.ExitCodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code upm cluster token}. */
@Command(
    name = "token",
    description = {
      "Prints a new join token for a registered cluster. The link that uses the token replaces the"
          + " cluster's previous link."
    },
    footer = "  upm cluster token east")
final class ClusterTokenCommand extends HubClientCommand {
  @Parameters(paramLabel = "NAME", description = "The cluster's name in the hub.")
  private String name;

  @Mixin private final JoinTokenOutput output = new JoinTokenOutput();

  @Override
  protected int run(HubClient hub) {
    var clusters = new HubClusters(hub);
    print(output.render(clusters.renewToken(clusters.require(name))));
    return ExitCodes.OK;
  }
}
