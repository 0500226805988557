package io.upm.cli.plugin;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Plugin;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.text.PluginText;
import io.upm.runtime.engine.ServedEngines;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code upm plugin list}. */
@Command(
    name = "list",
    description = "Lists the versions of installed plugins, with the active version first.",
    exitCodeList = {ExitCodes.HELP_OK, ExitCodes.HELP_USAGE, ExitCodes.HELP_NO_CLUSTER},
    footer = "  upm plugin list")
public final class PluginListCommand extends BaseCommand {

  @Mixin private final Connection connection = new Connection();

  @Override
  public Integer call() {
    try (KubernetesClient client = connection.open()) {
      List<Plugin> plugins = client.resources(Plugin.class).list().getItems();
      PrintWriter out = spec.commandLine().getOut();
      if (plugins.isEmpty()) {
        spec.commandLine().getErr().println(noPluginsMessage(ServedEngines.of(client)));
        spec.commandLine().getErr().flush();
      } else {
        PluginText.lines(plugins).forEach(out::println);
      }
      out.flush();
      return ExitCodes.OK;
    }
  }

  /** Returns the message for a cluster without Plugin objects. */
  static String noPluginsMessage(Optional<SortedMap<String, String>> engines) {
    if (engines.isEmpty()) {
      return "No plugin is installed. The runtime uses the plugins that are bundled in"
          + " its image.";
    }
    if (engines.get().isEmpty()) {
      return "No plugin is installed or bundled with the runtime, so no engine is"
          + " available. To install one, run: upm plugin install ID VERSION --source"
          + " SOURCE";
    }
    return engines.get().entrySet().stream()
        .map(one -> "%s (plugin %s)".formatted(one.getKey(), one.getValue()))
        .collect(
            Collectors.joining(
                ", ", "No plugin is installed. These engines are bundled with the runtime: ", ""));
  }
}
