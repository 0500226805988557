package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.client.FirstPassword;
import io.upm.plugin.kit.client.ReportedCas;
import io.upm.plugin.kit.topology.GuardedStep;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisFailure.Kind;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.client.TlsAccess;
import io.upm.plugin.redis.engine.RedisHealthFacts;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeTls;
import java.time.Duration;
import java.util.Optional;

/** Opens sessions with servers that may not have the Secret's current password yet. */
public final class RedisLogins {
  /** The purpose of the credential that manages topologies. */
  public static final String MANAGEMENT = "redis";

  private RedisLogins() {}

  /**
   * Logs in to a source or replica. If its set verifies certificates, a missing report is no reason
   * to use the plain port.
   */
  public static RedisSession session(Node server, Credential credential, Duration timeout)
      throws RedisFailure {
    Optional<Integer> tlsPort =
        requiredTlsPort(server)
            .or(() ->
                Optional.of(RedisEngine.TLS.number())
                    .filter(_ -> isUnreported(server) && ReportedCas.of(server).isPresent()));
    return session(server, tlsPort, credential, timeout);
  }

  /** Logs in to a cluster member as its peers do, because it answers with ports of that kind. */
  public static RedisSession clusterSession(Node member, Credential credential, Duration timeout)
      throws RedisFailure {
    return session(member, requiredTlsPort(member), credential, timeout);
  }

  private static boolean isUnreported(Node node) {
    return node.fact(RedisHealthFacts.RUN_ID).isEmpty();
  }

  /** A server that UPM doesn't run is reached only without TLS. */
  private static RedisSession session(
      Node server, Optional<Integer> tlsPort, Credential credential, Duration timeout)
      throws RedisFailure {
    TlsAccess tls =
        tlsPort
            .map(TlsAccess::requiredAt)
            .orElse(
                server.managed() ? TlsAccess.possibleAt(RedisEngine.TLS.number()) : TlsAccess.NONE);
    return session(
        server.endpoint(), tls.verifiedWith(ReportedCas.of(server)), credential, timeout);
  }

  /**
   * Logs in at another port of a node, such as its Sentinel's. It has TLS if the node requires
   * that.
   */
  public static RedisSession sessionAt(
      Node node, Endpoint address, Credential credential, Duration timeout) throws RedisFailure {
    boolean required = requiredTlsPort(node).isPresent();
    boolean unreported = node.managed() && isUnreported(node);
    return session(
        address,
        required || unreported
            ? new TlsAccess(address.port(), required, ReportedCas.of(node))
            : TlsAccess.NONE,
        credential,
        timeout);
  }

  private static Optional<Integer> requiredTlsPort(Node node) {
    return node.fact(RedisHealthFacts.REQUIRED_TLS_PORT)
        .map(Integer::valueOf)
        // Without a report, whoever answers on the plain port would get the password.
        .or(() ->
            Optional.of(RedisEngine.TLS.number())
                .filter(
                    _ -> isUnreported(node) && node.tls().filter(NodeTls::required).isPresent()));
  }

  /** Logs in with the current password, and falls back to previous ones. */
  private static RedisSession session(
      Endpoint endpoint, TlsAccess tls, Credential credential, Duration timeout)
      throws RedisFailure {
    // The timeout applies to each reply, for the whole session.
    return new FirstPassword<>(RedisFailure.class, failure -> failure.kind() == Kind.LOGIN)
        .open(
            credential,
            timeout,
            (password, left) ->
                RedisSession.open(
                    new RedisLogin(
                        endpoint.host(), endpoint.port(), credential.user(), password, tls),
                    timeout));
  }

  /** Describes why a step failed, for {@link GuardedStep}. */
  public static Optional<String> explain(Exception failure) {
    return failure instanceof RedisFailure redisFailure
        ? Optional.of(redisFailure.message())
        : Optional.empty();
  }
}
