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

/** A spec, an observation and the memory together. Pure. */
record ElasticsearchSituation(
    ElasticsearchClusterSpec spec, ElasticsearchObservation observed, Memory memory) {
  /** Once this fact is remembered, no cluster is bootstrapped again. */
  static final String CLUSTER = "clusterUuid";

  /** The UUID of the cluster that was given up after it had lost its quorum. */
  static final String RECOVERED_FROM = "recoveredFrom";

  static final String JOINS = "joins";

  /** The units whose Pods may be removed. */
  static final NamesFact RELEASED = new NamesFact("released");

  List<String> units() {
    return ElasticsearchClusterSpec.names(spec.all());
  }

  List<String> staying() {
    return ElasticsearchClusterSpec.names(spec.members());
  }

  Optional<Health> agent(String unit) {
    return Optional.ofNullable(observed.agents().get(unit));
  }

  Map<String, String> facts(String unit) {
    return agent(unit).map(Health::facts).orElse(Map.of());
  }

  Optional<VolumeState> volume(String unit) {
    return VolumeState.from(facts(unit));
  }

  /** False if the agent hasn't reported the volume, because an unknown volume may hold data. */
  boolean hasEmptyVolume(String unit) {
    return volume(unit).filter(VolumeState::isEmpty).isPresent();
  }

  Optional<LocalClusterState> stateWithMaster(String unit) {
    return Optional.ofNullable(observed.states().get(unit))
        .flatMap(Reading::value)
        .filter(LocalClusterState::hasMaster);
  }

  Optional<String> clusterOf(String unit) {
    return stateWithMaster(unit)
        .map(LocalClusterState::clusterUuid)
        .or(() -> volume(unit).map(VolumeState::cluster))
        .filter(uuid -> !uuid.isEmpty());
  }

  boolean belongsToRecordedCluster(String unit) {
    return clusterOf(unit).isPresent() && clusterOf(unit).equals(memory.fact(CLUSTER));
  }

  boolean isForeign(String unit) {
    return memory.fact(CLUSTER).isPresent()
        && clusterOf(unit).isPresent()
        && !belongsToRecordedCluster(unit);
  }

  boolean isReady(String unit) {
    return agent(unit).filter(Health::ready).isPresent() && belongsToRecordedCluster(unit);
  }

  /** Empty if no master could be read, or if the state isn't that of the recorded cluster. */
  Optional<ClusterState> clusterState() {
    return observed
        .clusterState()
        .value()
        .filter(clusterState -> memory.fact(CLUSTER).equals(Optional.of(clusterState.uuid())));
  }

  Optional<String> detailOfMasterSet(String name) {
    return Optional.ofNullable(observed.joined().get(name)).map(Object::toString);
  }

  /** For what ends by itself. It is checked again after a few seconds. */
  Decision waitBriefly(String predicate, String advice) {
    return new Decision.WaitFor(predicate, observed.now().plusSeconds(5), advice);
  }
}
