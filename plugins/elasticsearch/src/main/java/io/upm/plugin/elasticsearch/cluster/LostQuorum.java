package io.upm.plugin.elasticsearch.cluster;

import io.upm.plugin.elasticsearch.client.Sha256;
import io.upm.plugin.elasticsearch.config.VolumeState;
import io.upm.plugin.elasticsearch.engine.RecoverNode;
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
 * Recovers a cluster that has lost the volumes of half or more of its voters. Pure.
 *
 * <p>The survivor with the latest cluster state starts a new cluster, and all other nodes with data
 * are detached from the old one. That needs the user's consent, which names the lost cluster's
 * empty volumes and so never covers a later loss.
 */
record LostQuorum(ElasticsearchSituation situation) {
  /** Each voter as UNIT/VOLUME. The voters of other sets have no volume. */
  private static final NamesFact VOTERS = new NamesFact("voters");

  private static final String SURVIVOR = "survivor";

  boolean wasVoter(String unit) {
    return VOTERS.in(situation.memory()).stream().anyMatch(voter -> voter.startsWith(unit + "/"));
  }

  boolean hasVotersElsewhere() {
    return VOTERS.in(situation.memory()).stream().anyMatch(voter -> voter.endsWith("/"));
  }

  /** Nodes without a master don't show the voting configuration, so it is remembered beforehand. */
  Optional<Decision> rememberVoters(ClusterState clusterState) {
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

  /** Continues an accepted recovery, of this set or of the one that it joins. */
  Optional<Decision> recover() {
    Memory memory = situation.memory();
    Optional<String> current = memory.fact(ElasticsearchSituation.CLUSTER);
    if (current.isPresent()
        && current.equals(situation.detailOfMasterSet(ElasticsearchSituation.RECOVERED_FROM))) {
      return Optional.of(
          new Decision.Remember(
              abandon(current.get()), "The cluster was recovered with a new UUID."));
    }
    return memory
        .fact(ElasticsearchSituation.RECOVERED_FROM)
        .flatMap(lost -> {
          boolean formed =
              current.isPresent()
                  || situation
                      .detailOfMasterSet(ElasticsearchSituation.CLUSTER)
                      .filter(uuid -> !uuid.equals(lost))
                      .isPresent();
          return situation.units().stream()
              .filter(unit ->
                  situation
                      .volume(unit)
                      .filter(volume -> volume.cluster().equals(lost))
                      .isPresent())
              .filter(unit -> formed || memory.fact(SURVIVOR).equals(Optional.of(unit)))
              .findFirst()
              .map(unit ->
                  new Decision.Call(
                      unit,
                      RecoverNode.NAME,
                      Map.of(
                          "cluster",
                          lost,
                          "command",
                          formed ? RecoverNode.DETACH : RecoverNode.BOOTSTRAP),
                      "recover-"
                          + Sha256.shortHex(lost + situation.volume(unit).orElseThrow().id()),
                      formed
                          ? "it joins the recovered cluster"
                          : "it starts the recovered cluster"));
        });
  }

  /** Empty unless the quorum is known to be lost, and every unit has reported what it has. */
  Optional<Decision> propose() {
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
    String name =
        "quorum-"
            + Sha256.shortHex(
                lost.stream()
                    .map(unit -> situation.volume(unit).orElseThrow().id())
                    .toList()
                    .toString());
    if (situation.spec().acceptDataLoss().map(String::strip).equals(Optional.of(name))) {
      return new Decision.Remember(
          abandon(situation.clusterOf(survivor).orElseThrow()).with(SURVIVOR, survivor),
          "spec.acceptDataLoss recovers the cluster from %s.".formatted(survivor));
    }
    return Decision.WaitFor.forUser(
        "a majority of the voters has its data again. Currently the volumes of %s are empty"
            .formatted(String.join(" and ", lost)),
        ("Restore those volumes if you can. Otherwise %s can start a new cluster. That loses the shards that were only on those volumes,"
                + " and may lose recent changes. To accept that: %s")
            .formatted(
                survivor, situation.spec().patchCommand("acceptDataLoss", '"' + name + '"')));
  }

  private Memory abandon(String cluster) {
    return situation
        .memory()
        .without(ElasticsearchSituation.CLUSTER, VOTERS.key(), SURVIVOR)
        .with(ElasticsearchSituation.RECOVERED_FROM, cluster);
  }
}
