package io.upm.cli.command;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.UnitSet;
import io.upm.cli.support.ChangeSignal;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Confirmation;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.WaitOptions;
import io.upm.cli.text.Printable;
import io.upm.view.DurationText;
import io.upm.view.operation.MoveMark;
import io.upm.view.operation.Patches;
import io.upm.view.operation.Poller;
import io.upm.view.operation.SetEdit;
import io.upm.view.operation.StartStopProgress;
import io.upm.view.operation.Target;
import io.upm.view.operation.TargetReader;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The shared implementation of {@code upm stop} and {@code upm start}. */
final class StartStopAction {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();

  @Parameters(paramLabel = "NAME", description = "Name of the UnitSet or Unit.")
  private String name;

  /** Stops units one at a time, with the primary last. */
  int stop() throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      Target target = new TargetReader(client, connection.namespace(client)).find(name);
      return setRunning(client, target, /* running= */ false);
    }
  }

  /** Starts units, with the primary first. */
  int start(Confirmation confirmation) throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      Target target = new TargetReader(client, connection.namespace(client)).find(name);
      if (target.hibernates()) {
        requireHibernationCanChange(target);
      }
      endMove(client, target, confirmation);
      return setRunning(client, target, /* running= */ true);
    }
  }

  /** The mark goes first, so that a move can't continue from a source that accepts writes again. */
  private void endMove(KubernetesClient client, Target target, Confirmation confirmation) {
    target
        .set()
        .flatMap(MoveMark::of)
        .ifPresent(mark -> {
          PrintWriter err = spec.commandLine().getErr();
          err.println(Printable.line(mark.startWarning(target.setName())));
          err.flush();
          confirmation.require(target.setName());
          new Patches(client, target.namespace()).removeMoveMark(target.setName());
        });
  }

  private int setRunning(KubernetesClient client, Target target, boolean running)
      throws InterruptedException {
    if (target.hibernates()) {
      if (!running) {
        print("%s is hibernated already".formatted(target.setName()));
        return ExitCodes.OK;
      }
      setHibernate(client, target, false);
    }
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

  /** Has the runtime shut the set down and delete its Pods. */
  int hibernate() throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      Target target = new TargetReader(client, connection.namespace(client)).find(name);
      setHibernate(client, target, true);
      print("hibernating " + target.displayName());
      if (!waiting.waits()) {
        return ExitCodes.OK;
      }
      if (!await(client, target, StartStopProgress::checkHibernation)) {
        return ExitCodes.FAILURE;
      }
      print(
          "%1$s is hibernated. To start it, run: upm start %1$s -n %2$s"
              .formatted(target.name(), target.namespace()));
      return ExitCodes.OK;
    }
  }

  private static void setHibernate(KubernetesClient client, Target target, boolean hibernate) {
    requireHibernationCanChange(target);
    new Patches(client, target.namespace()).setHibernate(target.name(), hibernate);
  }

  private static void requireHibernationCanChange(Target target) {
    UnitSet set =
        target
            .set()
            .orElseThrow(() ->
                new CliException(
                    ExitCodes.USAGE,
                    "only a UnitSet can hibernate, and %s has none".formatted(target.name())));
    Optional<String> database = SetEdit.databaseOf(set);
    if (!target.whole() || database.isPresent()) {
      throw new CliException(
          ExitCodes.USAGE,
          "%s hibernates only together with UnitSet %s. Name that instead"
              .formatted(target.name(), database.orElse(target.setName())));
    }
    if (set.getSpec().pause()) {
      throw new CliException(
          ExitCodes.FAILURE,
          "%1$s is paused, so its hibernation can't change. Resume it first: upm resume %1$s -n %2$s"
              .formatted(target.name(), target.namespace()));
    }
  }

  private void print(String line) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(line);
    out.flush();
  }

  /** Starts the units that have an empty volume and are waiting for their lost data. */
  int startWithoutData(Confirmation confirmation) throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      Target target = new TargetReader(client, connection.namespace(client)).find(name);
      SortedMap<String, String> lost = StartStopProgress.unitsWithLostData(target);
      endMove(client, target, confirmation);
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
    return !waiting.waits()
        || await(client, target, now -> StartStopProgress.check(now, units, running));
  }

  private boolean await(
      KubernetesClient client, Target target, Function<Target, Poller.Result<Target>> check)
      throws InterruptedException {
    var reader = new TargetReader(client, target.namespace());
    PrintWriter err = spec.commandLine().getErr();
    try (var changes = new ChangeSignal(client, target.namespace())) {
      var result =
          new Poller(changes::await, err)
              .pollUntilDone(waiting.timeout(), () -> check.apply(reader.refresh(target)));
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
