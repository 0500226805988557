package io.upm.plugin.elasticsearch.cluster;

import io.upm.spi.topology.Decision;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Chooses the next step for one UnitSet's nodes. The cluster elects its master and fails shards
 * over by itself. Pure.
 */
record ElasticsearchDecide(ElasticsearchSituation situation) {
  Optional<Decision> next() {
    var quorum = new LostQuorum(situation);
    return cancelRemovalOfReaddedUnits()
        .or(quorum::recover)
        .or(new ClusterBootstrap(situation)::next)
        .or(new MasterOutage(situation)::next)
        .or(this::selectAdminNode)
        .or(() ->
            situation
                .clusterState()
                .flatMap(clusterState ->
                    quorum
                        .rememberVoters(clusterState)
                        .or(new NodeDrain(situation, clusterState)::next)))
        .or(this::foreignData)
        .or(() ->
            situation.clusterState().isPresent()
                ? Optional.empty()
                : quorum.propose().or(this::awaitMaster));
  }

  private Optional<Decision> cancelRemovalOfReaddedUnits() {
    Set<String> released = ElasticsearchSituation.RELEASED.in(situation.memory());
    return released.removeIf(situation.staying()::contains)
        ? Optional.of(
            new Decision.Remember(
                ElasticsearchSituation.RELEASED.into(situation.memory(), released),
                "A removed unit is added again."))
        : Optional.empty();
  }

  /**
   * Selects the node on which declared users are applied, and stores it as the memory's source. The
   * runtime restarts that node last, so it is the elected master if that is one of these units.
   */
  private Optional<Decision> selectAdminNode() {
    Optional<String> current = situation.memory().source();
    Optional<String> master =
        situation.clusterState().map(clusterState -> clusterState.voting().master());
    return Stream.of(master.stream(), current.stream(), situation.staying().stream())
        .flatMap(names -> names)
        .filter(unit ->
            situation.staying().contains(unit)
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

  private Optional<Decision> foreignData() {
    Optional<String> own = situation.memory().fact(ElasticsearchSituation.CLUSTER);
    Optional<String> joined = situation.detailOfMasterSet(ElasticsearchSituation.CLUSTER);
    if (own.isPresent() && joined.isPresent() && !own.equals(joined)) {
      return Optional.of(
          Decision.WaitFor.forUser(
              "UnitSet %s runs cluster %s, which these volumes belong to; currently it runs %s"
                  .formatted(situation.spec().joins().orElse(""), own.get(), joined.get()),
              "Keep these volumes. Give that UnitSet its previous volumes, or restore a backup into new UnitSets. Only empty volumes can join the new cluster"));
    }
    return situation.units().stream()
        .filter(situation::isForeign)
        .findFirst()
        .map(unit ->
            Decision.WaitFor.forUser(
                "%s gets a volume of cluster %s. Its current volume belongs to cluster %s"
                    .formatted(unit, own.orElseThrow(), situation.clusterOf(unit).orElseThrow()),
                "Give the unit its own volume back, or an empty one"));
  }

  private String adviceOnJoining(String set) {
    if (new MasterOutage(situation).isUnderWay()) {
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
