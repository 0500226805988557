package io.upm.plugin.elasticsearch.config;

import io.upm.spi.instance.Instance;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * What the agent has recorded about a data volume. The topology manager reads it from the agent's
 * facts.
 *
 * @param id a random id, so that a decision about one volume never applies to its replacement
 * @param clusterUuid the UUID of the cluster that the node has joined; empty before that
 * @param version the server version that last ran with this volume
 * @param stateVersion the last cluster state version that the agent saw, by which a quorum recovery
 *     chooses among the surviving nodes
 */
public record VolumeState(String id, String clusterUuid, String version, long stateVersion) {
  private static final String FILE = "volume.json";

  public static Optional<VolumeState> read(Instance instance) {
    return from(FlatFile.read(new NodeFiles(instance).state(FILE)));
  }

  public static Optional<VolumeState> from(Map<String, String> facts) {
    return Optional.ofNullable(facts.get("volume"))
        .map(id ->
            new VolumeState(
                id,
                facts.getOrDefault("clusterUuid", ""),
                facts.getOrDefault("dataVersion", ""),
                Long.parseLong(facts.getOrDefault("stateVersion", "0"))));
  }

  public static void createIfMissing(Instance instance) {
    if (read(instance).isEmpty()) {
      new VolumeState(UUID.randomUUID().toString(), "", "", 0).write(instance);
    }
  }

  /** Returns whether the volume has never been part of a cluster. */
  public boolean isEmpty() {
    return version.isEmpty();
  }

  public Map<String, String> facts() {
    return Map.of(
        "volume",
        id,
        "clusterUuid",
        clusterUuid,
        "dataVersion",
        version,
        "stateVersion",
        String.valueOf(stateVersion));
  }

  public VolumeState withStateVersion(long value) {
    return new VolumeState(id, clusterUuid, version, value);
  }

  public void write(Instance instance) {
    FlatFile.write(new NodeFiles(instance).state(FILE), facts());
  }
}
