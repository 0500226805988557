package io.upm.plugin.elasticsearch.cluster;

import io.upm.plugin.elasticsearch.action.RecoverNode;
import io.upm.plugin.elasticsearch.client.Sha256;
import io.upm.plugin.elasticsearch.config.VolumeState;
import io.upm.plugin.kit.topology.NamesFact;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Recovers a cluster that has lost the volumes of half or more of its voters, the nodes in its
 * voting configuration. It does no I/O.
 *
 * <p>The surviving node with the highest cluster state version starts a new cluster with {@code
 * elasticsearch-node unsafe-bootstrap}. Then all other nodes with data run {@code detach-cluster}
 * and join it. This can lose data, so the user must accept it in {@code spec.acceptDataLoss}. The
 * value is derived from the ids of the empty volumes, so it never covers a later loss.
 */
record ElasticsearchQuorumRecovery(ElasticsearchSituation situation) {
  /**
   * The fact that lists each voter as UNIT/VOLUME. VOLUME is empty for the voters of other
   * UnitSets.
   */
  private static final NamesFact VOTERS = new NamesFact("voters");

  private static final String SURVIVOR = "survivor";

  boolean wasVoter(String unit) {
    return VOTERS.in(situation.memory()).stream().anyMatch(voter -> voter.startsWith(unit + "/"));
  }

  boolean hadVoterIn(String unitSet) {
    return VOTERS.in(situation.memory()).stream()
        .anyMatch(voter -> voter.replaceFirst("-\\d+/.*", "").equals(unitSet));
  }

  boolean hasVotersInOtherSets() {
    return VOTERS.in(situation.memory()).stream().anyMatch(voter -> voter.endsWith("/"));
  }

  /**
   * Records the voting configuration while the cluster has a master, because it can't be read
   * without one. Nothing is recorded while a voter is absent or its volume is unknown.
   */
  Optional<Decision> recordVoters(ClusterState clusterState) {
    var voters = new TreeSet<String>();
    for (String voter : clusterState.voting().voters()) {
      Optional<String> volume =
          situation.volume(voter).filter(state -> !state.isEmpty()).map(VolumeState::id);
      if (!clusterState.nodes().contains(voter)
          || (volume.isEmpty() && situation.units().contains(voter))) {
        return Optional.empty();
      }
      voters.add(voter + "/" + volume.orElse(""));
    }
    return voters.equals(VOTERS.in(situation.memory()))
        ? Optional.empty()
        : Optional.of(
            new Decision.Remember(
                VOTERS.into(situation.memory(), voters),
                "The voters are %s."
                    .formatted(String.join(", ", new TreeSet<>(clusterState.voting().voters())))));
  }

  /**
   * Continues a recovery that the user has accepted, for this UnitSet or for the one that it joins.
   */
  Optional<Decision> continueRecovery() {
    Memory memory = situation.memory();
    Optional<String> recordedUuid = memory.fact(ElasticsearchSituation.CLUSTER_UUID);
    if (recordedUuid.isPresent()
        && recordedUuid.equals(situation.joinedSetDetail(ElasticsearchSituation.RECOVERED_FROM))) {
      return Optional.of(
          new Decision.Remember(
              abandonCluster(recordedUuid.get()), "The cluster was recovered with a new UUID."));
    }
    return memory
        .fact(ElasticsearchSituation.RECOVERED_FROM)
        .flatMap(lost -> {
          boolean newClusterFormed =
              recordedUuid.isPresent()
                  || situation
                      .joinedSetDetail(ElasticsearchSituation.CLUSTER_UUID)
                      .filter(uuid -> !uuid.equals(lost))
                      .isPresent();
          return situation.units().stream()
              .filter(unit ->
                  situation
                      .volume(unit)
                      .filter(volume -> volume.clusterUuid().equals(lost))
                      .isPresent())
              .filter(unit -> newClusterFormed || memory.fact(SURVIVOR).equals(Optional.of(unit)))
              .findFirst()
              .map(unit ->
                  new Decision.Call(
                      unit,
                      RecoverNode.NAME,
                      Map.of(
                          "cluster",
                          lost,
                          "command",
                          newClusterFormed ? RecoverNode.DETACH : RecoverNode.BOOTSTRAP),
                      "recover-"
                          + Sha256.shortHex(lost + situation.volume(unit).orElseThrow().id()),
                      newClusterFormed
                          ? "it joins the recovered cluster"
                          : "it starts the recovered cluster"));
        });
  }

  /**
   * Proposes a recovery, or starts it if the user has accepted it. Returns empty unless the quorum
   * is known to be lost and every unit has reported its volume.
   */
  Optional<Decision> proposeRecovery() {
    Set<String> voters = VOTERS.in(situation.memory());
    List<String> lost =
        situation.units().stream()
            .filter(unit -> situation.hasEmptyVolume(unit) && wasVoter(unit))
            .toList();
    if (lost.isEmpty()
        || lost.size() * 2 < voters.size()
        || situation.units().stream()
            .anyMatch(unit ->
                situation.volume(unit).isEmpty() || situation.stateWithMaster(unit).isPresent())) {
      return Optional.empty();
    }
    return situation.units().stream()
        .filter(situation::belongsToRecordedCluster)
        .max(Comparator.comparingLong(unit -> situation.volume(unit).orElseThrow().stateVersion()))
        .map(survivor -> askForConsent(survivor, lost));
  }

  private Decision askForConsent(String survivor, List<String> lost) {
    String recoveryName =
        "quorum-"
            + Sha256.shortHex(
                lost.stream()
                    .map(unit -> situation.volume(unit).orElseThrow().id())
                    .toList()
                    .toString());
    if (situation.spec().acceptDataLoss().map(String::strip).equals(Optional.of(recoveryName))) {
      return new Decision.Remember(
          abandonCluster(situation.clusterUuidOf(survivor).orElseThrow()).with(SURVIVOR, survivor),
          "spec.acceptDataLoss recovers the cluster from %s.".formatted(survivor));
    }
    return Decision.WaitFor.forUser(
        "a majority of the voters has its data again. Currently the volumes of %s are empty"
            .formatted(String.join(" and ", lost)),
        ("Restore those volumes if you can. Otherwise %s can start a new cluster. That loses the shards that were only on those volumes,"
                + " and may lose recent changes. To accept that: %s")
            .formatted(
                survivor,
                situation.spec().patchCommand("acceptDataLoss", '"' + recoveryName + '"')));
  }

  private Memory abandonCluster(String cluster) {
    return situation
        .memory()
        .without(ElasticsearchSituation.CLUSTER_UUID, VOTERS.key(), SURVIVOR)
        .with(ElasticsearchSituation.RECOVERED_FROM, cluster);
  }
}
