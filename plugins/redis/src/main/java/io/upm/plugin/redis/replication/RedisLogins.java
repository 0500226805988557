package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.client.FirstPassword;
import io.upm.plugin.kit.client.KnownTls;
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
import java.time.Duration;
import java.util.Optional;

/** Opens sessions with servers that may not have the Secret's current password yet. */
public final class RedisLogins {
  /** The purpose of the credential that manages topologies. */
  public static final String MANAGEMENT = "redis";

  private RedisLogins() {}

  /** Logs in to a node's server. One that UPM doesn't run is reached only without TLS. */
  public static RedisSession session(Node server, Credential credential, Duration timeout)
      throws RedisFailure {
    TlsAccess tls =
        requiredTlsPort(server)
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
    boolean unreported =
        node.managed()
            && node.attendant().isEmpty()
            && node.fact(RedisHealthFacts.RUN_ID).isEmpty();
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
                .filter(_ ->
                    node.fact(RedisHealthFacts.RUN_ID).isEmpty() && KnownTls.isRequired(node)));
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
