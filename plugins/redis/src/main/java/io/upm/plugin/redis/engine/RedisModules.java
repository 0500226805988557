package io.upm.plugin.redis.engine;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.config.ConfWord;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Loads the modules in an image, such as JSON and search in the official image since 8.0. The
 * image's entry point loads them, but UPM starts the server without that entry point.
 */
final class RedisModules {
  /** The official image's module directory. */
  private static final Path FOLDER = Path.of("/usr/local/lib/redis/modules");

  private final Path folder;

  RedisModules() {
    this(FOLDER);
  }

  RedisModules(Path folder) {
    this.folder = folder;
  }

  /**
   * The lines for the start file. Modules are opt-in, because a server without them can't read what
   * they wrote, and a replica even skips such writes silently. So a server that had modules doesn't
   * start without them until the user confirms that none was used.
   */
  List<String> lines(Instance instance) throws IOException {
    Path marker = RedisDataLayout.of(instance).modulesMarker();
    if (!RedisEngine.loadsModules(instance)) {
      if (instance.settings().getOrDefault(RedisEngine.MODULES, "").isEmpty()
          && Files.exists(marker)) {
        throw PluginException.user(
            ("spec.env.%s: the data was written with modules loaded: set it to \"%s\""
                    + " again, or to \"%s\" if no module was used")
                .formatted(
                    RedisEngine.MODULES, RedisEngine.MODULES_OF_IMAGE, RedisEngine.NO_MODULES));
      }
      Files.deleteIfExists(marker);
      return List.of();
    }
    List<String> lines = Files.isDirectory(folder) ? loadModuleLines() : List.of();
    if (lines.isEmpty()) {
      throw PluginException.user(
          ("spec.env.%s: the image has no modules in %s: use the official image of 8.0"
                  + " or later, or remove the variable")
              .formatted(RedisEngine.MODULES, folder));
    }
    Files.write(marker, new byte[0]);
    return lines;
  }

  /** The lines that load the modules, without recording that the data depends on them. */
  List<String> linesForCheck(Instance instance) {
    return RedisEngine.loadsModules(instance) && Files.isDirectory(folder)
        ? FileWork.get("the image's modules can't be listed", this::loadModuleLines)
        : List.of();
  }

  /** Skips empty and non-executable files, as the entry point does. */
  private List<String> loadModuleLines() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.toString().endsWith(".so") && file.toFile().length() > 0)
          .filter(Files::isExecutable)
          .sorted()
          .map(file -> "loadmodule " + ConfWord.of(file.toString()))
          .toList();
    }
  }
}
