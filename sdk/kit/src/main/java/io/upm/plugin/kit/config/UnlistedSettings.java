package io.upm.plugin.kit.config;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.spi.config.Impact;
import io.upm.spi.instance.Instance;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/**
 * Records what a running engine has revealed about settings that its catalog doesn't list: which of
 * them need a restart, and which values they had before UPM set them. The record is a file, so it
 * survives a restart of the agent. Call {@link #forget} before each start of the engine.
 */
public final class UnlistedSettings {
  private static final String FILE = "unlisted-settings";
  private static final String FAILURE = "The record of unlisted settings can't be used";
  private static final String NEEDS_RESTART = "restart:";
  private static final String DEFAULT = "default:";

  private final Path file;
  private final Properties entries = new Properties();

  private UnlistedSettings(Path file) {
    this.file = file;
  }

  public static UnlistedSettings of(Instance instance) {
    var settings = new UnlistedSettings(instance.layout().run().resolve(FILE));
    if (Files.exists(settings.file)) {
      FileWork.run(
          FAILURE, () -> settings.entries.load(new StringReader(Files.readString(settings.file))));
    }
    return settings;
  }

  public static void forget(Instance instance) {
    FileWork.run(FAILURE, () -> Files.deleteIfExists(instance.layout().run().resolve(FILE)));
  }

  /** Records that the engine reads a setting only when it starts. */
  public void recordNeedsRestart(String name) {
    record(NEEDS_RESTART + name, "");
  }

  public boolean needsRestart(String name) {
    return entries.containsKey(NEEDS_RESTART + name);
  }

  /** Records the value of a setting that isn't configured yet. The first record counts. */
  public void recordDefault(String name, String value) {
    record(DEFAULT + name, value);
  }

  public Optional<String> defaultValue(String name) {
    return Optional.ofNullable(entries.getProperty(DEFAULT + name));
  }

  /**
   * Returns the impact of a change in an engine that has no command to restore a default. An empty
   * value needs a restart, because a {@code ParameterChange} can't distinguish it from a removal.
   *
   * @param after the new value; empty if the setting is removed
   */
  public Impact impact(String name, Optional<String> after) {
    boolean hasValue =
        after.map(value -> !value.isEmpty()).orElseGet(() -> defaultValue(name).isPresent());
    return hasValue && !needsRestart(name) ? Impact.DYNAMIC : Impact.RESTART;
  }

  private void record(String key, String value) {
    if (entries.putIfAbsent(key, value) == null) {
      FileWork.run(
          FAILURE,
          () -> {
            var text = new StringWriter();
            entries.store(text, null);
            Directories.write(file, text.toString());
          });
    }
  }
}
