package io.upm.cli.plugin;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Plugin;
import io.upm.cli.support.Connection;
import io.upm.cli.support.WaitOptions;
import java.io.PrintWriter;
import java.util.function.BiFunction;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * The shared implementation of the commands that set a plugin's version and wait until it is
 * active.
 */
final class PluginSubcommand {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();

  @Parameters(index = "0", paramLabel = "PLUGIN", description = "The plugin's id.")
  private String id;

  String id() {
    return id;
  }

  PrintWriter out() {
    return spec.commandLine().getOut();
  }

  /**
   * Applies a change and waits for it.
   *
   * @param change creates or updates the Plugin, and returns the result
   * @return the exit code
   */
  int applyAndWait(BiFunction<KubernetesClient, ClusterInstallation, Plugin> change)
      throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      var installation = new ClusterInstallation(client, id);
      Plugin desired = change.apply(client, installation);
      return installation.await(desired, waiting, spec.commandLine().getErr());
    }
  }
}
