package io.upm.cli.plugin;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Plugin;
import io.upm.cli.command.Planning;
import io.upm.cli.status.StatusCommand;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.text.PlanText;
import io.upm.cli.text.Style;
import io.upm.host.archive.PluginArchive;
import io.upm.host.archive.PluginArchiveException;
import io.upm.operations.plan.PlanView;
import io.upm.operations.plan.PlanView.Fate;
import io.upm.runtime.engine.ImageOverrides;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.engine.PluginInstallation;
import io.upm.runtime.plan.PlanReader;
import io.upm.runtime.plan.PluginPlanner;
import io.upm.runtime.plan.WorkDirectories;
import io.upm.runtime.plugin.PluginBuilds;
import io.upm.runtime.plugin.PluginSettings;
import io.upm.runtime.plugin.source.PluginTrust;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm plugin plan}. */
@Command(
    name = "plan",
    description = {
      "Previews the effect of another plugin version on each UnitSet that uses"
          + " the plugin: changed parameters, defaults and configuration lines, and"
          + " Pods that would be replaced."
    },
    exitCodeOnInvalidInput = ExitCodes.FAILURE,
    exitCodeList = {
      "0:nothing would change",
      "1:invalid usage, or the version would be rejected, or would reject a UnitSet",
      "2:something would change",
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {
      "  upm plugin plan my-engine 1.1.0",
      "  upm plugin plan my-engine 1.1.0 --plain-http",
      "  upm plugin plan my-engine my-engine-1.1.0.zip"
    })
public final class PluginPlanCommand extends BaseCommand {

  @Mixin private final Connection connection = new Connection();
  @Mixin private final RegistryTrust trust = new RegistryTrust();

  @Parameters(index = "0", paramLabel = "PLUGIN", description = "The plugin's id.")
  private String id;

  @Parameters(
      index = "1",
      paramLabel = "VERSION",
      description = "A version to download from the plugin's source, or a zip file.")
  private String version;

  @Option(
      names = "--present",
      paramLabel = "FILE",
      description = "Zip of the current version, if neither its source nor --plugins has it.")
  private @Nullable Path currentZip;

  @Option(
      names = "--plugins",
      paramLabel = "DIRECTORY",
      defaultValue = "${env:UPM_PLUGIN_DIRECTORY:-" + Planning.PLUGINS + "}",
      description =
          "Directory with the runtime's bundled plugins. Default: the variable"
              + " UPM_PLUGIN_DIRECTORY, or else "
              + Planning.PLUGINS
              + ".")
  private Path plugins;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "text (default), json or yaml.")
  private Planning.Format output = Planning.Format.TEXT;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path work = Files.createTempDirectory("upm-plugin-plan");
    try (KubernetesClient client = connection.open()) {
      PlanView view = plan(client, work);
      print(view);
      return view.hasProblems()
          ? ExitCodes.FAILURE
          : view.hasChanges() ? ExitCodes.CHANGES : ExitCodes.OK;
    } catch (PluginArchiveException e) {
      throw new CliException(ExitCodes.FAILURE, String.valueOf(e.getMessage()));
    } finally {
      WorkDirectories.delete(work);
    }
  }

  private PlanView plan(KubernetesClient client, Path work)
      throws IOException, InterruptedException {
    Optional<Plugin> object =
        Optional.ofNullable(client.resources(Plugin.class).withName(id).get());
    var builds =
        new PluginBuilds(
            client,
            new PluginSettings(
                connection.namespace(client),
                work.resolve("cache"),
                work.resolve("trial"),
                object.map(one -> trust.of(one.getSpec().source())).orElse(PluginTrust.DEFAULT)));
    PluginArchive next = nextArchive(builds, object);
    Map<String, String> images = object.map(one -> one.getSpec().images()).orElse(Map.of());
    ImageOverrides overrides = PlanReader.overrides(client);
    try (var active = new PluginDirectory(plugins, work.resolve("before"), overrides)) {
      activeArchive(builds, object)
          .ifPresent(archive ->
              active.install(archive.key().id(), PluginInstallation.of(archive, images)));
      return new PluginPlanner(client, active).plan(next, images, work.resolve("after"));
    } catch (PluginPlanner.UnusableBuildException e) {
      throw new CliException(ExitCodes.FAILURE, String.valueOf(e.getMessage()));
    }
  }

  private PluginArchive nextArchive(PluginBuilds builds, Optional<Plugin> object)
      throws InterruptedException {
    if (Files.exists(Path.of(version))) {
      PluginArchive archive = PluginArchive.read(Path.of(version));
      if (!archive.key().id().equals(id)) {
        throw new CliException(
            ExitCodes.FAILURE,
            "%s contains plugin %s, not %s".formatted(version, archive.key().id(), id));
      }
      return archive;
    }
    Plugin plugin =
        object.orElseThrow(() ->
            new CliException(
                ExitCodes.NOT_FOUND,
                ("%s is not a file, and there is no Plugin object %s with a source to"
                        + " download that version from")
                    .formatted(version, id)));
    try {
      return builds.version(plugin, version);
    } catch (IOException e) {
      throw new CliException(
          ExitCodes.FAILURE,
          ("version %s of plugin %s can't be downloaded to this machine: %s. Specify"
                  + " its zip file instead.")
              .formatted(version, id, e.getMessage()));
    }
  }

  private Optional<PluginArchive> activeArchive(PluginBuilds builds, Optional<Plugin> object)
      throws InterruptedException {
    if (currentZip != null) {
      return Optional.of(PluginArchive.read(currentZip));
    }
    if (object.isEmpty()) {
      return Optional.empty();
    }
    try {
      return builds.active(object.get());
    } catch (IOException e) {
      throw new CliException(
          ExitCodes.FAILURE,
          ("the active version of plugin %s can't be downloaded to this machine: %s."
                  + " Specify its zip file with --present.")
              .formatted(id, e.getMessage()));
    }
  }

  private void print(PlanView view) {
    PrintWriter out = spec.commandLine().getOut();
    switch (output) {
      case TEXT -> {
        out.print(PlanText.render(view, Style.detect()));
        out.println(summary(view));
      }
      case JSON -> out.print(StatusCommand.json(view));
      case YAML -> out.print(Serialization.asYaml(view));
    }
    out.flush();
  }

  private static String summary(PlanView view) {
    long pods = view.objects().stream().mapToLong(one -> one.units().size()).sum();
    long replaced =
        view.objects().stream()
            .flatMap(one -> one.units().stream())
            .filter(unit -> unit.fate() != Fate.KEPT && unit.fate() != Fate.RESIZED)
            .count();
    return "%d UnitSets; %d of %d Pods would be replaced"
        .formatted(view.objects().size(), replaced, pods);
  }
}
