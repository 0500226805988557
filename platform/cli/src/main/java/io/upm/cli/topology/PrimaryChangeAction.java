package io.upm.cli.topology;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.FailoverRecord;
import io.upm.api.FailoverRecordSpec;
import io.upm.api.FailoverRecordSpec.Result;
import io.upm.api.UnitSet;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.PlanRunner;
import io.upm.cli.support.RefusalOverride;
import io.upm.cli.support.WaitOptions;
import io.upm.operations.Fields;
import io.upm.operations.operation.Poller;
import io.upm.operations.operation.StandbyObservation;
import io.upm.operations.operation.TopologyFinder;
import io.upm.operations.operation.TopologyFinder.Found;
import io.upm.operations.operation.TopologyProgress;
import io.upm.operations.planner.OperationPlan;
import io.upm.operations.planner.TopologyPlanner;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The shared implementation of {@code upm switchover} and {@code upm promote}. */
final class PrimaryChangeAction {

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();
  @Mixin final RefusalOverride override = new RefusalOverride();

  @Parameters(paramLabel = "NAME", description = "Name of the UnitSet or topology.")
  private String name;

  /** Plans the change. */
  @FunctionalInterface
  interface Operation {
    OperationPlan plan(TopologyPlanner planner, String to, Optional<UnitSet> set);
  }

  /**
   * @param requested the new primary; empty to choose the best replica
   */
  int run(Optional<String> requested, Operation operation) throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      String namespace = connection.namespace(client);
      var finder = new TopologyFinder(client, namespace);
      Found topology = finder.findByName(name);
      if (StandbyObservation.isStandby(topology)) {
        throw new CliException(
            ExitCodes.FAILURE,
            "%1$s is a standby of another set, so none of its units is a primary. Run upm switchover with --to-context on its source. If that is lost, run: upm promote %1$s -n %2$s"
                .formatted(name, namespace));
      }
      TopologyProgress before = finder.progress(topology);
      var planner = new TopologyPlanner(topology.kind(), before);
      var runner = new PlanRunner(client, namespace, spec);
      String to = requested.orElseGet(before::bestSwitchoverTarget);
      if (before.isReadySource(to)) {
        if (before.hasPendingSwitchoverAwayFrom(to)) {
          runner.run(planner.switchover(to, Optional.empty()));
          runner.print("the pending switchover is withdrawn");
        }
        runner.print("%s is already the primary".formatted(to));
        return ExitCodes.OK;
      }

      long epoch = epoch(topology.object());
      runner.run(operation.plan(planner, to, runner.cluster().find(UnitSet.class, name)));
      runner.print("%s: making %s the primary".formatted(topology.displayName(), to));
      if (waiting.waits()) {
        runner.await(
            waiting.timeout(),
            "upm topology " + name,
            () -> checkProgress(finder, finder.refresh(topology), to, epoch));
      }
      return ExitCodes.OK;
    }
  }

  /**
   * Checks progress, and fails if the operation has been abandoned or superseded since it was
   * requested.
   */
  private Poller.Result<TopologyProgress> checkProgress(
      TopologyFinder finder, Found now, String to, long startEpoch) {
    Poller.Result<TopologyProgress> result = finder.progress(now).ofPrimaryChange(to);
    if (result.done()) {
      return result;
    }
    Optional<FailoverRecordSpec> abandoned =
        findAbandoned(
            finder.records(now).stream()
                .map(FailoverRecord::getSpec)
                .filter(record -> record.epoch() > startEpoch)
                .toList(),
            to);
    if (abandoned.isPresent()) {
      throw new CliException(
          ExitCodes.FAILURE,
          "%s did not become the primary: %s. To see what happens next, run: upm status %s -n %s"
              .formatted(
                  to, abandoned.get().message(), name, now.object().getMetadata().getNamespace()));
    }
    result.value().requireNotSuperseded(to, startEpoch);
    return result;
  }

  /**
   * An abandoned operation doesn't count if the target has become the primary all the same, and a
   * later one starts from it.
   */
  static Optional<FailoverRecordSpec> findAbandoned(List<FailoverRecordSpec> records, String to) {
    return records.stream()
        .filter(record -> record.result() == Result.ABANDONED)
        .filter(record ->
            records.stream()
                .noneMatch(later -> later.epoch() >= record.epoch() && to.equals(later.from())))
        .findFirst();
  }

  private static long epoch(GenericKubernetesResource topology) {
    Long epoch = Fields.number(Fields.at(topology, "status", "epoch"));
    return epoch == null ? 0 : epoch;
  }

  StandbyChange betweenSets() {
    return new StandbyChange(spec.commandLine(), connection, waiting, name);
  }
}
