package io.upm.cli.text;

import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.host.plugin.PluginArchive;
import io.upm.host.plugin.PluginArchiveException;
import java.nio.file.Path;
import java.util.List;

/** What a plugin's zip is, as commands say it. */
public final class ArchiveText {
  private ArchiveText() {}

  /**
   * Reads a zip as a runtime would before it loads it.
   *
   * @throws CliException with what is wrong with it
   */
  public static PluginArchive read(Path file) {
    try {
      return PluginArchive.read(file);
    } catch (PluginArchiveException e) {
      throw new CliException(ExitCodes.TROUBLE, String.valueOf(e.getMessage()));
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
