package io.upm.plugin.redis.replication;

import java.util.Optional;

/**
 * Whether the Sentinels that are Units of their own use TLS. A Sentinel knows one port of each
 * server, and gives it to replicas and clients, so the servers must use the same protocol.
 */
public enum SentinelProtocol {
  PLAIN,
  TLS,
  /** There are no such Sentinels, or none is configured yet. The servers are left as they are. */
  UNDECIDED;

  /** Returns the protocol that the servers have to use. */
  public static SentinelProtocol of(RedisSituation situation) {
    if (!situation.hasStandaloneSentinels()) {
      return UNDECIDED;
    }
    if (situation.facts().sentinelsUseTls()) {
      return TLS;
    }
    return areRegistered(situation) || observed(situation).equals(Optional.of(PLAIN))
        ? PLAIN
        : UNDECIDED;
  }

  /**
   * Returns the protocol of a majority of the Sentinels, because only they can perform a failover.
   * Before any is configured, those that are reachable decide if they agree.
   */
  static Optional<SentinelProtocol> observed(RedisSituation situation) {
    Sentinels sentinels = situation.sentinels();
    int tls = sentinels.where(SentinelState::usesTls).size();
    int plain = sentinels.where(one -> !one.usesTls()).size();
    int needed = areRegistered(situation) || (tls > 0 && plain > 0) ? sentinels.quorum() : 1;
    if (tls >= needed) {
      return Optional.of(TLS);
    }
    return plain >= needed ? Optional.of(PLAIN) : Optional.empty();
  }

  private static boolean areRegistered(RedisSituation situation) {
    return situation.spec().sentinel().stream().anyMatch(situation.facts().sentinels()::contains);
  }

  boolean isUsedBy(SentinelState sentinel) {
    return this == (sentinel.usesTls() ? TLS : PLAIN);
  }
}
