package io.upm.cli.topology;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.text.TopologyText;
import io.upm.operations.Fields;
import io.upm.operations.operation.TopologyFinder;
import java.io.PrintWriter;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code upm topology}. */
@Command(
    name = "topology",
    description = {
      "Shows the roles in a replicated database, any operation in progress, what"
          + " UPM is waiting for and what you can do, and the latest failovers,"
          + " switchovers and promotions."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:the topology is not Ready",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {"  upm topology demo"})
public final class TopologyCommand extends BaseCommand {

  @Mixin private final Connection connection = new Connection();

  @Parameters(paramLabel = "NAME", description = "Name of the UnitSet or topology.")
  private String name;

  @Override
  public Integer call() {
    try (KubernetesClient client = connection.open()) {
      var finder = new TopologyFinder(client, connection.namespace(client));
      TopologyFinder.Found topology = finder.findByName(name);
      PrintWriter out = spec.commandLine().getOut();
      TopologyText.render(topology.object(), finder.records(topology), Instant.now())
          .forEach(out::println);
      out.flush();
      return Boolean.TRUE.equals(Fields.at(topology.object(), "status", "ready"))
          ? ExitCodes.OK
          : ExitCodes.FAILURE;
    }
  }
}
