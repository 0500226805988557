package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.Questions;
import io.upm.plugin.redis.replication.RedisSituation.Facts;
import io.upm.plugin.redis.replication.RedisSituation.Known;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Intent;
import java.util.Optional;

/**
 * Decides the next step for a replication topology. Has no side effects.
 *
 * <p>An operation in progress is resumed first. A source that is unreachable or has restarted is
 * handled by {@link RedisFailover}. With a healthy source, the order is: make other writers
 * read-only, make the source writable, attach the replicas, set the required acks, track in-sync
 * replicas, and start a requested switchover. A server is recorded as the source before UPM makes
 * it writable. DESIGN.md gives the reasons.
 */
final class RedisDecide {
  private final RedisSituation situation;

  RedisDecide(RedisSituation situation) {
    this.situation = situation;
  }

  static Decision decide(RedisSituation situation) {
    return new Attended(situation).dismissal().orElseGet(() -> byWhoDecides(situation));
  }

  private static Decision byWhoDecides(RedisSituation situation) {
    if (situation.isMonitored()) {
      return Monitored.decide(situation);
    }
    if (!situation.spec().sentinel().isEmpty()) {
      return RedisWatched.decide(situation);
    }
    var decide = new RedisDecide(situation);
    return decide
        .twins()
        .or(() -> situation.memory().intent().map(decide::resume))
        .orElseGet(() ->
            situation
                .memory()
                .source()
                .map(decide::withSource)
                .orElseGet(() -> RedisFirstSource.decide(situation)));
  }

  private Decision resume(Intent intent) {
    return switch (intent.kind()) {
      case RedisSwitchover.KIND -> RedisSwitchover.resume(situation, intent);
      case RedisFailover.KIND -> RedisFailover.resume(situation, intent);
      default -> situation.awaitForeign("%s of %s".formatted(intent.kind(), intent.target()));
    };
  }

  Optional<Decision> twins() {
    return situation.twins(
        RedisSteps.SERVER,
        "both addresses lead to the same process",
        "correct the hosts in the spec");
  }

  Decision withSource(String name) {
    if (situation.member(name).isEmpty()) {
      return situation.awaitListed(name);
    }
    return situation
        .known(name)
        .map(source ->
            situation.facts().isRun(source)
                ? withSource(source)
                : RedisFailover.ofRestarted(situation, source))
        .orElseGet(() -> RedisFailover.ofLost(situation, name));
  }

  private Decision withSource(Known source) {
    var witnesses = new Witnesses(situation, source);
    return Questions.<Decision>first(
            () -> successor(source),
            () -> rivals(source),
            () -> open(source),
            () -> history(source),
            () -> isolation(source),
            () -> replicas(source),
            new Misled(situation)::next,
            () -> promise(source),
            witnesses::admit,
            witnesses::dismiss,
            () -> RedisSwitchover.consider(situation, source),
            () -> apart(),
            situation::awaitUnknown,
            () -> trouble(source))
        .orElseGet(Decision.Nothing::new);
  }

  /**
   * Adopts a server that a user promoted manually, if the recorded source already replicates from
   * it.
   */
  private Optional<Decision> successor(Known source) {
    return situation
        .first(other ->
            other.belongs()
                && other.state().isMaster()
                && situation.follows(source, other.member()))
        .map(other ->
            situation.adopt(
                other,
                "%s replicates from %s, which is writable".formatted(source.name(), other.name())));
  }

  /**
   * Makes any other writable server read-only, such as an old source that is back. Its writes would
   * be lost.
   */
  private Optional<Decision> rivals(Known source) {
    return situation
        .first(other ->
            !other.name().equals(source.name())
                && other.state().isMaster()
                && !other.state().isLoading()
                && !isApart(situation, other))
        .map(other ->
            new Perform(
                RedisSteps.close(
                    other,
                    "%s is writable, but %s is the source"
                        .formatted(other.name(), source.name()))));
  }

  /**
   * Whether the server is a master with keys that never belonged to this topology. Replication
   * would delete them, so UPM doesn't touch it.
   */
  static boolean isApart(RedisSituation situation, Known server) {
    boolean related =
        situation.facts().isMember(server)
            || situation.known().stream()
                .filter(other -> !other.name().equals(server.name()))
                .anyMatch(other -> other.state().history().shares(server.state().history()));
    return server.state().isMaster() && server.state().keys() > 0 && !related;
  }

  Optional<Decision> open(Known source) {
    return source.state().isMaster()
        ? Optional.empty()
        : Optional.of(
            new Perform(
                RedisSteps.open(
                    source,
                    situation.where(other -> isApart(situation, other)),
                    "%s is the source, and no other server is writable".formatted(source.name()))));
  }

  /**
   * Records the source's replication ID. A promoted server gets a new one, which continues the
   * previous history.
   */
  Optional<Decision> history(Known source) {
    String id = source.state().history().id();
    Facts facts = situation.facts();
    return id.equals(facts.history())
        ? Optional.empty()
        : Optional.of(
            situation.remember(
                facts.writing(id), "%s has a new replication ID".formatted(source.name())));
  }

  /**
   * Records an isolation before acting on it. Until the server is detached, it may be the only
   * replica that acknowledges a write.
   */
  private Optional<Decision> isolation(Known source) {
    return situation.members().stream()
        .filter(member -> !member.name().equals(source.name()))
        .filter(member -> member.isolated() != situation.facts().knowsIsolationOf(member.name()))
        .findFirst()
        .map(member ->
            member.isolated()
                ? situation.remember(
                    situation.facts().leaving(member.name()),
                    ("%s is isolated, and counts towards the quorum until other replicas have"
                            + " the writes that it acknowledged")
                        .formatted(member.name()))
                : situation.remember(
                    situation.facts().belonging(member.name()),
                    "%s is no longer isolated".formatted(member.name())));
  }

  private Optional<Decision> replicas(Known source) {
    for (Known server : situation.known()) {
      RedisServerState state = server.state();
      // A server that is loading its data rejects commands.
      if (server.name().equals(source.name()) || state.isLoading() || isApart(situation, server)) {
        continue;
      }
      if (!server.belongs() && !state.isClosed()) {
        return Optional.of(
            new Perform(RedisSteps.close(server, "%s is isolated".formatted(server.name()))));
      }
      boolean encrypts = situation.encrypts(server, source);
      if (server.belongs()
          && !new Misled(situation).holds(server)
          && (!situation.follows(server, source.member()) || state.tls().used() != encrypts)) {
        return Optional.of(
            new Perform(
                RedisSteps.follow(
                    server,
                    source,
                    encrypts,
                    "%s must replicate from %s".formatted(server.name(), source.name()))));
      }
    }
    return Optional.empty();
  }

  /**
   * Keeps {@code min-replicas-to-write} at half of the replicas, so that a failover can fence the
   * source by detaching them. The recorded value never exceeds the value in effect on the source.
   */
  Optional<Decision> promise(Known source) {
    long replicas = situation.replicas(source.name());
    int wanted = Math.toIntExact(replicas / 2);
    RedisServerState.Need need = source.state().need();
    int inForce = need.replicas();
    Facts facts = situation.facts();
    int sure = Math.min(wanted, inForce);
    boolean timed = sure == 0 || facts.promise() == 0 || facts.lag() == need.lag();
    if (facts.promise() > sure || inForce == wanted && facts.promise() < wanted || !timed) {
      return Optional.of(
          situation.remember(
              facts.promising(sure, need.lag()),
              sure == 0
                  ? "%s accepts writes without replicas".formatted(source.name())
                  : "%s accepts writes only with %d replicas that lag by at most %d s"
                      .formatted(source.name(), sure, need.lag())));
    }
    boolean possible = wanted < inForce || situation.followers(source).size() >= wanted;
    boolean due = inForce != wanted || wanted > 0 && need.lag() > ShutOut.LAG;
    return due && possible
        ? Optional.of(
            new Perform(
                RedisSteps.need(
                    source,
                    wanted,
                    "writes must require %d of %d replicas".formatted(wanted, replicas))))
        : Optional.empty();
  }

  Optional<Decision> apart() {
    return situation
        .first(server -> server.belongs() && isApart(situation, server))
        .map(server ->
            situation.waitFor(
                "%s has no foreign data. It has %d keys that no other server has"
                    .formatted(server.name(), server.state().keys()),
                "run FLUSHALL on it if you don't need the keys, or remove it from the spec"));
  }

  Optional<Decision> trouble(Known source) {
    return situation
        .first(server ->
            server.belongs() && !server.name().equals(source.name()) && !server.state().linked())
        .map(server ->
            situation.waitFor(
                "%s replicates from %s".formatted(server.name(), source.name()),
                "no action is needed during a full sync; otherwise check the replica's log"));
  }
}
