package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.client.PartitionState;
import io.upm.plugin.kafka.client.QuorumState;
import io.upm.plugin.kafka.engine.KafkaLifecycle;
import io.upm.spi.instance.Health;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether the cluster can spare a node for a restart. Has no side effects.
 *
 * <p>Another node counts only while it is known to run, and a node that may be serving is protected
 * while the cluster is unknown. A node that is known to be broken is not, because a restart with a
 * corrected spec may be the fix.
 */
record KafkaRestartGuard(KafkaSituation situation) {
  /** After that, a replica that runs without being ready counts as broken rather than slow. */
  private static final Duration UNREADY_REPLICA_GRACE = Duration.ofMinutes(1);

  /** Why the node can't be restarted now. Empty if it can, or if waiting would not help. */
  String blocker(KafkaMember member) {
    if (situation.fact(member, KafkaLifecycle.RECOVERING).isPresent()) {
      return "it is recovering its logs, and a restart would start that over";
    }
    if (situation.spec().all().size() == 1) {
      return "";
    }
    if (!situation.isFullyObserved()) {
      return situation.isReady(member) || mayBeInIsrOrQuorum(member)
          ? "the state of the other nodes is unknown"
          : "";
    }
    return offlineBlocker(member)
        .or(() -> minIsrBlocker(member))
        .or(() -> quorumBlocker(member))
        .or(() -> silentAgentBlocker(member))
        .or(() -> stabilityBlocker(member))
        .orElse("");
  }

  /**
   * A single observation may fail, so a node that is connected to a controller is protected. So is
   * one that answers although its agent or its probe doesn't. Neither is if all units are known to
   * be unready, because a restart may be the fix.
   */
  private boolean mayBeInIsrOrQuorum(KafkaMember member) {
    boolean connected =
        situation
                .fact(member, KafkaLifecycle.CONTROLLER)
                .filter(id -> id.matches("\\d+"))
                .isPresent()
            || (situation.nodeState(member).isPresent() && !isAlive(member));
    return connected
        && situation.spec().members().stream()
            .anyMatch(one -> situation.agent(one).map(Health::ready).orElse(true));
  }

  /** A fenced broker may be about to lead these partitions again. */
  private Optional<String> offlineBlocker(KafkaMember member) {
    List<PartitionState> offline =
        guardedPartitions(member).filter(one -> one.leader() < 0).toList();
    boolean mayLeadSoon =
        situation.isReady(member)
            || (mayBeRunning(member)
                && !new HealthHistory(situation).hasBeenOfflineFor(UNREADY_REPLICA_GRACE));
    return offline.isEmpty() || !mayLeadSoon
        ? Optional.empty()
        : Optional.of(
            ("%s has no leader, and may need its replica. Bring the partition online first, or"
                    + " list the topic in spec.unguardedTopics of the KafkaCluster")
                .formatted(KafkaSituation.abbreviatePartitions(offline)));
  }

  private Optional<String> minIsrBlocker(KafkaMember member) {
    int id = situation.spec().id(member);
    List<Integer> others = otherRunningIds(member);
    BrokersState brokers = situation.brokers().orElse(null);
    if (brokers == null) {
      return Optional.empty();
    }
    List<PartitionState> atMinIsr =
        guardedPartitions(member)
            .filter(one -> one.leader() >= 0 && one.inSync().contains(id))
            .filter(one ->
                one.inSync().stream().filter(others::contains).count()
                    < brokers.requiredInSync(one))
            .toList();
    List<PartitionState> single =
        atMinIsr.stream().filter(one -> one.replicas().size() == 1).toList();
    if (!single.isEmpty()) {
      return Optional.of(
          ("it has the only replica of %s, which would be offline during a restart. In the"
                  + " KafkaCluster, add replicas with spec.rebalance.leastReplicas: 3, or accept"
                  + " that outage by listing the topic in spec.unguardedTopics")
              .formatted(KafkaSituation.abbreviatePartitions(single)));
    }
    return atMinIsr.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ("without it, %s would have fewer in-sync replicas than min.insync.replicas."
                    + " Wait for the other replicas, or lower that minimum; or, in the"
                    + " KafkaCluster, add replicas with spec.rebalance.leastReplicas or list the"
                    + " topic in spec.unguardedTopics")
                .formatted(KafkaSituation.abbreviatePartitions(atMinIsr)));
  }

  /** A single voter never blocks its own restart, because there is nothing to wait for. */
  private Optional<String> quorumBlocker(KafkaMember member) {
    boolean mayVote =
        situation.isCaughtUpVoter(member)
            || (situation.isVoter(member) && situation.isReady(member));
    return Optional.of("without it, the controller quorum would have no majority")
        .filter(_ -> mayVote && voters().size() > 1 && !hasMajorityWithout(member));
  }

  /** That unit may be about to stop. If it is dead, Kafka soon stops relying on it. */
  private Optional<String> silentAgentBlocker(KafkaMember member) {
    return situation.spec().members().stream()
        .filter(_ -> situation.isReady(member))
        .filter(other -> situation.agent(other).isEmpty() && situation.isInIsrOrQuorum(other))
        .findFirst()
        .map(other -> "the agent of %s doesn't answer; check that unit".formatted(other.name()));
  }

  private Optional<String> stabilityBlocker(KafkaMember member) {
    return Optional.of(
            "a unit has just recovered, and must stay healthy for %s s"
                .formatted(HealthHistory.MIN_STABLE.toSeconds()))
        .filter(_ -> situation.isReady(member) || situation.isInIsrOrQuorum(member))
        .filter(_ -> !new HealthHistory(situation).isStable());
  }

  boolean hasMajorityWithout(KafkaMember member) {
    List<Integer> others = otherRunningIds(member);
    return voters().stream()
            .filter(voter -> voter.caughtUp() && others.contains(voter.id()))
            .count()
        > voters().size() / 2;
  }

  private List<QuorumState.QuorumReplica> voters() {
    return situation.quorum().orElseThrow().voters();
  }

  /** Kafka lists a dead broker as in sync until its session has expired. */
  private List<Integer> otherRunningIds(KafkaMember member) {
    return situation.spec().all().stream()
        .filter(other -> !other.equals(member) && isKnownToRun(other))
        .map(situation.spec()::id)
        .toList();
  }

  private boolean mayBeRunning(KafkaMember member) {
    int id = situation.spec().id(member);
    return isKnownToRun(member)
        || situation.isLiveBroker(member)
        || situation.quorum().orElseThrow().replicas().stream()
            .anyMatch(replica -> replica.id() == id && replica.caughtUp());
  }

  private boolean isKnownToRun(KafkaMember member) {
    return isAlive(member) || situation.nodeState(member).isPresent();
  }

  private boolean isAlive(KafkaMember member) {
    return situation.agent(member).filter(Health::alive).isPresent();
  }

  private Stream<PartitionState> guardedPartitions(KafkaMember member) {
    return situation
        .partitions(member)
        .filter(one -> !situation.spec().unguardedTopics().contains(one.topic()));
  }
}
