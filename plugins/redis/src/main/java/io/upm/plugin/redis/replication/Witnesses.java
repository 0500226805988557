package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.replication.RedisReplicationSpec.Member;
import io.upm.plugin.redis.replication.RedisSituation.Facts;
import io.upm.plugin.redis.replication.RedisSituation.Known;
import io.upm.spi.topology.Decision;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Tracks which replicas are in sync with the source, and so count towards the failover quorum. Has
 * no side effects.
 */
record Witnesses(RedisSituation situation, Known source) {
  /**
   * A replica is in sync once it has every write that it may have acknowledged before its last
   * restart.
   */
  Optional<Decision> admit() {
    return followers().stream()
        .filter(server -> !situation.facts().isWitness(server))
        .flatMap(server -> admit(server).stream())
        .findFirst();
  }

  private Optional<Decision> admit(Known server) {
    Facts facts = situation.facts();
    String run = server.state().runId();
    OptionalLong mark = facts.mark(server.name(), run, history());
    if (has(server, mark)) {
      return Optional.of(
          situation.remember(
              facts.witnessed(server),
              "%s has caught up with %s and is in sync".formatted(server.name(), source.name())));
    }
    return markOnce(
        server.name(), run, "%s is catching up with %s".formatted(server.name(), source.name()));
  }

  /**
   * Removes an isolated server from the quorum once it is detached and other replicas have every
   * write that it acknowledged.
   */
  Optional<Decision> dismiss() {
    return situation.members().stream()
        .map(Member::name)
        .filter(situation.facts()::isLeaving)
        .flatMap(name -> dismiss(name).stream())
        .findFirst();
  }

  private Optional<Decision> dismiss(String name) {
    Facts facts = situation.facts();
    long replicas = situation.replicas(source.name());
    OptionalLong mark = facts.mark(name, "", history());
    if (source.state().followers() > situation.followers(source).size()) {
      return mark.isEmpty()
          ? Optional.empty()
          : Optional.of(
              situation.remember(
                  facts.unmarked(name), "%s may be acknowledging writes again".formatted(name)));
    }
    long holders = followers().stream().filter(server -> has(server, mark)).count();
    if (holders >= Math.min(replicas, Math.max(1, replicas / 2))) {
      return Optional.of(
          situation.remember(
              facts.left(name),
              "other replicas have every write that %s acknowledged".formatted(name)));
    }
    return markOnce(name, "", "%s no longer acknowledges writes".formatted(name));
  }

  /** Records the source's current offset as the catch-up target, unless one is already recorded. */
  private Optional<Decision> markOnce(String name, String run, String reason) {
    Facts facts = situation.facts();
    return facts.mark(name, run, history()).isPresent()
        ? Optional.empty()
        : Optional.of(situation.remember(facts.marking(name, run, history()), reason));
  }

  private boolean has(Known server, OptionalLong mark) {
    return server.state().history().offset() >= mark.orElse(history().offset());
  }

  private List<Known> followers() {
    return situation.followers(source).stream()
        .filter(server -> server.state().history().id().equals(history().id()))
        .toList();
  }

  private RedisServerState.History history() {
    return source.state().history();
  }
}
