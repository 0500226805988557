package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.replication.RedisReplicationSpec.Member;
import io.upm.plugin.redis.replication.RedisSituation.Facts;
import io.upm.plugin.redis.replication.RedisSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Reading;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Extra decisions for Sentinels that run as their own Units, on top of {@link ManagedSentinels}.
 * Such Sentinels keep running after they are removed from the spec, and clients may reach the
 * servers at other addresses than UPM does. Has no side effects.
 */
public final class StandaloneSentinels {
  /**
   * Without Sentinels, UPM performs the failover itself. It configures them from scratch when they
   * are added again.
   */
  static final String REMOVE_SENTINELS_HINT =
      "remove spec.sentinel until the topology is Ready, then add it again";

  private final RedisSituation situation;

  public StandaloneSentinels(RedisSituation situation) {
    this.situation = situation;
  }

  /**
   * Stops Sentinels that were removed from the spec from competing with the current ones. A
   * failover that they have already performed is adopted. An unreachable one blocks nothing, and is
   * released when it is back.
   */
  public Optional<Decision> releaseRemovedSentinels() {
    List<String> removed =
        situation.facts().sentinels().stream()
            .filter(unit -> !situation.spec().sentinel().contains(unit))
            .toList();
    if (removed.isEmpty()) {
      return Optional.empty();
    }
    var verdict = new SentinelVerdict(situation, situation.allSentinels());
    return verdict
        .adoptPromotedSource()
        .or(() ->
            verdict
                .unreachablePromotedSource()
                .map(name ->
                    situation.waitFor(
                        "%s, which the Sentinels promoted, is reachable".formatted(name),
                        "restore that server, or restore spec.sentinel")))
        .or(() -> removed.stream().flatMap(unit -> release(unit).stream()).findFirst());
  }

  private Optional<Decision> release(String unit) {
    Optional<Reading<SentinelState>> reading =
        Optional.ofNullable(situation.observation().removedSentinels().get(unit));
    if (reading.filter(server -> !server.known()).isPresent()) {
      return Optional.empty();
    }
    Optional<SentinelState> state = reading.flatMap(Reading::value);
    if (state.filter(SentinelState::failingOver).isPresent()) {
      return Optional.of(
          situation.waitFor(
              "Sentinel %s has finished its failover".formatted(unit), "no action is needed"));
    }
    return Optional.of(
        state.flatMap(SentinelState::source).isPresent()
            ? new Perform(
                RedisSteps.releaseSentinel(
                    unit, "%s is no longer in spec.sentinel".formatted(unit)))
            : situation.remember(
                situation.facts().withoutSentinel(unit),
                "%s no longer monitors a source".formatted(unit)));
  }

  /**
   * Resets a Sentinel that knows one server under two addresses. This waits until every server
   * announces a single address, unless the Sentinel has already made the source a replica of
   * itself.
   */
  Optional<Decision> resetOnDuplicateAddress(ReachableServer source) {
    boolean due =
        unannouncedServers().isEmpty() || situation.replicatesFrom(source, source.member());
    return situation.sentinels().where(SentinelState::hasDuplicateAddress).stream()
        .filter(_ -> due && !situation.sentinels().areFailingOver())
        .findFirst()
        .map(unit ->
            new Perform(
                RedisSteps.reset(unit, "%s knows one server under two addresses".formatted(unit))));
  }

  /**
   * Records the Sentinels before they are configured, so that each can be released when it is
   * removed from the spec.
   */
  Optional<Decision> registerSentinels() {
    if (situation.sentinelProtocol() == SentinelProtocol.UNDECIDED) {
      return Optional.empty();
    }
    Facts all = situation.facts();
    for (String unit : situation.spec().sentinel()) {
      all = all.withSentinel(unit);
    }
    return all.equals(situation.facts())
        ? Optional.empty()
        : Optional.of(
            situation.remember(
                all, "the Sentinels in spec.sentinel are now responsible for failover"));
  }

  /**
   * Makes one server announce the spec's address, because Sentinels discover replicas through the
   * source. A replica must reconnect to announce it, and the source rejects writes without
   * replicas, so only one reconnects at a time.
   */
  Optional<Decision> announceAddress() {
    return unannouncedServers().stream()
        .filter(server -> !server.state().isLoading() && !server.state().syncing())
        .filter(server -> !server.state().isLinkUp() || allReplicasConnected())
        .findFirst()
        .map(server -> {
          boolean tls = situation.sentinelProtocol() == SentinelProtocol.TLS;
          Address at = situation.address(server.member(), tls);
          return new Perform(
              RedisSteps.announce(
                  server,
                  at,
                  tls,
                  "%s must announce %s to the Sentinels".formatted(server.name(), at)));
        });
  }

  /** The servers that Sentinels would discover under an address other than the spec's. */
  List<ReachableServer> unannouncedServers() {
    return situation.where(server -> server.belongs() && !situation.isAnnounced(server));
  }

  boolean allReplicasConnected() {
    return !situation.any(
        server -> server.belongs() && !server.state().isMaster() && !server.state().isLinkUp());
  }

  /** Reports problems that only the user can fix. */
  Optional<Decision> awaitUserAction() {
    return situation.hasStandaloneSentinels()
        ? awaitEndOfIsolation().or(this::awaitHealthySentinels)
        : Optional.empty();
  }

  private Optional<Decision> awaitEndOfIsolation() {
    return situation
        .first(server -> !server.belongs() && !server.state().isDetached())
        .map(server ->
            situation.waitFor(
                ("%s is no longer isolated. Sentinels make every server replicate, so they"
                        + " don't support isolation")
                    .formatted(server.name()),
                "set isolated to false, and stop its Unit instead"));
  }

  private Optional<Decision> awaitHealthySentinels() {
    return problem()
        .map(problem ->
            situation.waitFor(
                "every Sentinel monitors the source; " + problem,
                "check that spec.sentinel names running Units that have the servers'"
                    + " password; if you changed an address in the spec, "
                    + REMOVE_SENTINELS_HINT));
  }

  /** Describes the problem of the first unhealthy Sentinel. */
  public Optional<String> problem() {
    Stream<String> named =
        new TreeMap<>(situation.sentinels().readings())
            .entrySet().stream()
                .filter(_ -> situation.hasStandaloneSentinels())
                .flatMap(sentinel -> problem(sentinel).stream());
    Stream<String> removed =
        situation.observation().removedSentinels().keySet().stream()
            .sorted()
            .map(
                ("Sentinel %s was removed from the spec but may still start a failover."
                        + " Restore it or delete it")
                    ::formatted);
    return Stream.concat(named, removed).findFirst();
  }

  private Optional<String> problem(Map.Entry<String, Reading<SentinelState>> sentinel) {
    String unit = sentinel.getKey();
    Reading<SentinelState> reading = sentinel.getValue();
    Optional<Address> source = reading.value().flatMap(SentinelState::source);
    if (situation.sentinelProtocol() != SentinelProtocol.UNDECIDED
        && reading.value().filter(one -> !situation.sentinelProtocol().isUsedBy(one)).isPresent()) {
      return Optional.of(
          "Sentinel %s and the servers don't agree on TLS. Stop and start the Sentinels' UnitSet"
              .formatted(unit));
    }
    if (source.isEmpty()) {
      return Optional.of(
          reading.known()
              ? "Sentinel %s doesn't monitor a source yet".formatted(unit)
              : "Sentinel %s can't be queried: %s".formatted(unit, reading.why()));
    }
    return source
        .filter(at -> situation.members().stream().map(Member::at).noneMatch(at::equals))
        .map(at -> "Sentinel %s monitors %s, which is not in the spec".formatted(unit, at));
  }
}
