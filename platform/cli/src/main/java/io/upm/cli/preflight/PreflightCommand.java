package io.upm.cli.preflight;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.backup.StoreOptions;
import io.upm.cli.command.LocalPlugins;
import io.upm.cli.hubclient.HubOptions;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.runtime.engine.ImageOverrides;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.plan.WorkDirectories;
import io.upm.runtime.preflight.CurrentInstallation;
import io.upm.runtime.preflight.UpgradePreflight;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code upm preflight}. */
@Command(
    name = "preflight",
    description = {
      "Checks whether UPM in the cluster can be upgraded to this tool's release, and lists each"
          + " obstacle with its remedy. It changes nothing, and reads all namespaces and the buckets of standbys. To check"
          + " the clusters that are linked to a hub, first run upm hub login."
    },
    exitCodeList = {
      "0:UPM can be upgraded",
      "1:there is an obstacle",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = "  upm preflight")
public final class PreflightCommand extends BaseCommand {
  @Mixin private final Connection connection = new Connection();
  @Mixin private final HubOptions hub = new HubOptions();
  @Mixin private final LocalPlugins plugins = new LocalPlugins();

  @Option(names = "--endpoint", paramLabel = "URL", description = StoreOptions.ENDPOINT_DESCRIPTION)
  private @Nullable String endpoint;

  @Override
  public Integer call() throws IOException {
    Path work = Files.createTempDirectory("upm-preflight");
    try (KubernetesClient client = connection.open();
        var bundled = new PluginDirectory(plugins.directory(), work, ImageOverrides.NONE)) {
      if (bundled.engines().isEmpty()) {
        throw new CliException(
            ExitCodes.USAGE,
            "%s has no plugins. Set --plugins to the folder with those of the new release."
                .formatted(plugins.directory()));
      }
      CurrentInstallation installation = CurrentInstallation.read(client);
      var privileged = new PrivilegedPreflight(client, hub, endpoint, spec.commandLine().getErr());
      UpgradePreflight result =
          UpgradePreflight.of(installation, bundled)
              .and(privileged.findObstacles(installation.sets()));
      PrintWriter out = spec.commandLine().getOut();
      out.print(result.text());
      out.flush();
      return result.passed() ? ExitCodes.OK : ExitCodes.FAILURE;
    } finally {
      WorkDirectories.delete(work);
    }
  }
}
