package io.upm.runtime.unit;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.Backup;
import io.upm.api.GrpcCall;
import io.upm.api.Unit;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.snapshot.SnapshotState;
import io.upm.runtime.unit.pod.PodIds;
import io.upm.spi.instance.Health;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All inputs of a decision about a Unit.
 *
 * @param unit the Unit
 * @param engine its engine; empty if no plugin provides it
 * @param sources the content of the ConfigMaps that it refers to
 * @param children the objects that were created for it
 * @param placement where it runs and what its volumes allow
 * @param agent its agent's state; empty if the agent isn't attached
 * @param agentImage the image that agents are installed from
 * @param backup the Backup that it restores from; only read while the data volume is empty and no
 *     restore has started
 * @param snapshot the snapshot that it restores from; only read while it has no data PVC
 * @param copies the health of the running units that hold the same data; only read while the data
 *     volume is empty
 * @param now the time of the observation
 */
public record UnitView(
    Unit unit,
    Optional<Engine> engine,
    Sources sources,
    Children children,
    UnitPlacement placement,
    Optional<AgentView> agent,
    AgentImage agentImage,
    Optional<Backup> backup,
    Optional<SnapshotState> snapshot,
    List<Health> copies,
    Instant now) {

  /** Returns the agent's last report, if the agent is connected. */
  Optional<AgentView.Report> currentReport() {
    return agent
        .filter(_ -> AgentState.of(this) == AgentState.REPORTING)
        .flatMap(AgentView::report);
  }

  /** Whether the Unit was never reconciled, so that it should have no children other than PVCs. */
  boolean isNew() {
    return unit.getStatus() == null && children.configMap().isEmpty();
  }

  /**
   * The content of the ConfigMaps that a Unit refers to, and its cluster's id.
   *
   * @param parameters the values from its template ConfigMap, overridden by its value ConfigMap
   * @param ports the port numbers from the shared configuration
   * @param missing the names of the ConfigMaps that don't exist
   */
  public record Sources(
      Map<String, JsonNode> parameters,
      Map<String, Integer> ports,
      List<String> missing,
      Optional<String> clusterId) {
    public static final Sources NONE = new Sources(Map.of(), Map.of(), List.of());

    /** Creates the sources in a cluster whose id is unknown. */
    public Sources(
        Map<String, JsonNode> parameters, Map<String, Integer> ports, List<String> missing) {
      this(parameters, ports, missing, Optional.empty());
    }
  }

  /**
   * Where a Unit runs, and what its volumes allow.
   *
   * @param node its Pod's node; empty if there is none
   * @param nodeLocalClaims the PVCs whose volume no other node can use; only read when the node is
   *     lost
   * @param notExpandableClaims why a PVC that should grow can't be expanded, by PVC name
   * @param unboundClaims the PVCs that bind without a Pod and aren't bound yet; only read while
   *     there is no Pod
   * @param missingStorageClasses the missing StorageClass that a PVC waits for, by PVC name; an
   *     empty string means the default class
   * @param ids the ids that the namespace assigns to Pods; only read while the Unit has none yet
   */
  public record UnitPlacement(
      Optional<NodeState> node,
      List<String> nodeLocalClaims,
      Map<String, String> notExpandableClaims,
      List<String> unboundClaims,
      Map<String, String> missingStorageClasses,
      Optional<PodIds> ids) {
    public static final UnitPlacement NONE =
        new UnitPlacement(Optional.empty(), List.of(), Map.of(), List.of());

    /** Creates a placement in which all requested StorageClasses exist. */
    public UnitPlacement(
        Optional<NodeState> node,
        List<String> nodeLocalClaims,
        Map<String, String> notExpandableClaims,
        List<String> unboundClaims) {
      this(node, nodeLocalClaims, notExpandableClaims, unboundClaims, Map.of(), Optional.empty());
    }
  }

  /**
   * The objects that were created for a Unit.
   *
   * @param configMap the ConfigMap with the instance document
   * @param claims the PVCs by name, including those that the Unit doesn't own
   * @param restores the calls that restore its data volume
   */
  public record Children(
      Optional<Pod> pod,
      Optional<ConfigMap> configMap,
      Map<String, PersistentVolumeClaim> claims,
      List<GrpcCall> restores) {
    public static final Children NONE = new Children(Optional.empty(), Optional.empty(), Map.of());

    /** Creates the children of a Unit without a restore. */
    public Children(
        Optional<Pod> pod,
        Optional<ConfigMap> configMap,
        Map<String, PersistentVolumeClaim> claims) {
      this(pod, configMap, claims, List.of());
    }
  }
}
