package io.upm.cli.change;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Confirmation;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.WaitOptions;
import io.upm.operations.planner.OperationPlan;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm scale}. */
@Command(
    name = "scale",
    description = {
      "Changes the number of units. New units copy the data and join. Those with the highest numbers are removed first, a primary after a switchover. It asks for confirmation if that deletes volumes."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:the spec was refused, or the change was not finished within --timeout",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {"  upm scale demo --units 3", "  upm scale demo-proxy --units 4"})
public final class ScaleCommand extends BaseCommand {

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();
  @Mixin private final Confirmation confirmation = new Confirmation();

  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the UnitSet.")
  private String name;

  @Option(
      names = {"--units", "--replicas"},
      paramLabel = "NUMBER",
      required = true,
      description = "Number of units, including the primary.")
  private int units;

  @Override
  public Integer call() throws InterruptedException {
    if (units < 1) {
      throw new CliException(
          ExitCodes.USAGE,
          "--units: must be at least 1, but is %d. To release the Pods and keep the data, run: upm stop %s --hibernate"
              .formatted(units, name));
    }
    try (KubernetesClient client = connection.open()) {
      var change = new SetChange(client, connection.namespace(client), spec.commandLine(), waiting);
      UnitSet set = change.read(name);
      UnitSetSpec current = set.effectiveSpec();
      String setName = set.getMetadata().getName();
      OperationPlan plan = change.planner(set).edit(edit -> edit.units(units));
      change.runner().present(plan);
      plan.dataLoss().ifPresent(confirmation::require);
      return change.apply(
          name,
          edit -> edit.units(units),
          "scaling %s from %d to %d units".formatted(setName, current.units(), units));
    }
  }
}
