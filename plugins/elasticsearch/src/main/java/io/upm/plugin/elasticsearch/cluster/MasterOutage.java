package io.upm.plugin.elasticsearch.cluster;

import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Blocks restarts in a UnitSet that joins another set's cluster while that cluster has no elected
 * master. It does no I/O.
 *
 * <p>All nodes are unready during such an outage, and for some seconds after the election. A
 * rollout would treat them as broken and restart them at once, so they get a grace period to
 * rejoin.
 */
record MasterOutage(ElasticsearchSituation situation) {
  static final Duration REJOIN_GRACE = Duration.ofMinutes(1);

  /**
   * The value of this fact is {@link #NO_MASTER} during the outage, and afterwards the end of the
   * grace period.
   */
  private static final String REJOIN_DEADLINE = "rejoinUntil";

  private static final String NO_MASTER = "open";

  Optional<Decision> next() {
    Memory memory = situation.memory();
    Optional<String> deadline = memory.fact(REJOIN_DEADLINE);
    boolean outageRecorded = deadline.equals(Optional.of(NO_MASTER));
    if (isOngoing()) {
      return outageRecorded
          ? Optional.empty()
          : remember(memory.with(REJOIN_DEADLINE, NO_MASTER), "The cluster has no elected master.");
    }
    if (isUnknown()) {
      return Optional.empty();
    }
    Instant now = situation.observed().now();
    if (outageRecorded) {
      return remember(
          memory.with(REJOIN_DEADLINE, now.plus(REJOIN_GRACE).toString()),
          "The cluster has elected a master, and the nodes rejoin it.");
    }
    return deadline
        .map(Instant::parse)
        .filter(end -> haveAllRejoined() || now.isAfter(end))
        .flatMap(
            _ -> remember(memory.without(REJOIN_DEADLINE), "The outage of the masters is over."));
  }

  /**
   * Returns why the unit must not restart now. A voter is never blocked here, because its restart
   * may restore the quorum.
   */
  Optional<String> restartBlocker(String unit, String howToOverride) {
    if (!situation.belongsToRecordedCluster(unit)
        || situation.agentHealth(unit).filter(Health::alive).isEmpty()
        || new ElasticsearchQuorumRecovery(situation).wasVoter(unit)) {
      return Optional.empty();
    }
    if (isUnknown()) {
      return Optional.of(
          ("it is unknown whether UnitSet %1$s has an elected master. Check it with: upm status %1$s."
                  + " If it doesn't come back, %2$s")
              .formatted(situation.spec().joins().orElseThrow(), howToOverride));
    }
    return isOngoing()
        ? situation.spec().joins().map("UnitSet %s has no elected master"::formatted)
        : situation
            .memory()
            .fact(REJOIN_DEADLINE)
            .map(_ -> "the nodes are rejoining the cluster after an election");
  }

  boolean isOngoing() {
    Optional<String> cluster = situation.joinedSetDetail(ElasticsearchSituation.CLUSTER_UUID);
    return situation.clusterState().isEmpty()
        && situation.joinedSetDetail(ElasticsearchReport.SHARDS).isEmpty()
        && cluster.isPresent()
        && cluster.equals(situation.memory().fact(ElasticsearchSituation.CLUSTER_UUID));
  }

  /**
   * Whether the masters' UnitSet doesn't report, and no unit knows the cluster state. A UnitSet that
   * had no voter doesn't count: its name may be a mistake, which a restart must be able to correct.
   */
  private boolean isUnknown() {
    return situation.clusterState().isEmpty()
        && situation.observed().joined().isEmpty()
        && situation.spec().joins().filter(new ElasticsearchQuorumRecovery(situation)::hadVoterIn).isPresent();
  }

  private boolean haveAllRejoined() {
    return situation.stayingUnits().stream().allMatch(situation::isReady)
        && situation
            .clusterState()
            .filter(clusterState ->
                clusterState.nodes().containsAll(situation.stayingUnits())
                    && clusterState.health().equals("green"))
            .isPresent();
  }

  private static Optional<Decision> remember(Memory memory, String reason) {
    return Optional.of(new Decision.Remember(memory, reason));
  }
}
