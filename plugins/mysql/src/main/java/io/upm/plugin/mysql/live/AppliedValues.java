package io.upm.plugin.mysql.live;

import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Properties;

/**
 * Records the values that the running server took when UPM set them, so that a rounded value isn't
 * reported as drift. The file is in the run directory, because it is useless for the next
 * container's server.
 */
final class AppliedValues {
  private static final String NAME = "given-variables";
  private static final String CONFIGURED = ".configured";
  private static final String RUNNING = ".running";

  private final Path file;
  private final Properties values = new Properties();

  private AppliedValues(Path file) {
    this.file = file;
  }

  static AppliedValues of(Instance instance) {
    var applied = new AppliedValues(instance.layout().run().resolve(NAME));
    if (Files.exists(applied.file)) {
      try (Reader reader = Files.newBufferedReader(applied.file)) {
        applied.values.load(reader);
      } catch (IOException e) {
        throw new UncheckedIOException(
            "the applied variables can't be read from " + applied.file, e);
      }
    }
    return applied;
  }

  /**
   * @param configured the values that UPM set, by name
   * @param running the values that the server had afterwards
   */
  void add(Map<String, String> configured, Map<String, String> running) {
    running.forEach((name, value) -> {
      values.setProperty(name + CONFIGURED, configured.getOrDefault(name, ""));
      values.setProperty(name + RUNNING, value);
    });
    Path temporary = file.resolveSibling(NAME + ".new");
    try {
      try (Writer writer = Files.newBufferedWriter(temporary)) {
        values.store(writer, null);
      }
      Files.move(
          temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException("the applied variables can't be written to " + file, e);
    }
  }

  /** Whether the running value resulted from setting the configured one. */
  boolean isRoundedFrom(String name, String configured, String running) {
    return configured.equals(values.getProperty(name + CONFIGURED))
        && running.equals(values.getProperty(name + RUNNING));
  }
}
