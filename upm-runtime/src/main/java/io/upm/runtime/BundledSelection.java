package io.upm.runtime;

import io.upm.host.archive.PluginArchive;
import io.upm.host.archive.PluginArchiveException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Limits the plugins of the runtime's image to those that a lock file names. */
final class BundledSelection {
  private static final Logger LOG = LoggerFactory.getLogger(BundledSelection.class);
  private static final String VARIABLE = "UPM_BUNDLED_PLUGINS";

  private BundledSelection() {}

  /**
   * Returns a directory with links to the selected zips, or the image's if there is no selection.
   */
  static Path directory(Path bundled, Map<String, String> environment) {
    String selection = environment.getOrDefault(VARIABLE, "");
    if (selection.isEmpty()) {
      return bundled;
    }
    List<String> ids = List.of(selection.split(",", -1));
    var missing = new TreeSet<>(ids);
    try (var zips = Files.newDirectoryStream(bundled, "*.zip")) {
      Path links = Files.createTempDirectory("upm-bundled");
      for (Path zip : zips) {
        Optional<String> id = idOf(zip).filter(ids::contains);
        if (id.isPresent()) {
          Files.createSymbolicLink(links.resolve(bundled.relativize(zip)), zip.toAbsolutePath());
          missing.remove(id.get());
        }
      }
      missing.forEach(id ->
          LOG.error(
              "The lock file names the bundled plugin {}, which this image lacks. Run upm assemble of this release again.",
              id));
      return links;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot select the plugins in " + bundled, e);
    }
  }

  private static Optional<String> idOf(Path zip) {
    try {
      return Optional.of(PluginArchive.read(zip).key().id());
    } catch (PluginArchiveException e) {
      LOG.warn("{} is ignored: {}", zip, e.getMessage());
      return Optional.empty();
    }
  }
}
