package io.upm.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubClientCommand;
import io.upm.cli.hubclient.HubRequest;
import io.upm.cli.hubclient.ReplyFormat;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.text.ClusterText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code upm cluster list}. */
@Command(
    name = "list",
    description = "Lists the hub's clusters, and says why any of them is not connected.",
    footer = "  upm cluster list")
final class ClusterListCommand extends HubClientCommand {
  @Mixin private final ReplyFormat format = new ReplyFormat();

  @Override
  protected int run(HubClient hub) {
    JsonNode clusters = hub.send(HubRequest.get("/clusters"));
    print(format.render(clusters, options -> ClusterText.list(clusters, options)));
    return ExitCodes.OK;
  }
}
