package io.upm.cli.topology;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.PlanRunner;
import io.upm.cli.support.RefusalOverride;
import io.upm.cli.support.WaitOptions;
import io.upm.operations.operation.TopologyFinder;
import io.upm.operations.operation.TopologyFinder.Found;
import io.upm.operations.operation.TopologyProgress;
import io.upm.operations.planner.TopologyPlanner;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The shared implementation of {@code upm fence} and {@code upm unfence}. */
final class FenceAction {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();
  @Mixin final RefusalOverride override = new RefusalOverride();

  @Parameters(paramLabel = "UNIT", description = "Name of the unit.")
  private String unit;

  int setFenced(boolean isolated) throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      var finder = new TopologyFinder(client, connection.namespace(client));
      Found topology = finder.findByNode(unit);
      var runner = new PlanRunner(client, connection.namespace(client), spec);
      var planner = new TopologyPlanner(topology.kind(), finder.progress(topology));
      runner.run(planner.setFenced(unit, isolated));
      runner.print(
          isolated
              ? ("Fencing %s: it will accept no writes, serve no clients and not be"
                      + " promoted. To undo this, run: upm unfence %s -n %s")
                  .formatted(unit, unit, topology.object().getMetadata().getNamespace())
              : "%s is no longer fenced".formatted(unit));
      if (waiting.waits() && planner.pause().isEmpty()) {
        runner.await(
            waiting.timeout(),
            "upm topology " + topology.object().getMetadata().getName(),
            () -> {
              TopologyProgress progress = finder.progress(finder.refresh(topology));
              return isolated ? progress.ofFence(unit) : progress.ofSpecChange();
            });
      }
      return ExitCodes.OK;
    }
  }
}
