package io.upm.cli.command;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.support.ChangeSignal;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.WaitOptions;
import io.upm.view.DurationText;
import io.upm.view.operation.Patches;
import io.upm.view.operation.Poller;
import io.upm.view.operation.StartStopProgress;
import io.upm.view.operation.Target;
import io.upm.view.operation.TargetReader;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The shared implementation of {@code upm stop} and {@code upm start}. */
final class StartStopAction {
  @Spec(Spec.Target.MIXEE)
  @SuppressWarnings("NullAway.Init") // set by picocli
  private CommandSpec spec;

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();

  @Parameters(paramLabel = "NAME", description = "Name of the UnitSet or Unit.")
  @SuppressWarnings("NullAway.Init") // required
  private String name;

  /** Stops units one at a time with the primary last, or starts them with the primary first. */
  int setRunning(boolean running) throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      Target target = new TargetReader(client, connection.namespace(client)).find(name);
      var order = new ArrayList<String>();
      target.replicasFirst().forEach(unit -> order.add(unit.getMetadata().getName()));
      if (running) {
        Collections.reverse(order);
      }
      PrintWriter out = spec.commandLine().getOut();
      out.printf(
          "%s %s: %s%n",
          running ? "starting" : "stopping", target.displayName(), String.join(", ", order));
      out.flush();
      // Units start together, because none of them needs to wait until another is ready.
      List<List<String>> rounds =
          running || !waiting.waits() ? List.of(order) : order.stream().map(List::of).toList();
      for (List<String> round : rounds) {
        if (!applyAndWait(client, target, round, running)) {
          return ExitCodes.FAILURE;
        }
      }
      return ExitCodes.OK;
    }
  }

  /** Starts the units that have an empty volume and are waiting for their lost data. */
  int startWithoutData() throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      Target target = new TargetReader(client, connection.namespace(client)).find(name);
      SortedMap<String, String> lost = StartStopProgress.unitsWithLostData(target);
      PrintWriter out = spec.commandLine().getOut();
      out.printf("starting without the lost data: %s%n", String.join(", ", lost.keySet()));
      out.flush();
      lost.forEach(new Patches(client, target.namespace())::acceptDataLoss);
      return applyAndWait(client, target, List.copyOf(lost.keySet()), true)
          ? ExitCodes.OK
          : ExitCodes.FAILURE;
    }
  }

  private boolean applyAndWait(
      KubernetesClient client, Target target, List<String> units, boolean running)
      throws InterruptedException {
    var patches = new Patches(client, target.namespace());
    units.forEach(unit -> patches.setStartup(unit, running));
    if (!waiting.waits()) {
      return true;
    }
    var reader = new TargetReader(client, target.namespace());
    PrintWriter err = spec.commandLine().getErr();
    try (var changes = new ChangeSignal(client, target.namespace())) {
      var result =
          new Poller(changes::await, err)
              .pollUntilDone(
                  waiting.timeout(),
                  () -> StartStopProgress.check(reader.refresh(target), units, running));
      if (!result.done()) {
        err.printf(
            "upm: timed out after %s (%s). The operation continues; to check it, run:"
                + " upm status %s%n",
            DurationText.format(waiting.timeout()), result.message(), target.name());
        err.flush();
      }
      return result.done();
    }
  }
}
