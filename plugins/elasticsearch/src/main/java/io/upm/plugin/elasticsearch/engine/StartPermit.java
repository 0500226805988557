package io.upm.plugin.elasticsearch.engine;

import io.upm.plugin.elasticsearch.NodeMode;
import io.upm.plugin.elasticsearch.config.FlatFile;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.spi.instance.Instance;
import java.util.Map;
import java.util.Optional;

/**
 * The topology's permission for a volume to start a node.
 *
 * @param bootstrap whether it starts the cluster, as long as it has not been part of one
 */
public record StartPermit(String zone, boolean bootstrap) {
  /** Zone awareness allocates nothing to a node without the attribute. */
  public static final String NO_ZONE = "none";

  private static final String FILE = "admission.json";

  /** A standalone node has no topology, and a volume that had one keeps its admission. */
  static Optional<StartPermit> read(Instance instance) {
    Optional<StartPermit> given = from(FlatFile.read(new NodeFiles(instance).state(FILE)));
    if (NodeMode.of(instance.mode()) == NodeMode.STANDALONE && instance.identity().ordinal() == 0) {
      return Optional.of(new StartPermit(given.map(StartPermit::zone).orElse(NO_ZONE), true));
    }
    return given;
  }

  public static Optional<StartPermit> from(Map<String, String> facts) {
    return Optional.ofNullable(facts.get("zone"))
        .map(zone -> new StartPermit(zone, Boolean.parseBoolean(facts.get("bootstrap"))));
  }

  public Map<String, String> facts() {
    return Map.of("zone", zone, "bootstrap", String.valueOf(bootstrap));
  }

  void write(Instance instance) {
    FlatFile.write(new NodeFiles(instance).state(FILE), facts());
  }
}
