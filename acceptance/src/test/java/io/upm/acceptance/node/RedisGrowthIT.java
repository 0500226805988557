package io.upm.acceptance.node;

import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("redis")
class RedisGrowthIT extends GrowthScenario {
  RedisGrowthIT() {
    super("redis", "replication");
  }

  @Override
  Ledger client(Cluster cluster, String host) {
    return new RedisLedger(host, secret(cluster, SET + "-secret", "default"));
  }

  @Override
  boolean writesToOneUnit() {
    return false;
  }
}
