package io.upm.cli.topology;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.support.ChangeSignal;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.WaitOptions;
import io.upm.cli.text.TopologyText;
import io.upm.view.DurationText;
import io.upm.view.operation.Poller;
import io.upm.view.operation.TopologyEdit;
import io.upm.view.operation.TopologyFinder;
import io.upm.view.operation.TopologyFinder.Found;
import io.upm.view.operation.TopologyProgress;
import java.io.PrintWriter;
import java.util.function.Supplier;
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

  @Parameters(paramLabel = "UNIT", description = "Name of the unit.")
  private String unit;

  int setFenced(boolean isolated) throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      var finder = new TopologyFinder(client, connection.namespace(client));
      Found topology = finder.findByNode(unit);
      finder.apply(topology, TopologyEdit.fencing(topology.object(), unit, isolated));
      PrintWriter out = spec.commandLine().getOut();
      out.println(
          isolated
              ? ("Fencing %s: it will accept no writes, serve no clients and not be"
                      + " promoted. To undo this, run: upm unfence %s -n %s")
                  .formatted(unit, unit, topology.object().getMetadata().getNamespace())
              : "%s is no longer fenced".formatted(unit));
      TopologyText.paused(topology.object())
          .ifPresent(paused ->
              out.println(
                  "%s is paused, so the change takes effect only after the pause ends"
                      .formatted(topology.displayName())));
      out.flush();
      if (!waiting.waits() || TopologyText.paused(topology.object()).isPresent()) {
        return ExitCodes.OK;
      }
      return await(
          client,
          () -> {
            TopologyProgress progress = finder.progress(finder.refresh(topology));
            return isolated ? progress.ofFence(unit) : progress.ofSpecChange();
          });
    }
  }

  private int await(KubernetesClient client, Supplier<Poller.Result<TopologyProgress>> check)
      throws InterruptedException {
    PrintWriter err = spec.commandLine().getErr();
    try (var changes = new ChangeSignal(client, connection.namespace(client))) {
      var result = new Poller(changes, err).pollUntilDone(waiting.timeout(), check);
      if (result.done()) {
        return ExitCodes.OK;
      }
      var topology = result.value().topology().getMetadata();
      err.printf(
          "upm: timed out after %s. The change remains in the spec. To check it, run:"
              + " upm topology %s -n %s%n",
          DurationText.format(waiting.timeout()), topology.getName(), topology.getNamespace());
      err.flush();
      return ExitCodes.FAILURE;
    }
  }
}
