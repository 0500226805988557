package io.upm.plugin.elasticsearch.cluster;

import io.upm.plugin.elasticsearch.client.LocalClusterState;
import io.upm.plugin.elasticsearch.config.VolumeState;
import io.upm.plugin.kit.topology.NamesFact;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Combines the spec, the observation and the memory, and answers the questions that the decisions
 * ask about them. It does no I/O.
 */
record ElasticsearchSituation(
    ElasticsearchClusterSpec spec, ElasticsearchObservation observed, Memory memory) {
  /**
   * The fact with the UUID of the units' cluster. While it is recorded, no cluster is bootstrapped.
   */
  static final String CLUSTER_UUID = "clusterUuid";

  /** The fact with the UUID of the cluster that was abandoned after it had lost its quorum. */
  static final String RECOVERED_FROM = "recoveredFrom";

  static final String JOINS = "joins";

  /** The fact with the drained units, whose Pods the runtime may remove. */
  static final NamesFact RELEASED = new NamesFact("released");

  List<String> units() {
    return ElasticsearchClusterSpec.names(spec.allMembers());
  }

  List<String> stayingUnits() {
    return ElasticsearchClusterSpec.names(spec.members());
  }

  /** Returns the units that are being drained, and those that have been released. */
  Set<String> drainedUnits() {
    Set<String> names = RELEASED.in(memory);
    names.addAll(spec.drainingUnits());
    return names;
  }

  Optional<Health> agentHealth(String unit) {
    return Optional.ofNullable(observed.agents().get(unit));
  }

  Map<String, String> facts(String unit) {
    return agentHealth(unit).map(Health::facts).orElse(Map.of());
  }

  Optional<VolumeState> volume(String unit) {
    return VolumeState.from(facts(unit));
  }

  /**
   * Returns false if the agent hasn't reported the volume, because an unknown volume may hold data.
   */
  boolean hasEmptyVolume(String unit) {
    return volume(unit).filter(VolumeState::isEmpty).isPresent();
  }

  Optional<LocalClusterState> stateWithMaster(String unit) {
    return Optional.ofNullable(observed.states().get(unit))
        .flatMap(Reading::value)
        .filter(LocalClusterState::hasMaster);
  }

  Optional<String> clusterUuidOf(String unit) {
    return stateWithMaster(unit)
        .map(LocalClusterState::clusterUuid)
        .or(() -> volume(unit).map(VolumeState::clusterUuid))
        .filter(uuid -> !uuid.isEmpty());
  }

  boolean belongsToRecordedCluster(String unit) {
    return clusterUuidOf(unit).isPresent() && clusterUuidOf(unit).equals(memory.fact(CLUSTER_UUID));
  }

  boolean hasForeignData(String unit) {
    return memory.fact(CLUSTER_UUID).isPresent()
        && clusterUuidOf(unit).isPresent()
        && !belongsToRecordedCluster(unit);
  }

  boolean isReady(String unit) {
    return agentHealth(unit).filter(Health::ready).isPresent() && belongsToRecordedCluster(unit);
  }

  /**
   * Returns the cluster state. It is empty if it couldn't be read, or if it isn't that of the
   * recorded cluster.
   */
  Optional<ClusterState> clusterState() {
    return observed
        .clusterState()
        .value()
        .filter(clusterState -> memory.fact(CLUSTER_UUID).equals(Optional.of(clusterState.uuid())));
  }

  Optional<String> joinedSetDetail(String name) {
    return Optional.ofNullable(observed.joined().get(name)).map(Object::toString);
  }

  /**
   * Waits for a condition that needs no action by the user, and checks it again after a few
   * seconds.
   */
  Decision waitBriefly(String predicate, String advice) {
    return new Decision.WaitFor(predicate, observed.now().plusSeconds(5), advice);
  }
}
