package io.upm.cli.text;

import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.host.archive.PluginArchive;
import io.upm.host.archive.PluginArchiveException;
import java.nio.file.Path;
import java.util.List;

/** Reads a plugin's zip and formats its summary for the plugin commands. */
public final class ArchiveText {
  private ArchiveText() {}

  /**
   * Reads and checks a zip as the runtime does before loading it.
   *
   * @throws CliException if the zip is invalid
   */
  public static PluginArchive read(Path file) {
    try {
      return PluginArchive.read(file);
    } catch (PluginArchiveException e) {
      throw new CliException(ExitCodes.FAILURE, String.valueOf(e.getMessage()));
    }
  }

  public static List<String> lines(PluginArchive archive) {
    return List.of(
        "plugin    " + archive.key().id(),
        "version   " + archive.key().version(),
        "digest    sha256:" + archive.key().digest(),
        "SPI       " + archive.requires(),
        "TCK       " + archive.tck().sentence());
  }
}
