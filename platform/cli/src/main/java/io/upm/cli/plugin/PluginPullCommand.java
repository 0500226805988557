package io.upm.cli.plugin;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.command.PulledPlugins;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Confirmation;
import io.upm.cli.support.Connection;
import io.upm.cli.support.DockerConfig;
import io.upm.cli.support.ExitCodes;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code upm plugin pull}. */
@Command(
    name = "pull",
    description =
        "Downloads the cluster's plugin by its digest, for upm connect and upm selftest. It asks first, because they run its code on this machine. Prints the zip's path.",
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:declined, or the source is unreachable or has another zip",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {
      "  upm plugin pull my-engine",
      "  upm plugin pull my-engine 1.1.0 --plain-http --yes"
    })
public final class PluginPullCommand extends BaseCommand {
  @Mixin private final Connection connection = new Connection();
  @Mixin private final RegistryTrust trust = new RegistryTrust();
  @Mixin private final DockerConfig dockerConfig = new DockerConfig();
  @Mixin private final Confirmation confirmation = new Confirmation();

  @Parameters(index = "0", paramLabel = "PLUGIN", description = "The plugin's id.")
  private String id;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "VERSION",
      description = "A version that the cluster has. Default: the active one.")
  private String version = "";

  @Override
  public Integer call() {
    PulledPlugins.Build build =
        findBuild(id.strip().toLowerCase(Locale.ROOT), version.strip().replaceFirst("^v", ""));
    var pulled = new PulledPlugins(spec);
    Path zip =
        pulled
            .find(build)
            .orElseGet(() -> {
              pulled.describe(build);
              confirmation.requireYes(PulledPlugins.QUESTION);
              return pulled.pull(build, trust.of(build.source()), dockerConfig);
            });
    PrintWriter out = spec.commandLine().getOut();
    out.println(zip);
    out.flush();
    return ExitCodes.OK;
  }

  private PulledPlugins.Build findBuild(String name, String requested) {
    try (KubernetesClient client = connection.open()) {
      return PulledPlugins.Build.of(new ClusterInstallation(client, name).find(), requested)
          .orElseThrow(() ->
              new CliException(
                  ExitCodes.NOT_FOUND,
                  "plugin %s has no %s in this cluster. To see its versions, run: upm plugin list"
                      .formatted(
                          name, requested.isEmpty() ? "active version" : "version " + requested)));
    }
  }
}
