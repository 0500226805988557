package io.upm.plugin.elasticsearch.cluster;

import io.upm.plugin.elasticsearch.action.AdmitNode;
import io.upm.plugin.elasticsearch.client.Sha256;
import io.upm.plugin.elasticsearch.config.VolumeState;
import io.upm.plugin.elasticsearch.engine.NodeProbe;
import io.upm.plugin.elasticsearch.engine.StartPermit;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Records which cluster the units belong to, bootstraps a new cluster, and admits nodes with empty
 * volumes. It does no I/O.
 *
 * <p>Only one volume ever gets {@code cluster.initial_master_nodes}, and only if every unit has
 * reported an empty volume and no cluster UUID is recorded. The other units are admitted without
 * that setting, so they can join a cluster but never form a second one.
 */
record ClusterBootstrap(ElasticsearchSituation situation) {
  private static final String BOOTSTRAP_VOLUME = "founder";

  Optional<Decision> next() {
    return recordJoinedUnitSet()
        .or(this::adoptNewClusterUuid)
        .or(this::recordClusterUuid)
        .or(this::admitNode);
  }

  /**
   * Records the UnitSet that {@code ES_CLUSTER} names. It is read from the agents' facts, because
   * only the agents know the UnitSet's environment.
   */
  private Optional<Decision> recordJoinedUnitSet() {
    Memory memory = situation.memory();
    List<String> names =
        situation.units().stream()
            .flatMap(unit -> Stream.ofNullable(situation.facts(unit).get(NodeProbe.CLUSTER_NAME)))
            .distinct()
            .toList();
    if (names.size() != 1
        || names
            .getFirst()
            .equals(memory.fact(ElasticsearchSituation.JOINS).orElse(situation.spec().unitSet()))) {
      return Optional.empty();
    }
    String name = names.getFirst();
    return Optional.of(
        new Decision.Remember(
            name.equals(situation.spec().unitSet())
                ? memory.without(ElasticsearchSituation.JOINS)
                : memory.with(ElasticsearchSituation.JOINS, name),
            "The units belong to the cluster of UnitSet %s.".formatted(name)));
  }

  /**
   * Adopts the UUID of the joined cluster once all volumes belong to that cluster. Nothing of the
   * previous cluster is left in this UnitSet then.
   */
  private Optional<Decision> adoptNewClusterUuid() {
    Optional<String> joinedUuid = situation.joinedSetDetail(ElasticsearchSituation.CLUSTER_UUID);
    return joinedUuid
        .filter(_ ->
            situation.units().stream()
                .allMatch(unit ->
                    situation.hasForeignData(unit)
                        && situation.clusterUuidOf(unit).equals(joinedUuid)))
        .map(uuid ->
            new Decision.Remember(
                situation.memory().with(ElasticsearchSituation.CLUSTER_UUID, uuid),
                "All volumes belong to cluster %s now.".formatted(uuid)));
  }

  private Optional<Decision> recordClusterUuid() {
    Memory memory = situation.memory();
    if (memory.fact(ElasticsearchSituation.CLUSTER_UUID).isPresent()) {
      return Optional.empty();
    }
    Optional<String> abandonedUuid = memory.fact(ElasticsearchSituation.RECOVERED_FROM);
    List<String> uuids =
        situation.units().stream()
            .map(situation::clusterUuidOf)
            .filter(uuid -> !uuid.equals(abandonedUuid))
            .flatMap(Optional::stream)
            .distinct()
            .toList();
    if (uuids.size() > 1) {
      return Optional.of(
          Decision.WaitFor.forUser(
              "the volumes belong to one cluster, but they have the UUIDs "
                  + String.join(" and ", uuids),
              "Give each unit its own volume back"));
    }
    if (uuids.size() == 1) {
      return Optional.of(
          new Decision.Remember(
              memory
                  .with(ElasticsearchSituation.CLUSTER_UUID, uuids.getFirst())
                  .without(BOOTSTRAP_VOLUME),
              "The cluster's UUID is %s.".formatted(uuids.getFirst())));
    }
    return abandonedUuid.isPresent() || memory.fact(ElasticsearchSituation.JOINS).isPresent()
        ? Optional.empty()
        : chooseBootstrapNode();
  }

  private Optional<Decision> chooseBootstrapNode() {
    if (situation.stayingUnits().stream().anyMatch(this::isBootstrapNode)) {
      return Optional.empty();
    }
    Optional<String> mayHaveData =
        situation.units().stream().filter(unit -> !situation.hasEmptyVolume(unit)).findFirst();
    if (mayHaveData.isPresent()) {
      return mayHaveData.map(unit ->
          Decision.WaitFor.forUser(
              "%s reports whether its volume has data".formatted(unit),
              "Check that its Pod starts"));
    }
    String first = situation.stayingUnits().getFirst();
    return Optional.of(
        new Decision.Remember(
            situation.memory().with(BOOTSTRAP_VOLUME, situation.volume(first).orElseThrow().id()),
            "All volumes are empty, so %s bootstraps the cluster.".formatted(first)));
  }

  private boolean isBootstrapNode(String unit) {
    return situation
        .volume(unit)
        .map(VolumeState::id)
        .filter(id -> situation.memory().fact(BOOTSTRAP_VOLUME).equals(Optional.of(id)))
        .isPresent();
  }

  private Optional<Decision> admitNode() {
    if (hasLostAllVolumes()) {
      return Optional.of(
          Decision.WaitFor.forUser(
              "a master-eligible unit has its data again: all volumes are empty, and no second cluster is bootstrapped",
              "Restore the volumes, or restore a backup into a new UnitSet. To start an empty cluster instead, which the volumes of other UnitSets can't join: kubectl delete elasticsearchcluster "
                  + situation.spec().unitSet()));
    }
    return situation.spec().members().stream()
        .flatMap(member -> admitNode(member).stream())
        .findFirst();
  }

  private boolean hasLostAllVolumes() {
    Memory memory = situation.memory();
    return memory.fact(BOOTSTRAP_VOLUME).isEmpty()
        && memory.fact(ElasticsearchSituation.JOINS).isEmpty()
        && !new ElasticsearchQuorumRecovery(situation).hasVotersInOtherSets()
        && situation.units().stream()
            .allMatch(
                unit -> situation.hasEmptyVolume(unit) && situation.clusterUuidOf(unit).isEmpty());
  }

  private Optional<Decision> admitNode(ElasticsearchMember member) {
    Optional<VolumeState> volume = situation.volume(member.name());
    Optional<StartPermit> currentPermit = StartPermit.from(situation.facts(member.name()));
    boolean bootstraps = isBootstrapNode(member.name());
    if (volume.isEmpty()
        || member.zone().isEmpty()
        || currentPermit
            .filter(permit ->
                permit.zone().equals(member.zone().get()) && (permit.bootstrap() || !bootstraps))
            .isPresent()) {
      return Optional.empty();
    }
    var parameters = new TreeMap<>(new StartPermit(member.zone().get(), bootstraps).facts());
    parameters.put("volume", volume.get().id());
    return Optional.of(
        new Decision.Call(
            member.name(),
            bootstraps && currentPermit.isPresent() ? AdmitNode.WITH_RESTART : AdmitNode.NAME,
            parameters,
            "admit-" + Sha256.shortHex(parameters + " after " + currentPermit),
            bootstraps ? "it bootstraps the cluster" : "it joins the cluster"));
  }
}
