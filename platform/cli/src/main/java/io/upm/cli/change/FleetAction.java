package io.upm.cli.change;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.UnitSet;
import io.upm.cli.command.ClusterEngines;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.FleetOutput;
import io.upm.cli.support.RefusalOverride;
import io.upm.cli.support.SetSelector;
import io.upm.cli.support.WaitOptions;
import io.upm.cli.text.FleetText;
import io.upm.operations.fleet.FleetChange;
import io.upm.operations.fleet.FleetMember;
import io.upm.operations.fleet.FleetPlan;
import io.upm.operations.fleet.FleetSelection;
import io.upm.operations.fleet.WaveProgress;
import io.upm.operations.fleet.WaveSizes;
import io.upm.operations.planner.KnownEngine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** Shows the plan for the selected sets, asks, and hands it to {@link FleetWaves}. */
record FleetAction(
    CommandSpec command,
    Connection connection,
    SetSelector selector,
    WaveOptions options,
    WaitOptions waiting,
    RefusalOverride override) {

  /**
   * Returns the exit code.
   *
   * @param verb what happens to a set, such as "Upgrade"
   * @param changeWith creates the change from the cluster's engines
   */
  int run(String verb, Function<Function<UnitSet, Optional<KnownEngine>>, FleetChange> changeWith)
      throws InterruptedException {
    WaveSizes sizes = options.sizes();
    WaveProgress.Limits limits = options.limits(waiting);
    var output = new FleetOutput(command.commandLine());
    try (KubernetesClient client = connection.open()) {
      FleetSelection selection = selector.select(client, connection);
      List<KnownEngine> known = ClusterEngines.list(client, command);
      Function<UnitSet, Optional<KnownEngine>> engines =
          set -> ClusterEngines.find(known, set.getSpec().type(), set.getSpec().pluginVersion());
      var steps = new FleetSteps(client, command, selector, changeWith.apply(engines), engines);
      FleetPlan plan = review(selection, steps, sizes, output);
      if (plan.pending().isEmpty() && plan.requested().isEmpty()) {
        throw new CliException(
            selection.sets().isEmpty() ? ExitCodes.NOT_FOUND : ExitCodes.FAILURE,
            selection.sets().isEmpty()
                ? "there is no UnitSet in any namespace"
                : "nothing was changed, because all selected sets are skipped");
      }
      output.print(FleetText.summary(plan, sizes, limits));
      if (options.isDryRun()) {
        return ExitCodes.OK;
      }
      if (!plan.pending().isEmpty()) {
        override.requireYes(
            command, "%s %s?".formatted(verb, FleetText.sets(plan.pending().size())));
      }
      return new FleetWaves(plan, steps, limits, output).run(sizes);
    }
  }

  /** Tries each change as a dry run, so that a refusal is known before any set is changed. */
  private static FleetPlan review(
      FleetSelection selection, FleetSteps steps, WaveSizes sizes, FleetOutput output) {
    List<FleetSteps.Preview> previews =
        FleetPlan.of(selection, steps.change(), Map.of()).pending().stream()
            .gather(Gatherers.mapConcurrent(SetSelector.PARALLEL_READS, steps::preview))
            .toList();
    var refusals = new HashMap<FleetMember, String>();
    for (FleetSteps.Preview preview : previews) {
      preview.refusal().ifPresent(reason -> refusals.put(FleetMember.of(preview.set()), reason));
    }
    FleetPlan plan = FleetPlan.of(selection, steps.change(), refusals);
    FleetText.plan(plan, sizes).forEach(output::print);
    for (FleetSteps.Preview preview : previews) {
      FleetMember member = FleetMember.of(preview.set());
      if (!plan.skipped().containsKey(member)) {
        Stream.concat(
                preview.warnings().stream(),
                plan.unselectedStandbyWarning(preview.set(), steps.change()).stream())
            .forEach(warning -> output.note("Warning: %s: %s".formatted(member, warning)));
      }
    }
    return plan;
  }
}
