package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.Questions;
import io.upm.plugin.redis.replication.RedisSituation.Facts;
import io.upm.plugin.redis.replication.RedisSituation.Known;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Intent;
import java.util.Optional;

/** The one next step of a replication topology, in the order that DESIGN.md gives reasons for. */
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
        RedisSteps.SERVER, "one process answers for both", "correct the hosts in the spec");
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

  /** Somebody made another server the source, by hand and to the end. */
  private Optional<Decision> successor(Known source) {
    return situation
        .first(other ->
            other.belongs()
                && other.state().isMaster()
                && situation.follows(source, other.member()))
        .map(other ->
            situation.adopt(
                other, "%s follows %s, which takes writes".formatted(source.name(), other.name())));
  }

  /** A former source that comes back among them: what it takes now would be lost. */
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
                    "%s takes writes, and %s is the source"
                        .formatted(other.name(), source.name()))));
  }

  /**
   * A master with data that never had to do with this topology. To follow would delete them, so it
   * is left as it is.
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
                    "%s is the source, and no other server takes writes"
                        .formatted(source.name()))));
  }

  /** A server that becomes a master begins a stream of its own, which goes on from the former. */
  Optional<Decision> history(Known source) {
    String id = source.state().history().id();
    Facts facts = situation.facts();
    return id.equals(facts.history())
        ? Optional.empty()
        : Optional.of(
            situation.remember(
                facts.writing(id), "%s writes a new history".formatted(source.name())));
  }

  /**
   * Noted before anything is done about it: until a server is gone, it may be the only replica that
   * confirms a write.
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
                    "%s is isolated, and counts until others have what it confirmed"
                        .formatted(member.name()))
                : situation.remember(
                    situation.facts().belonging(member.name()),
                    "%s is not isolated any more".formatted(member.name())));
  }

  private Optional<Decision> replicas(Known source) {
    for (Known server : situation.known()) {
      RedisServerState state = server.state();
      // One that still reads its files takes no orders.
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
                    "%s is to follow %s".formatted(server.name(), source.name()))));
      }
    }
    return Optional.empty();
  }

  /**
   * The source takes writes only while so many replicas are there that it can be shut out by taking
   * them away. What is remembered is never more than what is in force.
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
                  ? "%s takes writes without replicas".formatted(source.name())
                  : "%s takes writes only with %d replicas, and misses one after %d s"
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
                    "%d of %d replicas are to be there for a write".formatted(wanted, replicas))))
        : Optional.empty();
  }

  Optional<Decision> apart() {
    return situation
        .first(server -> server.belongs() && isApart(situation, server))
        .map(server ->
            situation.waitFor(
                "%s holds nothing of its own; it has %d keys that no other server has"
                    .formatted(server.name(), server.state().keys()),
                "FLUSHALL on it if they don't count, or take it out of the spec"));
  }

  Optional<Decision> trouble(Known source) {
    return situation
        .first(server ->
            server.belongs() && !server.name().equals(source.name()) && !server.state().linked())
        .map(server ->
            situation.waitFor(
                "%s gets the data of %s".formatted(server.name(), source.name()),
                "nothing needs to be done if it is being given them; else its log says why"));
  }
}
