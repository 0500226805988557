package io.upm.cli.change;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.UnitSet;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.PlanRunner;
import io.upm.cli.support.RefusalOverride;
import io.upm.operations.planner.LifecyclePlanner;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The shared implementation of {@code upm pause} and {@code upm resume}. */
final class PauseAction {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Mixin private final Connection connection = new Connection();
  @Mixin final RefusalOverride override = new RefusalOverride();

  @Parameters(paramLabel = "NAME", description = "Name of the UnitSet.")
  private String name;

  int setPaused(boolean pause) {
    try (KubernetesClient client = connection.open()) {
      var runner = new PlanRunner(client, connection.namespace(client), spec);
      runner.run(LifecyclePlanner.setPaused(runner.cluster().require(UnitSet.class, name), pause));
      runner.print(
          pause
              ? "UnitSet %s is paused. Spec changes are not applied until you run: upm resume %s"
                  .formatted(name, name)
              : "UnitSet %s is no longer paused".formatted(name));

      return ExitCodes.OK;
    }
  }
}
