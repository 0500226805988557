package io.upm.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubClientCommand;
import io.upm.cli.hubclient.ReplyFormat;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.text.HubText;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code upm cluster label}. */
@Command(
    name = "label",
    description = "Sets or removes labels of a cluster. Approval rules can match them.",
    footer = "  upm cluster label east env=production region-")
final class ClusterLabelCommand extends HubClientCommand {
  @Parameters(index = "0", paramLabel = "NAME", description = "The cluster's name in the hub.")
  private String name;

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "LABEL",
      split = ",",
      hideParamSyntax = true,
      description = "KEY=VALUE sets a label, and KEY- removes it. Other labels are kept.")
  private List<String> changes = List.of();

  @Mixin private final ReplyFormat format = new ReplyFormat();

  @Override
  protected int run(HubClient hub) {
    var clusters = new HubClusters(hub);
    JsonNode cluster = clusters.label(clusters.require(name), changes);
    String labels = HubText.labels(cluster.path("labels"));
    print(
        format.render(
            cluster,
            _ ->
                "Cluster %s has %s."
                    .formatted(
                        HubClusters.nameOf(cluster),
                        labels.isEmpty() ? "no labels" : "the labels " + labels)));
    return ExitCodes.OK;
  }
}
