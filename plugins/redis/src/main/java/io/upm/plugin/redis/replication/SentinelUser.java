package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.account.SentinelAccount;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Node;
import java.util.List;
import java.util.Optional;

/**
 * The user that Sentinels should log in as. A server that rejects the login seems down to them, so
 * they get their own account only when every node has it.
 */
public enum SentinelUser {
  OWN_ACCOUNT,
  /** A node is external. */
  ADMINISTRATOR,
  /** A node has not reported, so each Sentinel keeps its user. */
  UNCHANGED;

  public static SentinelUser desiredFor(List<Node> nodes) {
    if (nodes.stream().anyMatch(node -> !node.managed())) {
      return ADMINISTRATOR;
    }
    return nodes.stream()
            .allMatch(node -> node.fact(SentinelAccount.FACT).equals(Optional.of("true")))
        ? OWN_ACCOUNT
        : UNCHANGED;
  }

  boolean isUsedBy(RedisSession sentinel) throws RedisFailure {
    return this == UNCHANGED || SentinelAccount.isUsedBy(sentinel) == (this == OWN_ACCOUNT);
  }

  /** Returns the login for the Sentinel with which the administrator has this session. */
  Credential loginFor(RedisSession sentinel) throws RedisFailure {
    return this == OWN_ACCOUNT || (this == UNCHANGED && SentinelAccount.isUsedBy(sentinel))
        ? new Credential(SentinelAccount.USER, SentinelAccount.password(sentinel.password()))
        : new Credential(sentinel.user(), sentinel.password());
  }
}
