package io.upm.cli.backup;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.UnitSet;
import io.upm.cli.command.LocalPlugins;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.PlanRunner;
import io.upm.cli.support.Printable;
import io.upm.operations.operation.ActionCall;
import io.upm.operations.operation.GrowingPause;
import io.upm.operations.planner.KnownEngine;
import io.upm.operations.planner.OperationPlan;
import io.upm.operations.planner.RestorePoint;
import java.time.Duration;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code upm restore-point}. */
@Command(
    name = "restore-point",
    description = {
      "Gives the present moment in a set's log a name, for example before a migration. upm recover lists it, and"
          + " upm recover and upm restore can return to it for as long as it is in the recovery window."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:it was refused or failed, so don't rely on the restore point",
      ExitCodes.HELP_USAGE,
      "3:the set was not found",
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {
      "  upm restore-point demo before-v42",
      "  upm recover demo --restore-point before-v42"
    })
public final class RestorePointCommand extends BaseCommand {
  private static final Duration TIMEOUT = Duration.ofSeconds(70);

  @Mixin private final Connection connection = new Connection();
  @Mixin private final LocalPlugins plugins = new LocalPlugins();

  @Parameters(index = "0", paramLabel = "SET", description = "Name of the UnitSet.")
  private String setName;

  @Parameters(index = "1", paramLabel = "NAME", description = "Name of the restore point.")
  private String name;

  @Override
  public Integer call() throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      var runner = new PlanRunner(client, connection.namespace(client), spec);
      UnitSet set = runner.cluster().require(UnitSet.class, setName.strip());
      OperationPlan plan =
          RestorePoint.plan(
              runner.cluster(),
              set,
              plugins
                  .describe(client, set.getSpec().type(), /* pluginVersion= */ "")
                  .map(KnownEngine::spec),
              name.strip());
      GrpcCall created = runner.create(plan, GrpcCall.class);
      GrpcCallStatus status =
          runner
              .await(
                  new GrowingPause(),
                  TIMEOUT,
                  "upm recover " + setName,
                  () ->
                      ActionCall.checkProgress(
                          Objects.requireNonNullElse(client.resource(created).get(), created)))
              .getStatus();
      if (status.phase() != GrpcCallStatus.Phase.SUCCEEDED) {
        throw new CliException(
            ExitCodes.FAILURE,
            Printable.line("The restore point was not created: " + status.message()));
      }
      runner.print(
          "%s To return to it, run: upm recover %s -n %s --restore-point %s"
              .formatted(
                  status.message(), setName.strip(), runner.cluster().namespace(), name.strip()));
      return ExitCodes.OK;
    }
  }
}
