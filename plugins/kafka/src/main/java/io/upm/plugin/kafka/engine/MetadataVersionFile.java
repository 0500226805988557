package io.upm.plugin.kafka.engine;

import io.upm.plugin.kafka.config.PropertiesFile;
import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Records on a node's volume the release that introduced the cluster's finalized {@code
 * metadata.version}. No older release can read the metadata log.
 */
public record MetadataVersionFile(Instance instance) {
  /** The MBean with the feature level of the metadata that a node has loaded. */
  static final String BEAN = "kafka.server/MetadataLoader/CurrentMetadataVersion/Value";

  /** The first feature level of each release, from Kafka's {@code MetadataVersion}. */
  private static final Map<Integer, String> RELEASES =
      Map.of(0, "3.9", 22, "4.0", 26, "4.1", 28, "4.2", 30, "4.3", 31, "4.4");

  private static final int LAST_KNOWN_LEVEL = 33;
  private static final String KEY = "release";

  /** Returns the minor release of a version, such as 4.1 for 4.1.2. */
  public static EngineVersion releaseOf(EngineVersion version) {
    return new EngineVersion(List.of(version.at(0), version.at(1)), "");
  }

  /**
   * Returns the oldest release that supports a level which a node has loaded. That is never after
   * the node's own version, although its image may be newer than it claims.
   */
  static EngineVersion releaseOf(int level, EngineVersion node) {
    EngineVersion known = EngineVersion.parse(new TreeMap<>(RELEASES).floorEntry(level).getValue());
    return level > LAST_KNOWN_LEVEL || known.compareTo(node) > 0 ? releaseOf(node) : known;
  }

  Optional<EngineVersion> read() {
    return EngineVersion.tryParse(PropertiesFile.read(file()).getOrDefault(KEY, ""));
  }

  /** Takes the value of {@link #BEAN} of a ready node. Before that, it is only a default. */
  void record(String level) {
    if (level.matches("\\d{1,4}")) {
      EngineVersion release = releaseOf(Integer.parseInt(level), instance.version());
      try {
        if (!read().equals(Optional.of(release))) {
          PropertiesFile.write(file(), Map.of(KEY, release.toString()));
        }
      } catch (PluginException e) {
        // The agent reports a full volume, and the next probe tries again.
      }
    }
  }

  /** Returns why the instance's version can't start on this volume. */
  Optional<String> startBlocker() {
    return read()
        .filter(release -> release.compareTo(instance.version()) > 0)
        .map(release ->
            "metadata.version has been raised to %1$s, which %2$s can't read: set spec.version to %1$s or later"
                .formatted(release, instance.version()));
  }

  private Path file() {
    return new NodeVolumes(instance).home().resolve("metadata-version");
  }
}
