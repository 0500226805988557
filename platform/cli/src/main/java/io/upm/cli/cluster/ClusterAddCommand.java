package io.upm.cli.cluster;

import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubClientCommand;
import io.upm.cli.support.Assignments;
import io.upm.cli.support.ExitCodes;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm cluster add}. */
@Command(
    name = "add",
    description = {
      "Registers a cluster with the hub, and prints the token with which it joins. The token works"
          + " once, within an hour."
    },
    footer = "  upm cluster add east --label env=production")
final class ClusterAddCommand extends HubClientCommand {
  @Parameters(paramLabel = "NAME", description = "The cluster's name in the hub.")
  private String name;

  @Option(
      names = {"-l", "--label"},
      paramLabel = "KEY=VALUE",
      split = ",",
      description = "A label that approval rules can match. Can be repeated.")
  private List<String> labels = List.of();

  @Mixin private final JoinTokenOutput output = new JoinTokenOutput();

  @Override
  protected int run(HubClient hub) {
    print(output.render(new HubClusters(hub).add(name, Assignments.flat(labels))));
    return ExitCodes.OK;
  }
}
