package io.upm.cli.command;

import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.host.plugin.PluginFault;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.ImageOverrides;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.plan.WorkDirectories;
import io.upm.spi.PluginException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** The option that selects the plugins on this machine, and access to one engine's plugin. */
public final class LocalPlugins {
  @Option(
      names = "--plugins",
      paramLabel = "DIRECTORY",
      defaultValue = "${env:UPM_PLUGIN_DIRECTORY:-" + Planning.PLUGINS + "}",
      description = "Directory with the runtime's plugins, as for upm plan.")
  @SuppressWarnings("NullAway.Init") // it has a default
  private Path directory;

  /** Loads an engine's plugin for one question. The result is empty if there is no such plugin. */
  public <T> Optional<T> ask(String type, Function<Engine, T> question) {
    try {
      Path work = Files.createTempDirectory("upm-plugins");
      try {
        // Loading all plugins takes seconds, so those that are named after the engine come first.
        return ask(linkArchivesNamed(type, work), work.resolve("named"), type, question)
            .or(() -> ask(directory, work.resolve("all"), type, question));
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
      Path archives, Path work, String type, Function<Engine, T> question) {
    try (var plugins = new PluginDirectory(archives, work, ImageOverrides.NONE)) {
      return plugins.find(type).map(question);
    }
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
    return new CliException(
        ExitCodes.NOT_FOUND,
        ("no plugin for \"%s\" was found in %s. Check the engine's name with upm plugin list, or"
                + " set --plugins to a directory with its zip.")
            .formatted(type, directory));
  }
}
