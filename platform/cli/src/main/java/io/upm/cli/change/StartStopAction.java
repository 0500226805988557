package io.upm.cli.change;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.cli.support.Confirmation;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.PlanRunner;
import io.upm.cli.support.WaitOptions;
import io.upm.operations.operation.MoveMark;
import io.upm.operations.operation.Poller;
import io.upm.operations.operation.StandbySwitchover;
import io.upm.operations.operation.StartStopProgress;
import io.upm.operations.operation.Target;
import io.upm.operations.operation.TargetReader;
import io.upm.operations.planner.LifecyclePlanner;
import io.upm.operations.planner.ObjectWrite;
import io.upm.operations.planner.OperationPlan;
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
      var runner = new PlanRunner(client, connection.namespace(client), spec);
      Target target = new TargetReader(client, connection.namespace(client)).find(name);
      if (target.hibernates()) {
        runner.print("%s is hibernated already".formatted(target.setName()));
        return ExitCodes.OK;
      }
      OperationPlan plan = LifecyclePlanner.stop(target);
      runner.present(plan);
      runner.print(
          "stopping %s: %s"
              .formatted(target.displayName(), String.join(", ", replicasFirst(target))));
      for (ObjectWrite patch : plan.writes()) {
        send(runner, target, patch);
        await(
            runner,
            target,
            now -> StartStopProgress.check(now, List.of(patch.name()), /* running= */ false));
      }
      return ExitCodes.OK;
    }
  }

  /** Starts units together, because none of them needs to wait until another is ready. */
  int start(Confirmation confirmation, boolean acceptDataLoss) throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      var runner = new PlanRunner(client, connection.namespace(client), spec);
      Target target = new TargetReader(client, connection.namespace(client)).find(name);
      Map<String, String> lost =
          acceptDataLoss ? StartStopProgress.unitsWithLostData(target) : Map.of();
      OperationPlan plan = LifecyclePlanner.start(target, lost);
      runner.present(plan);
      target
          .set()
          .filter(set -> !StandbySwitchover.isStandby(set))
          .flatMap(MoveMark::of)
          .ifPresent(_ -> confirmation.require(target.setName()));
      List<String> units =
          acceptDataLoss ? List.copyOf(lost.keySet()) : replicasFirst(target).reversed();
      runner.print(
          "starting %s: %s"
              .formatted(
                  acceptDataLoss ? "without the lost data" : target.displayName(),
                  String.join(", ", units)));
      plan.writes().forEach(patch -> send(runner, target, patch));
      await(runner, target, now -> StartStopProgress.check(now, units, /* running= */ true));
      return ExitCodes.OK;
    }
  }

  private static List<String> replicasFirst(Target target) {
    return target.replicasFirst().stream().map(unit -> unit.getMetadata().getName()).toList();
  }

  private static void send(PlanRunner runner, Target target, ObjectWrite patch) {
    try {
      runner.send(patch);
    } catch (KubernetesClientException e) {
      // A scale-in may have deleted the unit since the read. The others still need their patches.
      boolean oneOfSeveral = target.whole() && patch.kind().equals("Unit");
      if (!oneOfSeveral || e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
    }
  }

  /** Has the runtime shut the set down and delete its Pods. */
  int hibernate() throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      var runner = new PlanRunner(client, connection.namespace(client), spec);
      Target target = new TargetReader(client, connection.namespace(client)).find(name);
      runner.run(LifecyclePlanner.hibernate(target));
      runner.print("hibernating " + target.displayName());
      if (!waiting.waits()) {
        return ExitCodes.OK;
      }
      await(runner, target, StartStopProgress::checkHibernation);
      runner.print(
          "%1$s is hibernated. To start it, run: upm start %1$s -n %2$s"
              .formatted(target.name(), target.namespace()));
      return ExitCodes.OK;
    }
  }

  private void await(
      PlanRunner runner, Target target, Function<Target, Poller.Result<Target>> check)
      throws InterruptedException {
    if (waiting.waits()) {
      var reader = new TargetReader(runner.cluster().client(), target.namespace());
      runner.await(
          waiting.timeout(),
          "upm status " + target.setName(),
          () -> check.apply(reader.refresh(target)));
    }
  }
}
