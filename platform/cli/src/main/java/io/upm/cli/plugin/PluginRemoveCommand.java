package io.upm.cli.plugin;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Plugin;
import io.upm.api.UnitSet;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.operations.plugin.PluginUsage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm plugin remove}. */
@Command(
    name = "remove",
    description = {
      "Removes an installed plugin. Unless the runtime has a bundled plugin for"
          + " the engine, its UnitSets are orphaned: their databases keep running, and"
          + " can be stopped and deleted. UPM manages them again when the plugin is"
          + " reinstalled."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:UnitSets use the plugin, and --orphan is not set",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = "  upm plugin remove my-engine --orphan")
public final class PluginRemoveCommand extends BaseCommand {

  @Mixin private final Connection connection = new Connection();

  @Parameters(paramLabel = "PLUGIN", description = "The plugin's id.")
  private String id;

  @Option(names = "--orphan", description = "Removes the plugin even if UnitSets use it.")
  private boolean orphan;

  @Override
  public Integer call() {
    try (KubernetesClient client = connection.open()) {
      var installation = new ClusterInstallation(client, id);
      Plugin plugin = installation.find();
      long usingSets =
          orphan
              ? 0
              : PluginUsage.count(
                  plugin, client.resources(UnitSet.class).inAnyNamespace().list().getItems());
      if (usingSets > 0) {
        throw new CliException(
            ExitCodes.FAILURE,
            ("plugin %s is used by %d UnitSets, which would be unmanaged unless the"
                        + " runtime has a")
                    .formatted(id, usingSets)
                + " bundled plugin for them. To remove it anyway, add --orphan.");
      }
      installation.remove();
      spec.commandLine().getOut().printf("plugin %s was removed%n", id);
      if (orphan) {
        spec.commandLine()
            .getErr()
            .println(
                "Unless the runtime bundles this plugin, its UnitSets now have no failover and no backups. A lost Pod of a primary with replicas, or of a replica, is not recreated until you reinstall it.");
        spec.commandLine().getErr().flush();
      }
      spec.commandLine().getOut().flush();
      return ExitCodes.OK;
    }
  }
}
