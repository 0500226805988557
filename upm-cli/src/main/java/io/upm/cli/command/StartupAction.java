package io.upm.cli.command;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.support.ChangeSignal;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.WaitOptions;
import io.upm.view.Spans;
import io.upm.view.operation.Patches;
import io.upm.view.operation.Patience;
import io.upm.view.operation.Startup;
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
final class StartupAction {
  @Spec(Spec.Target.MIXEE)
  @SuppressWarnings("NullAway.Init") // set by picocli
  private CommandSpec spec;

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();

  @Parameters(paramLabel = "NAME", description = "Name of the UnitSet or Unit.")
  @SuppressWarnings("NullAway.Init") // required
  private String name;

  /** Stops units one at a time with the primary last, or starts them with the primary first. */
  int set(boolean running) throws InterruptedException {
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
          running ? "starting" : "stopping", target.about(), String.join(", ", order));
      out.flush();
      // Units start together, because none of them needs to wait until another is ready.
      List<List<String>> rounds =
          running || !waiting.waits() ? List.of(order) : order.stream().map(List::of).toList();
      for (List<String> round : rounds) {
        if (!change(client, target, round, running)) {
          return ExitCodes.TROUBLE;
        }
      }
      return ExitCodes.OK;
    }
  }

  /** Starts the units that have an empty volume and are waiting for their lost data. */
  int startWithoutData() throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      Target target = new TargetReader(client, connection.namespace(client)).find(name);
      SortedMap<String, String> lost = Startup.withoutData(target);
      PrintWriter out = spec.commandLine().getOut();
      out.printf("starting without the lost data: %s%n", String.join(", ", lost.keySet()));
      out.flush();
      lost.forEach(new Patches(client, target.namespace())::giveUp);
      return change(client, target, List.copyOf(lost.keySet()), true)
          ? ExitCodes.OK
          : ExitCodes.TROUBLE;
    }
  }

  private boolean change(
      KubernetesClient client, Target target, List<String> units, boolean running)
      throws InterruptedException {
    var patches = new Patches(client, target.namespace());
    units.forEach(unit -> patches.startup(unit, running));
    if (!waiting.waits()) {
      return true;
    }
    var reader = new TargetReader(client, target.namespace());
    PrintWriter err = spec.commandLine().getErr();
    try (var changes = new ChangeSignal(client, target.namespace())) {
      var look =
          new Patience(changes::await, err)
              .until(waiting.timeout(), () -> Startup.look(reader.again(target), units, running));
      if (!look.done()) {
        err.printf(
            "upm: timed out after %s (%s). The operation continues; to check it, run:"
                + " upm status %s%n",
            Spans.of(waiting.timeout()), look.told(), target.name());
        err.flush();
      }
      return look.done();
    }
  }
}
