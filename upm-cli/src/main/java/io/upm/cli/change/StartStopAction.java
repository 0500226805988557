package io.upm.cli.change;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.Unit;
import io.upm.cli.support.ChangeSignal;
import io.upm.cli.support.Confirmation;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.WaitOptions;
import io.upm.cli.text.Printable;
import io.upm.view.DurationText;
import io.upm.view.operation.MoveMark;
import io.upm.view.operation.Patches;
import io.upm.view.operation.Poller;
import io.upm.view.operation.StandbySwitchover;
import io.upm.view.operation.StartStopProgress;
import io.upm.view.operation.Target;
import io.upm.view.operation.TargetReader;
import io.upm.view.planner.StartStopPlanner;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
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
      if (target.hibernates()) {
        print("%s is hibernated already".formatted(target.setName()));
        return ExitCodes.OK;
      }
      print(
          "stopping %s: %s"
              .formatted(target.displayName(), String.join(", ", replicasFirst(target))));
      for (var patch : StartStopPlanner.stop(target)) {
        send(client, target, patch);
        if (!await(
            client,
            target,
            now -> StartStopProgress.check(now, List.of(patch.name()), /* running= */ false))) {
          return ExitCodes.FAILURE;
        }
      }
      return ExitCodes.OK;
    }
  }

  /** Starts units together, because none of them needs to wait until another is ready. */
  int start(Confirmation confirmation, boolean acceptDataLoss) throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      Target target = new TargetReader(client, connection.namespace(client)).find(name);
      Map<String, String> lost =
          acceptDataLoss ? StartStopProgress.unitsWithLostData(target) : Map.of();
      List<StartStopPlanner.Patch> patches = StartStopPlanner.start(target, lost);
      target
          .set()
          .filter(set -> !StandbySwitchover.isStandby(set))
          .flatMap(MoveMark::of)
          .ifPresent(mark -> {
            PrintWriter err = spec.commandLine().getErr();
            err.println(Printable.line(mark.startWarning(target.setName())));
            err.flush();
            confirmation.require(target.setName());
          });
      List<String> units =
          acceptDataLoss ? List.copyOf(lost.keySet()) : replicasFirst(target).reversed();
      print(
          "starting %s: %s"
              .formatted(
                  acceptDataLoss ? "without the lost data" : target.displayName(),
                  String.join(", ", units)));
      patches.forEach(patch -> send(client, target, patch));
      return await(client, target, now -> StartStopProgress.check(now, units, /* running= */ true))
          ? ExitCodes.OK
          : ExitCodes.FAILURE;
    }
  }

  private static List<String> replicasFirst(Target target) {
    return target.replicasFirst().stream().map(unit -> unit.getMetadata().getName()).toList();
  }

  private static void send(KubernetesClient client, Target target, StartStopPlanner.Patch patch) {
    try {
      new Patches(client, target.namespace()).patch(patch.kind(), patch.name(), patch.body());
    } catch (KubernetesClientException e) {
      // A scale-in may have deleted the unit since the read. The others still need their patches.
      boolean oneOfSeveral = target.whole() && patch.kind().equals(Unit.class);
      if (!oneOfSeveral || e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
    }
  }

  /** Has the runtime shut the set down and delete its Pods. */
  int hibernate() throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      Target target = new TargetReader(client, connection.namespace(client)).find(name);
      send(client, target, StartStopPlanner.hibernate(target));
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

  private void print(String line) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(line);
    out.flush();
  }

  private boolean await(
      KubernetesClient client, Target target, Function<Target, Poller.Result<Target>> check)
      throws InterruptedException {
    if (!waiting.waits()) {
      return true;
    }
    var reader = new TargetReader(client, target.namespace());
    PrintWriter err = spec.commandLine().getErr();
    try (var changes = new ChangeSignal(client, target.namespace())) {
      var result =
          new Poller(changes, err)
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
