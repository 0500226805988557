package io.upm.plugin.elasticsearch.cluster;

import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Tracks an outage of the masters for a set that joins their cluster. Pure.
 *
 * <p>All its nodes are unready meanwhile, and for some seconds after the election. A rollout would
 * take them for broken and restart them at once, so they get a grace period to rejoin.
 */
record MasterOutage(ElasticsearchSituation situation) {
  static final Duration REJOIN_GRACE = Duration.ofMinutes(1);

  /** Its value is {@link #OPEN} while there is no master, and then the end of the grace period. */
  private static final String FACT = "rejoinUntil";

  private static final String OPEN = "open";

  Optional<Decision> next() {
    Memory memory = situation.memory();
    Optional<String> until = memory.fact(FACT);
    boolean open = until.equals(Optional.of(OPEN));
    if (isUnderWay()) {
      return open
          ? Optional.empty()
          : remember(memory.with(FACT, OPEN), "The cluster has no elected master.");
    }
    Instant now = situation.observed().now();
    if (open) {
      return remember(
          memory.with(FACT, now.plus(REJOIN_GRACE).toString()),
          "The cluster has elected a master, and the nodes rejoin it.");
    }
    return until
        .map(Instant::parse)
        .filter(end -> haveAllRejoined() || now.isAfter(end))
        .flatMap(_ -> remember(memory.without(FACT), "The outage of the masters is over."));
  }

  /** Restarting a voter may restore the quorum, so its restart is never held. */
  Optional<String> restartBlocker(String unit) {
    if (!situation.belongsToRecordedCluster(unit)
        || situation.agent(unit).filter(Health::alive).isEmpty()
        || new LostQuorum(situation).wasVoter(unit)) {
      return Optional.empty();
    }
    return isUnderWay()
        ? situation.spec().joins().map("UnitSet %s has no elected master"::formatted)
        : situation
            .memory()
            .fact(FACT)
            .map(_ -> "the nodes are rejoining the cluster after an election");
  }

  boolean isUnderWay() {
    Optional<String> cluster = situation.detailOfMasterSet(ElasticsearchSituation.CLUSTER);
    return situation.clusterState().isEmpty()
        && situation.detailOfMasterSet(ElasticsearchReport.SHARDS).isEmpty()
        && cluster.isPresent()
        && cluster.equals(situation.memory().fact(ElasticsearchSituation.CLUSTER));
  }

  private boolean haveAllRejoined() {
    return situation.staying().stream().allMatch(situation::isReady)
        && situation
            .clusterState()
            .filter(clusterState ->
                clusterState.nodes().containsAll(situation.staying())
                    && clusterState.health().equals("green"))
            .isPresent();
  }

  private static Optional<Decision> remember(Memory memory, String reason) {
    return Optional.of(new Decision.Remember(memory, reason));
  }
}
