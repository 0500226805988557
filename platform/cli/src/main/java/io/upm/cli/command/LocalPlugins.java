package io.upm.cli.command;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.host.plugin.PluginFault;
import io.upm.operations.planner.KnownEngine;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.ImageOverrides;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.plan.WorkDirectories;
import io.upm.runtime.publish.EngineSpecs;
import io.upm.spi.PluginException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The option that selects the plugins on this machine, and access to one engine's plugin. */
public final class LocalPlugins {
  private static final int CLUSTER_TIMEOUT_SECONDS = 30;

  @Option(
      names = "--plugins",
      paramLabel = "DIRECTORY",
      defaultValue = "${env:UPM_PLUGIN_DIRECTORY:-" + Planning.PLUGINS + "}",
      description = "Directory with the runtime's plugins, as for upm plan.")
  private Path directory;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  private @Nullable List<KnownEngine> ofCluster;
  private Function<String, Optional<PulledPlugins.Build>> clusterBuilds = _ -> Optional.empty();
  private final Set<PulledPlugins.Build> offered = new HashSet<>();

  /**
   * Falls back to the cluster's plugin for an engine that the directory lacks, with the user's
   * consent, unless the user has chosen the directory.
   *
   * @param pluginVersion empty for the active one
   */
  public void useCluster(KubernetesClient client, String pluginVersion) {
    if (!ClusterEngines.prefersLocalPlugins(command)) {
      clusterBuilds = type -> PulledPlugins.inCluster(client, type, pluginVersion);
    }
  }

  public Path directory() {
    return directory;
  }

  /** Loads an engine's plugin for one question. The result is empty if there is no such plugin. */
  public <T> Optional<T> ask(String type, Function<Engine, T> question) {
    return withPlugins(type, plugins -> plugins.find(type).map(question));
  }

  /** Describes an engine as its plugin on this machine does. */
  public Optional<KnownEngine> describe(String type) {
    return withPlugins(
        type,
        plugins ->
            plugins.loadedVersions().stream()
                .filter(version ->
                    version.active() && version.plugin().descriptor().engine().equals(type))
                .findFirst()
                .map(EngineSpecs::of));
  }

  /**
   * Describes an engine as the cluster's Engine object does, because this machine may have another
   * version of the plugin.
   *
   * @param pluginVersion empty for the active one
   */
  public Optional<KnownEngine> describe(
      KubernetesClient client, String type, String pluginVersion) {
    if (ofCluster == null) {
      ofCluster = ClusterEngines.list(client, command);
    }
    return ClusterEngines.find(ofCluster, type, pluginVersion).or(() -> describe(type));
  }

  /** Describes an engine without a cluster, unless this machine has no plugin for it. */
  public Optional<KnownEngine> describeLocalFirst(Connection connection, String type) {
    return describe(type)
        .or(() -> ClusterEngines.findActive(connection, command, type, CLUSTER_TIMEOUT_SECONDS));
  }

  private <T> Optional<T> withPlugins(
      String type, Function<PluginDirectory, Optional<T>> question) {
    try {
      Path work = Files.createTempDirectory("upm-plugins");
      try {
        // Loading all plugins takes seconds, so those that are named after the engine come first.
        return ask(linkArchivesNamed(type, work), work.resolve("named"), question)
            .or(() -> askPulled(type, PulledPlugins::find, work, question))
            .or(() -> ask(directory, work.resolve("all"), question))
            .or(() -> askPulled(type, this::offerOnce, work, question));
      } finally {
        WorkDirectories.delete(work);
      }
    } catch (IOException e) {
      throw new CliException(
          ExitCodes.FAILURE, "the plugins in %s can't be read: %s".formatted(directory, e));
    } catch (PluginException | PluginFault e) {
      throw new CliException(ExitCodes.FAILURE, String.valueOf(e.getMessage()));
    }
  }

  private static <T> Optional<T> ask(
      Path archives, Path work, Function<PluginDirectory, Optional<T>> question) {
    try (var plugins = new PluginDirectory(archives, work, ImageOverrides.NONE)) {
      return question.apply(plugins);
    }
  }

  private <T> Optional<T> askPulled(
      String type,
      BiFunction<PulledPlugins, PulledPlugins.Build, Optional<Path>> lookup,
      Path work,
      Function<PluginDirectory, Optional<T>> question) {
    return clusterBuilds
        .apply(type)
        .flatMap(build -> lookup.apply(new PulledPlugins(command), build))
        .flatMap(zip -> {
          try {
            Path archives = Files.createTempDirectory(work, "pulled");
            Files.copy(zip, archives.resolve("plugin.zip"));
            return ask(archives, archives.resolve("work"), question);
          } catch (IOException e) {
            throw new CliException(ExitCodes.FAILURE, "%s can't be copied: %s".formatted(zip, e));
          }
        });
  }

  private Optional<Path> offerOnce(PulledPlugins pulled, PulledPlugins.Build build) {
    if (pulled.find(build).isPresent()) {
      throw new CliException(
          ExitCodes.FAILURE,
          "this tool can't load plugin %s %s. Use the tool of the cluster's release, which upm version shows."
              .formatted(build.id(), build.version()));
    }
    return offered.add(build) ? pulled.offer(build) : Optional.empty();
  }

  private Path linkArchivesNamed(String type, Path work) throws IOException {
    Path links = Files.createDirectory(work.resolve("links"));
    if (Files.isDirectory(directory)) {
      try (var files = Files.newDirectoryStream(directory)) {
        for (Path file : files) {
          String name = String.valueOf(file.getFileName());
          if (name.contains(type)) {
            Files.createSymbolicLink(links.resolve(name), file.toAbsolutePath());
          }
        }
      }
    }
    return links;
  }

  /** Returns the error for an engine that has no plugin here. */
  public CliException notFound(String type) {
    Optional<PulledPlugins.Build> build = clusterBuilds.apply(type);
    if (build.isPresent()) {
      return new CliException(
          ExitCodes.NOT_FOUND,
          "the plugin for \"%s\" is not on this machine. To download it, run: %s"
              .formatted(type, build.get().pullCommand()));
    }
    return new CliException(
        ExitCodes.NOT_FOUND,
        ("no plugin for \"%s\" was found in %s. Check the engine's name with upm plugin list, or"
                + " set --plugins to a directory with its zip.")
            .formatted(type, directory));
  }
}
