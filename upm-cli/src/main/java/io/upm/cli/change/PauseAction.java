package io.upm.cli.change;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.UnitSet;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.view.ViewException;
import io.upm.view.operation.Patches;
import java.io.PrintWriter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The shared implementation of {@code upm pause} and {@code upm resume}. */
final class PauseAction {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Mixin private final Connection connection = new Connection();

  @Parameters(paramLabel = "NAME", description = "Name of the UnitSet.")
  private String name;

  int setPaused(boolean pause) {
    try (KubernetesClient client = connection.open()) {
      String namespace = connection.namespace(client);
      UnitSet set = client.resources(UnitSet.class).inNamespace(namespace).withName(name).get();
      if (set == null) {
        throw ViewException.notFound("UnitSet", name, namespace);
      }
      if (set.getSpec().pause() != pause) {
        new Patches(client, namespace).setPause(name, pause);
      }
      PrintWriter out = spec.commandLine().getOut();
      out.println(
          pause
              ? "UnitSet %s is paused. Spec changes are not applied until you run: upm resume %s"
                  .formatted(name, name)
              : "UnitSet %s is no longer paused".formatted(name));
      out.flush();
      return ExitCodes.OK;
    }
  }
}
