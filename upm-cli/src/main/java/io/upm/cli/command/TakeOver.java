package io.upm.cli.command;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.FailoverRecord;
import io.upm.api.FailoverRecordSpec;
import io.upm.api.FailoverRecordSpec.Result;
import io.upm.cli.support.ChangeSignal;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.WaitOptions;
import io.upm.cli.text.TopologyText;
import io.upm.view.Fields;
import io.upm.view.Spans;
import io.upm.view.operation.Patience;
import io.upm.view.operation.TopologyEdit;
import io.upm.view.operation.TopologyFinder;
import io.upm.view.operation.TopologyFinder.Found;
import io.upm.view.operation.TopologyProgress;
import java.io.PrintWriter;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The shared implementation of {@code upm switchover} and {@code upm promote}. */
final class TakeOver {
  /** Builds the spec change for the command. */
  interface Wish {
    TopologyEdit edit(GenericKubernetesResource topology, String to);
  }

  @Spec(Spec.Target.MIXEE)
  @SuppressWarnings("NullAway.Init") // set by picocli
  private CommandSpec spec;

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();

  @Parameters(paramLabel = "NAME", description = "Name of the UnitSet or topology.")
  @SuppressWarnings("NullAway.Init") // required
  private String name;

  @Option(
      names = "--to",
      paramLabel = "UNIT",
      required = true,
      description = "Unit that becomes the primary.")
  @SuppressWarnings("NullAway.Init") // required
  private String to;

  int have(Wish wish) throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      String namespace = connection.namespace(client);
      var finder = new TopologyFinder(client, namespace);
      Found topology = finder.named(name);
      if (finder.progress(topology).isReadySource(to)) {
        tell("%s is already the primary".formatted(to));
        return ExitCodes.OK;
      }
      refuseWhilePaused(topology);
      long epoch = epoch(topology.object());
      finder.change(topology, wish.edit(topology.object(), to));
      tell("%s: making %s the primary".formatted(topology.about(), to));
      if (!waiting.waits()) {
        return ExitCodes.OK;
      }
      PrintWriter progress = spec.commandLine().getErr();
      try (var changes = new ChangeSignal(client, namespace)) {
        var look =
            new Patience(changes::await, progress)
                .until(waiting.timeout(), () -> look(finder, finder.again(topology), epoch));
        return look.done() ? ExitCodes.OK : late();
      }
    }
  }

  /** Checks progress, and fails if the operation has been abandoned since it was requested. */
  private Patience.Look<TopologyProgress> look(TopologyFinder finder, Found now, long before) {
    Patience.Look<TopologyProgress> look = finder.progress(now).ofTakeOver(to);
    if (look.done()) {
      return look;
    }
    Optional<FailoverRecordSpec> abandoned =
        finder.records(now).stream()
            .map(FailoverRecord::getSpec)
            .filter(record -> record.epoch() > before)
            .filter(record -> record.result() == Result.ABANDONED)
            .findFirst();
    if (abandoned.isPresent()) {
      throw new CliException(ExitCodes.TROUBLE, abandoned.get().message());
    }
    return look;
  }

  private static long epoch(GenericKubernetesResource topology) {
    Long epoch = Fields.number(Fields.at(topology, "status", "epoch"));
    return epoch == null ? 0 : epoch;
  }

  static void refuseWhilePaused(Found topology) {
    Optional<Condition> paused = TopologyText.paused(topology.object());
    if (paused.isPresent()) {
      throw new CliException(
          ExitCodes.TROUBLE,
          "%s is paused, so the request would have no effect (%s)"
              .formatted(topology.about(), paused.get().getMessage()));
    }
  }

  private void tell(String line) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(line);
    out.flush();
  }

  private int late() {
    PrintWriter err = spec.commandLine().getErr();
    err.printf(
        "upm: timed out after %s. The operation continues; to check it, run: upm"
            + " topology %s%n",
        Spans.of(waiting.timeout()), name);
    err.flush();
    return ExitCodes.TROUBLE;
  }
}
