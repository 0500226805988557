package io.upm.cli.topology;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.EngineContainer;
import io.upm.api.GrpcCall;
import io.upm.api.Unit;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.PlanRunner;
import io.upm.cli.support.WaitOptions;
import io.upm.operations.operation.Rebuild;
import io.upm.operations.operation.TopologyFinder;
import io.upm.operations.operation.TopologyFinder.Found;
import io.upm.operations.planner.TopologyPlanner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm rebuild}. */
@Command(
    name = "rebuild",
    description = {
      "Re-clones a unit that can no longer replicate, by copying the data of"
          + " another unit of the set. Its database is stopped during the copy, and is"
          + " started again even if the copy fails. The old data is kept on its volume."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:it failed, would be unsafe, or was not finished within --timeout",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {"  upm rebuild demo-2", "  upm rebuild demo-2 --from demo-1 --timeout 2h"})
public final class RebuildCommand extends BaseCommand {

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();

  @Parameters(paramLabel = "UNIT", description = "Unit to copy the data to.")
  private String unit;

  @Option(
      names = "--from",
      paramLabel = "UNIT",
      defaultValue = "",
      description = "Unit to copy from. Default: a ready replica, or else the primary.")
  private String from = "";

  @Override
  public Integer call() throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      String namespace = connection.namespace(client);
      var runner = new PlanRunner(client, namespace, spec);
      Unit target = runner.cluster().require(Unit.class, unit);
      String engine = EngineContainer.of(target).map(EngineContainer::type).orElse("");
      var finder = new TopologyFinder(client, namespace);
      Found topology = finder.findByNode(unit);
      GrpcCall call =
          create(runner, Rebuild.cloneCall(finder.progress(topology), engine, unit, from));
      String callName = call.getMetadata().getName();
      runner.print(
          "rebuilding %s from %s with GrpcCall %s"
              .formatted(unit, call.getSpec().parameterTree().path("donor").asText(), callName));
      if (waiting.waits()) {
        runner.await(
            waiting.timeout(),
            "kubectl get grpccall " + callName,
            () ->
                Rebuild.checkProgress(
                    client.resource(call).require(), finder.refresh(topology).object()));
      }
      return ExitCodes.OK;
    }
  }

  /**
   * Not every plugin has a clone action. The runtime's rejection is translated into a message about
   * rebuilding.
   */
  private static GrpcCall create(PlanRunner runner, GrpcCall call) {
    try {
      return runner.create(TopologyPlanner.rebuild(call), GrpcCall.class);
    } catch (KubernetesClientException e) {
      throw Rebuild.explainRefusal(call, e);
    }
  }
}
