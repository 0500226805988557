package io.upm.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubOptions;
import io.upm.cli.hubclient.HubRequest;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.ChartDeployment;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.runtime.engine.ImageOverrides;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.plan.WorkDirectories;
import io.upm.runtime.preflight.CurrentInstallation;
import io.upm.runtime.preflight.UpgradeObstacle;
import io.upm.runtime.preflight.UpgradePreflight;
import io.upm.view.ReleaseFloor;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code upm preflight}. */
@Command(
    name = "preflight",
    description = {
      "Checks whether UPM in the cluster can be upgraded to this tool's release, and lists each"
          + " obstacle with its remedy. It changes nothing, and reads all namespaces. If the cluster"
          + " has a hub, its linked clusters are checked too, which needs upm hub login."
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
      UpgradePreflight result =
          UpgradePreflight.of(CurrentInstallation.read(client), bundled)
              .and(ChartDeployment.isInstalled(client, "hub") ? findOldLinks() : List.of());
      PrintWriter out = spec.commandLine().getOut();
      out.print(result.text());
      out.flush();
      return result.passed() ? ExitCodes.OK : ExitCodes.FAILURE;
    } finally {
      WorkDirectories.delete(work);
    }
  }

  /** Only the hub's store has the links' versions. An old link costs no database its service. */
  private List<UpgradeObstacle> findOldLinks() {
    try (HubClient client = hub.open()) {
      return oldLinks(client.list(HubRequest.get("/clusters")));
    } catch (CliException e) {
      PrintWriter err = spec.commandLine().getErr();
      err.printf(
          "upm: the hub's linked clusters were not checked, and it will refuse those before %s: %s%n",
          ReleaseFloor.VERSION, e.getMessage());
      err.flush();
      return List.of();
    }
  }

  static List<UpgradeObstacle> oldLinks(List<JsonNode> clusters) {
    return clusters.stream()
        .filter(cluster -> ReleaseFloor.excludes(cluster.path("linkVersion").asText()))
        .map(cluster ->
            new UpgradeObstacle(
                "Cluster " + cluster.path("name").asText(),
                "Its link has version %s, and the new hub needs %s or later."
                    .formatted(cluster.path("linkVersion").asText(), ReleaseFloor.VERSION),
                "Upgrade UPM in that cluster to %s. If it no longer exists, run:\n  upm cluster remove %s"
                    .formatted(ReleaseFloor.VERSION, cluster.path("name").asText())))
        .toList();
  }
}
