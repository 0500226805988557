package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.replication.RedisReplicationSpec.Member;
import io.upm.plugin.redis.replication.RedisSituation.Facts;
import io.upm.plugin.redis.replication.RedisSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Tracks which replicas are in sync with the source, and so count towards the failover quorum. Has
 * no side effects.
 */
public record InSyncReplicas(RedisSituation situation, ReachableServer source) {
  /**
   * A replica is in sync once it has every write that it may have acknowledged before its last
   * restart.
   */
  public Optional<Decision> admit() {
    return connectedReplicas().stream()
        .filter(server -> !situation.facts().isInSync(server))
        .flatMap(server -> admit(server).stream())
        .findFirst();
  }

  private Optional<Decision> admit(ReachableServer server) {
    Facts facts = situation.facts();
    String runId = server.state().runId();
    OptionalLong target = facts.catchUpTarget(server.name(), runId, history());
    if (hasReached(server, target)) {
      return Optional.of(
          situation.remember(
              facts.withInSync(server),
              "%s has caught up with %s and is in sync".formatted(server.name(), source.name())));
    }
    return recordCatchUpTarget(
        server.name(), runId, "%s is catching up with %s".formatted(server.name(), source.name()));
  }

  /**
   * Removes an isolated server from the quorum once it is detached and other replicas have every
   * write that it acknowledged.
   */
  Optional<Decision> releaseIsolated() {
    return situation.members().stream()
        .map(Member::name)
        .filter(situation.facts()::isLeaving)
        .flatMap(name -> releaseIsolated(name).stream())
        .findFirst();
  }

  private Optional<Decision> releaseIsolated(String name) {
    Facts facts = situation.facts();
    long replicas = situation.replicaCount(source.name());
    OptionalLong target = facts.catchUpTarget(name, "", history());
    if (source.state().connectedReplicas() > situation.connectedReplicas(source).size()) {
      return target.isEmpty()
          ? Optional.empty()
          : Optional.of(
              situation.remember(
                  facts.withoutCatchUpTarget(name),
                  "%s may be acknowledging writes again".formatted(name)));
    }
    long caughtUp =
        connectedReplicas().stream().filter(server -> hasReached(server, target)).count();
    if (caughtUp >= Math.min(replicas, Math.max(1, replicas / 2))) {
      return Optional.of(
          situation.remember(
              facts.withLeft(name),
              "other replicas have every write that %s acknowledged".formatted(name)));
    }
    return recordCatchUpTarget(name, "", "%s no longer acknowledges writes".formatted(name));
  }

  /** Records the source's current offset as the catch-up target, unless one is already recorded. */
  private Optional<Decision> recordCatchUpTarget(String name, String runId, String reason) {
    Facts facts = situation.facts();
    return facts.catchUpTarget(name, runId, history()).isPresent()
        ? Optional.empty()
        : Optional.of(situation.remember(facts.withCatchUpTarget(name, runId, history()), reason));
  }

  private boolean hasReached(ReachableServer server, OptionalLong target) {
    return server.state().replication().offset() >= target.orElse(history().offset());
  }

  private List<ReachableServer> connectedReplicas() {
    return situation.connectedReplicas(source).stream()
        .filter(server -> server.state().replication().id().equals(history().id()))
        .toList();
  }

  private RedisServerState.ReplicationPosition history() {
    return source.state().replication();
  }
}
