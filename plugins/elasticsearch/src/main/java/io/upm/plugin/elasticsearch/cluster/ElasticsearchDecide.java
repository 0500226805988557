package io.upm.plugin.elasticsearch.cluster;

import io.upm.spi.topology.Decision;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Chooses the next step for the nodes of one UnitSet. It does no I/O. There is no failover logic
 * here, because the cluster elects its master and promotes replica shards by itself.
 *
 * <p>The first of these that has something to do decides:
 *
 * <ol>
 *   <li>Cancel the removal of a unit that was added again.
 *   <li>Continue an accepted recovery from a lost quorum ({@link ElasticsearchQuorumRecovery}).
 *   <li>Bootstrap the cluster, and admit new nodes ({@link ClusterBootstrap}).
 *   <li>Track an outage of the joined cluster's masters ({@link MasterOutage}).
 *   <li>Select the node through which UPM administers the cluster.
 *   <li>If the cluster state is known, record the voters and drain leaving nodes ({@link
 *       NodeDrain}).
 *   <li>Wait for the user if a volume belongs to another cluster.
 *   <li>If the cluster state is unknown, propose a quorum recovery or wait for a master.
 * </ol>
 */
record ElasticsearchDecide(ElasticsearchSituation situation) {
  Optional<Decision> next() {
    var quorumRecovery = new ElasticsearchQuorumRecovery(situation);
    return cancelRemovalOfReaddedUnits()
        .or(quorumRecovery::continueRecovery)
        .or(new ClusterBootstrap(situation)::next)
        .or(new MasterOutage(situation)::next)
        .or(this::selectAdminNode)
        .or(() ->
            situation
                .clusterState()
                .flatMap(clusterState ->
                    quorumRecovery
                        .recordVoters(clusterState)
                        .or(new NodeDrain(situation, clusterState)::next)))
        .or(this::waitIfForeignData)
        .or(() ->
            situation.clusterState().isPresent()
                ? Optional.empty()
                : quorumRecovery.proposeRecovery().or(this::awaitMaster));
  }

  private Optional<Decision> cancelRemovalOfReaddedUnits() {
    Set<String> released = ElasticsearchSituation.RELEASED.in(situation.memory());
    return released.removeIf(situation.stayingUnits()::contains)
        ? Optional.of(
            new Decision.Remember(
                ElasticsearchSituation.RELEASED.into(situation.memory(), released),
                "A removed unit is added again."))
        : Optional.empty();
  }

  /**
   * Selects the node on which declared users are applied, and stores it as {@code Memory.source}.
   * The runtime restarts that node last, so the elected master is preferred if it is in this
   * UnitSet.
   */
  private Optional<Decision> selectAdminNode() {
    Optional<String> current = situation.memory().source();
    Optional<String> master =
        situation.clusterState().map(clusterState -> clusterState.voting().master());
    return Stream.of(master.stream(), current.stream(), situation.stayingUnits().stream())
        .flatMap(names -> names)
        .filter(unit ->
            situation.stayingUnits().contains(unit)
                && situation.isReady(unit)
                && !situation.spec().restarting().equals(Optional.of(unit)))
        .findFirst()
        .filter(unit -> !current.equals(Optional.of(unit)))
        .map(unit ->
            new Decision.Remember(
                situation.memory().withSource(unit),
                master.equals(Optional.of(unit))
                    ? unit + " is the elected master."
                    : "UPM administers the cluster through %s.".formatted(unit)));
  }

  private Optional<Decision> waitIfForeignData() {
    Optional<String> recordedUuid = situation.memory().fact(ElasticsearchSituation.CLUSTER_UUID);
    Optional<String> joinedUuid = situation.joinedSetDetail(ElasticsearchSituation.CLUSTER_UUID);
    if (recordedUuid.isPresent() && joinedUuid.isPresent() && !recordedUuid.equals(joinedUuid)) {
      return Optional.of(
          Decision.WaitFor.forUser(
              "UnitSet %s runs cluster %s, which these volumes belong to; currently it runs %s"
                  .formatted(
                      situation.spec().joins().orElse(""), recordedUuid.get(), joinedUuid.get()),
              "Keep these volumes. Give that UnitSet its previous volumes, or restore a backup into new UnitSets. Only empty volumes can join the new cluster"));
    }
    return situation.units().stream()
        .filter(situation::hasForeignData)
        .findFirst()
        .map(unit ->
            Decision.WaitFor.forUser(
                "%s gets a volume of cluster %s. Its current volume belongs to cluster %s"
                    .formatted(
                        unit,
                        recordedUuid.orElseThrow(),
                        situation.clusterUuidOf(unit).orElseThrow()),
                "Give the unit its own volume back, or an empty one"));
  }

  private String adviceOnJoining(String set) {
    if (new MasterOutage(situation).isOngoing()) {
      return "UnitSet %s has no elected master, and restarts of this set wait for one. Check it with: upm status %s"
          .formatted(set, set);
    }
    return situation.observed().joined().isEmpty()
        ? "ES_CLUSTER is %s, but no such cluster reports in this namespace. Name the UnitSet that bootstraps the cluster"
            .formatted(set)
        : "Check that UnitSet %s has the mode cluster or master and this set's edition and version, and that a majority of its units runs"
            .formatted(set);
  }

  private Optional<Decision> awaitMaster() {
    return Optional.of(
        Decision.WaitFor.forUser(
            "the cluster's state can be read. " + situation.observed().clusterState().why(),
            situation
                .spec()
                .joins()
                .map(this::adviceOnJoining)
                .orElse("Check that a majority of the master-eligible units runs")));
  }
}
