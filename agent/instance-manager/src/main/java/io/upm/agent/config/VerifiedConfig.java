package io.upm.agent.config;

import io.upm.agent.plugin.ActivePlugin;
import io.upm.agent.state.DurableFile;
import io.upm.host.plugin.PluginFault;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the last configuration with which the engine started and responded. That configuration is
 * known to be compatible with the data, whatever was requested before or since. Not thread-safe.
 */
public final class VerifiedConfig {
  private static final Logger LOG = LoggerFactory.getLogger(VerifiedConfig.class);

  private final Path directory;
  private final Path digestFile;

  /**
   * @param directory where configurations are stored
   * @param digestFile a file on the same volume as the data
   */
  public VerifiedConfig(Path directory, Path digestFile) {
    this.directory = directory;
    this.digestFile = digestFile;
  }

  /** Returns the configuration's digest, or empty if the engine has not run on this data yet. */
  public Optional<String> digest() throws IOException {
    return Files.exists(digestFile)
        ? Optional.of(Files.readString(digestFile).strip())
        : Optional.empty();
  }

  /** Records that the engine responded after it was started with this configuration. */
  public void record(String digest) throws IOException {
    if (digest().filter(digest::equals).isEmpty()) {
      DurableFile.write(digestFile, digest + "\n");
    }
  }

  /** Clears the record, because the data may be replaced. */
  public void clear() throws IOException {
    Files.deleteIfExists(digestFile);
  }

  /**
   * Returns the changes in a staged configuration to parameters that the existing data fixes. The
   * list is also empty if the plugin cannot compare configurations.
   */
  public List<Problem> problems(ActivePlugin plugin, Instance instance, String desired)
      throws IOException {
    Optional<Path> verified = digest().map(directory::resolve).filter(Files::isDirectory);
    if (verified.isEmpty() || verified.get().endsWith(desired)) {
      return List.of();
    }
    try {
      List<ParameterChange> changes =
          plugin
              .lifecycle()
              .call(
                  "compare configurations",
                  lifecycle ->
                      lifecycle
                          .live()
                          .map(live ->
                              live.changes(instance, verified.get(), directory.resolve(desired)))
                          .orElse(List.of()));
      return plugin
          .plugin()
          .call(
              "check configuration",
              engine ->
                  engine
                      .parameters(instance.version())
                      .checkChange(
                          values(changes, ParameterChange::before),
                          values(changes, ParameterChange::after)));
    } catch (PluginException | PluginFault e) {
      LOG.warn("the plugin cannot compare configurations: {}", e.getMessage());
      return List.of();
    }
  }

  /** Omits unset parameters, so that they count as having their default. */
  private static Map<String, String> values(
      List<ParameterChange> changes, Function<ParameterChange, String> value) {
    return changes.stream()
        .filter(change -> !value.apply(change).isEmpty())
        .collect(Collectors.toMap(ParameterChange::name, value, (one, other) -> one, HashMap::new));
  }
}
