package io.upm.cli.change;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.DefaultsAdoption;
import io.upm.api.UnitSet;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.Confirmation;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.Printable;
import io.upm.cli.support.WaitOptions;
import io.upm.view.planner.OperationPlan;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm adopt-defaults}. */
@Command(
    name = "adopt-defaults",
    description = {
      "Gives an older UnitSet the defaults of a new one. It shows what changes, asks, and waits until that is in effect. It says so if a parameter needs a restart."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:declined, refused, or not finished within --timeout",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {"  upm adopt-defaults demo", "  upm adopt-defaults demo SlowQueryLog --yes"})
public final class AdoptDefaultsCommand extends BaseCommand {
  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();
  @Mixin private final Confirmation confirmation = new Confirmation();

  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the UnitSet.")
  private String name;

  @Parameters(
      index = "1..*",
      paramLabel = "DEFAULT",
      description = "The defaults to adopt. Default: all that upm status lists.")
  private List<String> selected = List.of();

  @Option(names = "--dry-run", description = "Shows the plan, and changes nothing.")
  private boolean dryRun;

  @Override
  public Integer call() throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      var change = new SetChange(client, connection.namespace(client), spec.commandLine(), waiting);
      UnitSet set = change.read(name);
      Set<String> outdated = DefaultsAdoption.outdated(set);
      if (outdated.isEmpty()) {
        change.print(name + " reports no outdated defaults.");
        return ExitCodes.OK;
      }
      Set<String> names =
          selected.isEmpty() ? outdated : DefaultsAdoption.parse(String.join(",", selected));
      OperationPlan plan = change.planner(set).adoptDefaults(names);
      change.print(name + " lacks these defaults:");
      DefaultsAdoption.condition(set)
          .orElseThrow()
          .getMessage()
          .lines()
          .forEach(line -> change.print("  " + Printable.line(line)));
      change.print("To be adopted: " + String.join(", ", names));
      change.runner().preview(plan);
      if (dryRun) {
        return ExitCodes.OK;
      }
      confirmation.requireYes("Go ahead?");
      plan.writes().forEach(change.runner()::send);
      // An annotation changes no generation, so only the condition shows that it was seen.
      return change.awaitUnlessHeld(
          set.getMetadata().getName(),
          now ->
              now.set().stream()
                  .flatMap(one -> DefaultsAdoption.outdated(one).stream())
                  .noneMatch(names::contains));
    }
  }
}
