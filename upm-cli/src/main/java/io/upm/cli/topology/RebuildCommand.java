package io.upm.cli.topology;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.EngineContainer;
import io.upm.api.GrpcCall;
import io.upm.api.Unit;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.ChangeSignal;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.WaitOptions;
import io.upm.view.DurationText;
import io.upm.view.ViewException;
import io.upm.view.operation.Poller;
import io.upm.view.operation.Rebuild;
import io.upm.view.operation.TopologyFinder;
import io.upm.view.operation.TopologyFinder.Found;
import java.io.PrintWriter;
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
      Unit target = client.resources(Unit.class).inNamespace(namespace).withName(unit).get();
      if (target == null) {
        throw ViewException.notFound("Unit", unit, namespace);
      }
      String engine = EngineContainer.of(target).map(EngineContainer::type).orElse("");
      var finder = new TopologyFinder(client, namespace);
      Found topology = finder.findByNode(unit);
      GrpcCall call =
          create(client, Rebuild.cloneCall(finder.progress(topology), engine, unit, from));
      PrintWriter out = spec.commandLine().getOut();
      out.printf(
          "rebuilding %s from %s with GrpcCall %s%n",
          unit,
          call.getSpec().parameterTree().path("donor").asText(),
          call.getMetadata().getName());
      out.flush();
      return !waiting.waits() || await(client, finder, topology, call)
          ? ExitCodes.OK
          : ExitCodes.FAILURE;
    }
  }

  /**
   * Not every plugin has a clone action. The runtime's rejection is translated into a message about
   * rebuilding.
   */
  private static GrpcCall create(KubernetesClient client, GrpcCall call) {
    try {
      return client.resource(call).create();
    } catch (KubernetesClientException e) {
      throw Rebuild.explainRefusal(call, e);
    }
  }

  private boolean await(
      KubernetesClient client, TopologyFinder finder, Found topology, GrpcCall call)
      throws InterruptedException {
    PrintWriter err = spec.commandLine().getErr();
    try (var changes = new ChangeSignal(client, call.getMetadata().getNamespace())) {
      var result =
          new Poller(changes, err)
              .pollUntilDone(
                  waiting.timeout(),
                  () ->
                      Rebuild.checkProgress(
                          client.resource(call).require(), finder.refresh(topology).object()));
      if (!result.done()) {
        err.printf(
            "upm: timed out after %s. The rebuild continues; to check it, run: kubectl"
                + " get grpccall %s%n",
            DurationText.format(waiting.timeout()), call.getMetadata().getName());
        err.flush();
      }
      return result.done();
    }
  }
}
