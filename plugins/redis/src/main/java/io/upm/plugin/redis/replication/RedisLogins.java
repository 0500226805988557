package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.client.FirstPassword;
import io.upm.plugin.kit.topology.GuardedStep;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisFailure.Kind;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Endpoint;
import java.time.Duration;
import java.util.Optional;

/** Opens sessions with servers that may not have the Secret's current password yet. */
public final class RedisLogins {
  /** The purpose of the credential that manages topologies. */
  public static final String MANAGEMENT = "redis";

  private RedisLogins() {}

  /** Logs in with the current password, and falls back to previous ones. */
  public static RedisSession session(Endpoint endpoint, Credential credential, Duration timeout)
      throws RedisFailure {
    // The timeout applies to each reply, for the whole session.
    return new FirstPassword<>(RedisFailure.class, failure -> failure.kind() == Kind.LOGIN)
        .open(
            credential,
            timeout,
            (password, left) ->
                RedisSession.open(
                    new RedisLogin(endpoint.host(), endpoint.port(), credential.user(), password),
                    timeout));
  }

  /** Describes why a step failed, for {@link GuardedStep}. */
  public static Optional<String> explain(Exception failure) {
    return failure instanceof RedisFailure redisFailure
        ? Optional.of(redisFailure.message())
        : Optional.empty();
  }
}
