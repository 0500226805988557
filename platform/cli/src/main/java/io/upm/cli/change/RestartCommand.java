package io.upm.cli.change;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.PlanRunner;
import io.upm.cli.support.RefusalOverride;
import io.upm.cli.support.WaitOptions;
import io.upm.operations.operation.Restart;
import io.upm.operations.operation.Target;
import io.upm.operations.operation.TargetReader;
import io.upm.operations.planner.LifecyclePlanner;
import io.upm.operations.planner.OperationPlan;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm restart}. */
@Command(
    name = "restart",
    description = {
      "Does a rolling restart of a UnitSet according to its updateStrategy, with"
          + " the primary last, or restarts one unit. Pods are replaced, and volumes"
          + " are kept."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:not finished within --timeout, or not started because it would be unsafe",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {"  upm restart demo", "  upm restart unit/demo-1 --timeout 2m"})
public final class RestartCommand extends BaseCommand {

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();
  @Mixin final RefusalOverride override = new RefusalOverride();

  @Parameters(paramLabel = "NAME", description = "Name of the UnitSet or Unit.")
  private String name;

  @Option(
      names = "--force",
      description =
          "Restarts a unit even if others of its set are unavailable, or its cluster needs it.")
  private boolean force;

  @Override
  public Integer call() throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      String namespace = connection.namespace(client);
      var reader = new TargetReader(client, namespace);
      Target target = reader.find(name);
      Restart restart = Restart.of(target, force);
      var runner = new PlanRunner(client, namespace, spec);
      OperationPlan plan = LifecyclePlanner.restart(target, restart, Instant.now());
      runner.present(plan);
      runner.print(
          "restarting %s: %s"
              .formatted(target.displayName(), String.join(", then ", restart.units())));
      plan.writes().forEach(runner::send);
      if (waiting.waits()) {
        runner.await(
            waiting.timeout(),
            "upm status " + target.setName(),
            () -> restart.checkProgress(reader.refresh(target)));
      }
      return ExitCodes.OK;
    }
  }
}
