package io.upm.plugin.elasticsearch.engine;

import io.upm.plugin.elasticsearch.NodeMode;
import io.upm.plugin.elasticsearch.config.FlatFile;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.spi.instance.Instance;
import java.util.Map;
import java.util.Optional;

/**
 * The topology manager's permission to start a node on a volume.
 *
 * @param bootstrap whether the node bootstraps the cluster; this applies only while the volume is
 *     empty
 */
public record StartPermit(String zone, boolean bootstrap) {
  /**
   * The zone of a node without one. Allocation awareness assigns no shards to a node that lacks the
   * attribute.
   */
  public static final String NO_ZONE = "none";

  private static final String FILE = "admission.json";

  /**
   * Reads the permit from the volume. The first unit of a standalone UnitSet has no topology
   * manager, so it always gets a permit, with the stored zone if there is one.
   */
  static Optional<StartPermit> read(Instance instance) {
    Optional<StartPermit> stored = from(FlatFile.read(new NodeFiles(instance).state(FILE)));
    if (NodeMode.of(instance.mode()) == NodeMode.STANDALONE && instance.identity().ordinal() == 0) {
      return Optional.of(new StartPermit(stored.map(StartPermit::zone).orElse(NO_ZONE), true));
    }
    return stored;
  }

  public static Optional<StartPermit> from(Map<String, String> facts) {
    return Optional.ofNullable(facts.get("zone"))
        .map(zone -> new StartPermit(zone, Boolean.parseBoolean(facts.get("bootstrap"))));
  }

  public Map<String, String> facts() {
    return Map.of("zone", zone, "bootstrap", String.valueOf(bootstrap));
  }

  public void write(Instance instance) {
    FlatFile.write(new NodeFiles(instance).state(FILE), facts());
  }
}
