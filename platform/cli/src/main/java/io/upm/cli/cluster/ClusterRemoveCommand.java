package io.upm.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubClientCommand;
import io.upm.cli.hubclient.HubRequest;
import io.upm.cli.support.Confirmation;
import io.upm.cli.support.ExitCodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code upm cluster remove}. */
@Command(
    name = "remove",
    description = {
      "Removes a cluster from the hub, which refuses its link from then on. The cluster's databases"
          + " keep running."
    },
    footer = "  upm cluster remove east")
final class ClusterRemoveCommand extends HubClientCommand {
  @Parameters(paramLabel = "NAME", description = "The cluster's name in the hub.")
  private String name;

  @Mixin private final Confirmation confirmation = new Confirmation();

  @Override
  protected int run(HubClient hub) {
    JsonNode cluster = new HubClusters(hub).require(name);
    String found = HubClusters.nameOf(cluster);
    if (!confirmation.isGiven()) {
      note(
          "The hub will no longer show or change cluster %s. Its databases keep running."
              .formatted(found));
    }
    confirmation.require(found);
    hub.send(HubRequest.delete("/clusters/%s", found).query("confirm", found));
    print("Cluster %s was removed.".formatted(found));
    if (cluster.path("joined").asBoolean()) {
      print("To stop its link from connecting, run this with its kubeconfig: upm cluster leave");
    }
    return ExitCodes.OK;
  }
}
