package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.replication.RedisSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Makes the servers follow the {@link SentinelProtocol}. Has no side effects.
 *
 * <p>The servers switch to TLS only once the Sentinels and all replicas can verify each of them.
 * The replicas then reconnect one at a time. A Sentinel with the other protocol monitors nothing,
 * because it would point the replicas at a port that they can't use.
 */
record SentinelTls(RedisSituation situation) {
  private static final String WITHOUT_TLS =
      "; or set peer_tls to off in the Sentinels' UnitSet, and stop and start it";

  /** Records a change of the Sentinels' protocol, if the servers can follow it. */
  Optional<Decision> recordProtocol() {
    return SentinelProtocol.observed(situation)
        .filter(_ -> situation.hasStandaloneSentinels())
        .map(SentinelProtocol.TLS::equals)
        .filter(tls -> tls != situation.facts().sentinelsUseTls())
        .filter(tls -> !tls || awaitVerifiableServers().isEmpty())
        .map(tls ->
            situation.remember(
                situation.facts().withSentinelTls(tls),
                "the Sentinels connect %s TLS".formatted(tls ? "with" : "without")));
  }

  /** Whether a Sentinel may monitor the source. */
  boolean hasServersProtocol(SentinelState sentinel) {
    return !situation.hasStandaloneSentinels() || situation.sentinelProtocol().isUsedBy(sentinel);
  }

  Optional<Decision> releaseOtherProtocol() {
    return situation
        .sentinels()
        .where(one -> !hasServersProtocol(one) && one.source().isPresent() && !one.failingOver())
        .stream()
        .filter(_ -> situation.sentinelProtocol() != SentinelProtocol.UNDECIDED)
        .findFirst()
        .map(unit ->
            new Perform(
                RedisSteps.releaseSentinel(
                    unit, "%s and the servers don't agree on TLS".formatted(unit))));
  }

  /** Repoints a replica that uses the other protocol, or the other protocol's port. */
  Optional<Decision> switchReplica(ReachableServer source) {
    if (situation.spec().monitor().isEmpty()
        && situation.sentinelProtocol() == SentinelProtocol.UNDECIDED) {
      return Optional.empty();
    }
    boolean allConnected = new StandaloneSentinels(situation).allReplicasConnected();
    return situation
        .first(server ->
            hasOtherProtocol(server, source) && (allConnected || !server.state().isLinkUp()))
        .map(server -> {
          boolean tls = situation.shouldUseTls(server, source);
          return new Perform(
              RedisSteps.replicate(
                  server,
                  source,
                  situation,
                  "%s must replicate %s TLS, as the Sentinels connect"
                      .formatted(server.name(), tls ? "with" : "without")));
        });
  }

  private boolean hasOtherProtocol(ReachableServer server, ReachableServer source) {
    Address upstream = server.state().upstream().orElse(Address.NO_SOURCE);
    boolean atTlsPort = situation.isTlsAddress(upstream, source.member());
    boolean tls = situation.shouldUseTls(server, source);
    return (atTlsPort || situation.canonicalAddress(upstream).equals(source.member().at()))
        && !server.name().equals(source.name())
        && (server.state().tls().used() != tls || atTlsPort != tls);
  }

  /** Waits while the Sentinels can't connect to the servers. */
  Optional<Decision> awaitMatchingServers(ReachableServer source) {
    Optional<SentinelProtocol> observed =
        SentinelProtocol.observed(situation).filter(_ -> situation.hasStandaloneSentinels());
    if (observed.equals(Optional.of(SentinelProtocol.TLS))) {
      return situation.facts().sentinelsUseTls() ? Optional.empty() : awaitVerifiableServers();
    }
    return observed
        .filter(_ -> source.state().tls().required())
        .map(_ ->
            situation.waitFor(
                "%s accepts the Sentinels, which connect without TLS".formatted(source.name()),
                "give the Sentinels' UnitSet a certificate and peer_tls, and stop and start it;"
                    + " or remove require_tls and peer_tls from the servers' parameters"));
  }

  private Optional<Decision> awaitVerifiableServers() {
    List<ReachableServer> servers = situation.where(ReachableServer::belongs);
    return servers.stream().flatMap(one -> awaitVerifiable(one, servers).stream()).findFirst();
  }

  private Optional<Decision> awaitVerifiable(ReachableServer server, List<ReachableServer> all) {
    String name = server.name();
    if (server.state().tls().port() == 0) {
      return Optional.of(
          situation.waitFor(
              "%s has a certificate, because the Sentinels connect with TLS".formatted(name),
              "set spec.tls.enabled to true in its UnitSet" + WITHOUT_TLS));
    }
    if (!server.member().announcesTls()) {
      return Optional.of(
          situation.waitFor(
              "%s has an announceTlsPort, because the Sentinels connect with TLS".formatted(name),
              "set it to the port of announceHost that leads to port %d%s"
                  .formatted(server.state().tls().port(), WITHOUT_TLS)));
    }
    if (!all.stream().allMatch(replica -> RedisSituation.canVerify(replica, server))) {
      return Optional.of(
          situation.waitFor(
              "all servers trust the CA of %s, because the Sentinels need TLS".formatted(name),
              "give their UnitSets certificates of one CA" + WITHOUT_TLS));
    }
    var cas = server.state().tls().authorities();
    return situation
        .sentinels()
        .where(
            one -> one.usesTls() && !cas.isEmpty() && Collections.disjoint(one.authorities(), cas))
        .stream()
        .findFirst()
        .map(unit ->
            situation.waitFor(
                "Sentinel %s trusts the CA of %s".formatted(unit, name),
                "UPM adds it to a default certificate within three minutes; add it to ca.crt of"
                    + " your own"));
  }
}
