package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.Questions;
import io.upm.plugin.redis.replication.RedisSituation.Facts;
import io.upm.plugin.redis.replication.RedisSituation.ReachableServer;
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
public final class RedisDecide {
  private final RedisSituation situation;

  public RedisDecide(RedisSituation situation) {
    this.situation = situation;
  }

  /** Decides for a topology without Sentinels, whose failovers UPM performs. */
  static Decision decide(RedisSituation situation) {
    var decide = new RedisDecide(situation);
    return decide
        .awaitDistinctServers()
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

  public Optional<Decision> awaitDistinctServers() {
    return situation.twins(
        RedisSteps.SERVER,
        "both addresses lead to the same process",
        "correct the hosts in the spec");
  }

  public Decision withSource(String name) {
    if (situation.member(name).isEmpty()) {
      return situation.awaitListed(name);
    }
    return situation
        .known(name)
        .map(source ->
            situation.facts().isSourceRun(source)
                ? withSource(source)
                : RedisFailover.onSourceRestarted(situation, source))
        .orElseGet(() -> RedisFailover.onSourceUnreachable(situation, name));
  }

  private Decision withSource(ReachableServer source) {
    var inSyncReplicas = new InSyncReplicas(situation, source);
    var reattachDelay = new ReattachDelay(situation);
    return Questions.<Decision>first(
            () -> adoptManualPromotion(source),
            () -> demoteOtherWriters(source),
            () -> makeWritable(source),
            () -> recordReplicationId(source),
            () -> recordIsolation(source),
            () -> lowerRequiredAcks(source),
            () -> configureReplicas(source),
            reattachDelay::redirectClients,
            () -> reconcileRequiredAcks(source),
            inSyncReplicas::admit,
            inSyncReplicas::releaseIsolated,
            reattachDelay::next,
            () -> RedisSwitchover.startIfRequested(situation, source),
            () -> new ReplacedSource(situation).next(source),
            () -> awaitUnrelatedDataRemoval(),
            situation::awaitUnknown,
            () -> awaitReplication(source))
        .orElseGet(Decision.Nothing::new);
  }

  /**
   * Adopts a server that a user promoted manually, if the recorded source already replicates from
   * it.
   */
  private Optional<Decision> adoptManualPromotion(ReachableServer source) {
    return situation
        .first(other ->
            other.belongs()
                && other.state().isMaster()
                && situation.replicatesFrom(source, other.member()))
        .map(other ->
            situation.recordAsSource(
                other,
                "%s replicates from %s, which is writable".formatted(source.name(), other.name())));
  }

  /**
   * Makes any other writable server read-only, such as an old source that is back. Its writes would
   * be lost.
   */
  private Optional<Decision> demoteOtherWriters(ReachableServer source) {
    return situation
        .first(other ->
            !other.name().equals(source.name())
                && other.state().isMaster()
                && !other.state().isLoading()
                && !hasUnrelatedData(situation, other))
        .map(other ->
            new Perform(
                RedisSteps.makeReadOnly(
                    other,
                    "%s is writable, but %s is the source"
                        .formatted(other.name(), source.name()))));
  }

  /**
   * Whether the server is a master with keys that never belonged to this topology. Replication
   * would delete them, so UPM doesn't touch it.
   */
  public static boolean hasUnrelatedData(RedisSituation situation, ReachableServer server) {
    boolean related =
        situation.facts().isMember(server)
            || situation.known().stream()
                .filter(other -> !other.name().equals(server.name()))
                .anyMatch(
                    other -> other.state().replication().isRelatedTo(server.state().replication()));
    return server.state().isMaster() && server.state().keys() > 0 && !related;
  }

  public Optional<Decision> makeWritable(ReachableServer source) {
    return source.state().isMaster() && !source.state().hold().active()
        ? Optional.empty()
        : Optional.of(
            new Perform(
                RedisSteps.makeWritable(
                    source,
                    situation.where(other -> hasUnrelatedData(situation, other)),
                    "%s is the source, and no other server is writable".formatted(source.name()))));
  }

  /**
   * Records the source's replication ID. A promoted server gets a new one, which continues the
   * previous history.
   */
  public Optional<Decision> recordReplicationId(ReachableServer source) {
    String id = source.state().replication().id();
    Facts facts = situation.facts();
    return id.equals(facts.replicationId())
        ? Optional.empty()
        : Optional.of(
            situation.remember(
                facts.withReplicationId(id),
                "%s has a new replication ID".formatted(source.name())));
  }

  /**
   * Records an isolation before acting on it. Until the server is detached, it may be the only
   * replica that acknowledges a write.
   */
  private Optional<Decision> recordIsolation(ReachableServer source) {
    return situation.members().stream()
        .filter(member -> !member.name().equals(source.name()))
        .filter(member -> member.isolated() != situation.facts().knowsIsolationOf(member.name()))
        .findFirst()
        .map(member ->
            member.isolated()
                ? situation.remember(
                    situation.facts().withLeaving(member.name()),
                    ("%s is isolated, and counts towards the quorum until other replicas have"
                            + " the writes that it acknowledged")
                        .formatted(member.name()))
                : situation.remember(
                    situation.facts().withoutIsolation(member.name()),
                    "%s is no longer isolated".formatted(member.name())));
  }

  /** Comes before isolated replicas are detached, because the source would reject writes. */
  private Optional<Decision> lowerRequiredAcks(ReachableServer source) {
    return source.state().requiredReplicas() > situation.replicaCount(source.name()) / 2
        ? reconcileRequiredAcks(source)
        : Optional.empty();
  }

  private Optional<Decision> configureReplicas(ReachableServer source) {
    for (ReachableServer server : situation.known()) {
      RedisServerState state = server.state();
      // A server that is loading its data rejects commands.
      if (server.name().equals(source.name())
          || state.isLoading()
          || new ReattachDelay(situation).delays(server)
          || hasUnrelatedData(situation, server)) {
        continue;
      }
      if (!server.belongs() && (!state.isDetached() || state.hold().active())) {
        return Optional.of(
            new Perform(
                RedisSteps.makeReadOnly(server, "%s is isolated".formatted(server.name()))));
      }
      boolean useTls = situation.shouldUseTls(server, source);
      if (server.belongs()
          && (!situation.replicatesFrom(server, source.member())
              || state.hold().active()
              || state.tls().used() != useTls)) {
        return Optional.of(
            new Perform(
                RedisSteps.replicate(
                    server,
                    source,
                    situation,
                    "%s must replicate from %s".formatted(server.name(), source.name()))));
      }
    }
    return Optional.empty();
  }

  /**
   * Keeps {@code min-replicas-to-write} at half of the replicas, so that a failover can fence the
   * source by detaching them. The recorded value never exceeds the value in effect on the source.
   */
  public Optional<Decision> reconcileRequiredAcks(ReachableServer source) {
    long replicas = situation.replicaCount(source.name());
    int desired = Math.toIntExact(replicas / 2);
    RedisServerState.MinReplicas minReplicas = source.state().minReplicas();
    int effective = minReplicas.replicas();
    Facts facts = situation.facts();
    int guaranteed = Math.min(desired, effective);
    boolean lagRecorded =
        guaranteed == 0 || facts.requiredAcks() == 0 || facts.lag() == minReplicas.lag();
    if (facts.requiredAcks() > guaranteed
        || effective == desired && facts.requiredAcks() < desired
        || !lagRecorded) {
      return Optional.of(
          situation.remember(
              facts.withRequiredAcks(guaranteed, minReplicas.lag()),
              guaranteed == 0
                  ? "%s accepts writes without replicas".formatted(source.name())
                  : "%s accepts writes only with %d replicas that lag by at most %d s"
                      .formatted(source.name(), guaranteed, minReplicas.lag())));
    }
    boolean possible = desired < effective || situation.connectedReplicas(source).size() >= desired;
    boolean due = effective != desired || desired > 0 && minReplicas.lag() > FencingDelay.MAX_LAG;
    return due && possible
        ? Optional.of(
            new Perform(
                RedisSteps.requireReplicas(
                    source,
                    desired,
                    "writes must require %d of %d replicas".formatted(desired, replicas))))
        : Optional.empty();
  }

  public Optional<Decision> awaitUnrelatedDataRemoval() {
    return situation
        .first(server -> server.belongs() && hasUnrelatedData(situation, server))
        .map(server ->
            situation.waitFor(
                "%s is emptied; it has %d keys that never belonged to this topology"
                    .formatted(server.name(), server.state().keys()),
                "run FLUSHALL on it if you don't need the keys, or remove it from the spec"));
  }

  public Optional<Decision> awaitReplication(ReachableServer source) {
    return situation
        .first(server ->
            server.belongs() && !server.name().equals(source.name()) && !server.state().isLinkUp())
        .map(server ->
            situation.waitFor(
                "%s replicates from %s".formatted(server.name(), source.name()),
                "no action is needed during a full sync; otherwise check the replica's log"));
  }
}
