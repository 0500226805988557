package io.upm.plugin.redis.replication;

import io.upm.spi.topology.Decision;

/** Hands a decision to the rules for whoever performs failovers: Sentinels or UPM. */
final class RedisFailoverModes {
  private RedisFailoverModes() {}

  static Decision decide(RedisSituation situation) {
    return new StandaloneSentinels(situation)
        .releaseRemovedSentinels()
        .orElseGet(() -> decideByMode(situation));
  }

  private static Decision decideByMode(RedisSituation situation) {
    if (situation.hasManagedSentinels()) {
      return SentinelsDuringImport.decide(situation)
          .orElseGet(() -> ManagedSentinels.decide(situation));
    }
    return situation.spec().sentinel().isEmpty()
        ? RedisDecide.decide(situation)
        : ExternalSentinels.decide(situation);
  }
}
