package io.upm.operations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.upm.api.UnitSet;
import io.upm.operations.operation.Patches;
import io.upm.spi.topology.NodeReport;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Variants of the healthy snapshot, whose units serve while an upgrade is prepared or halted. */
public final class HaltedSets {
  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  private HaltedSets() {}

  /** Returns the healthy snapshot with these merge patches of its UnitSet. */
  public static Snapshot with(String... patches) {
    Snapshot healthy = Snapshots.healthy();
    ObjectNode set = YAML.convertValue(healthy.set().orElseThrow(), ObjectNode.class);
    for (String patch : patches) {
      Patches.mergeInto(set, YAML.unmarshal("---\n" + patch, JsonNode.class));
    }
    return new Snapshot(
        Optional.of(YAML.convertValue(set, UnitSet.class)),
        healthy.units(),
        List.of(),
        healthy.topologies(),
        healthy.services(),
        healthy.slices(),
        healthy.warnings(),
        healthy.related());
  }

  public static String halted(String reason) {
    return """
    status:
      conditions:
      - {type: Ready, status: "True", reason: AllReady, message: ""}
      - {type: Progressing, status: "False", reason: Halted, message: the rollout has stopped}
      - {type: Degraded, status: "True", reason: %s, message: the cause}
    """
        .formatted(reason);
  }

  public static String annotated(String key, String value) {
    return "metadata: {annotations: {%s: '%s'}}".formatted(key, value);
  }

  /** Marks orders-1 as the only synchronous replica. */
  @SuppressWarnings("unchecked")
  public static Snapshot withOneSynchronousReplica(Snapshot snapshot) {
    ((Map<String, Object>)
            Objects.requireNonNull(
                Fields.at(snapshot.topologies().getFirst(), "status", "topology", "orders-1")))
        .put(NodeReport.BLOCKS_COMMITS, true);
    return snapshot;
  }
}
