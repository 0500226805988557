package io.upm.plugin.redis;

import io.upm.spi.engine.SelfTestProfile;

/** The statements of {@code upm selftest}. Each row is a key. */
final class RedisSelfTestStatements {
  /** Only a write that {@code WAIT} confirms for at least one replica survives a failover. */
  private static final String REPLICATED = "\\(integer\\) [1-9]";

  private RedisSelfTestStatements() {}

  static SelfTestProfile profile() {
    return SelfTestProfile.of(
        /* setup= */ "",
        new SelfTestProfile.Write("{rows}\nWAIT 1 5000", "SET {row} 1", REPLICATED),
        "KEYS *");
  }
}
