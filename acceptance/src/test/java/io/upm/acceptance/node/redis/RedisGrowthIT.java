package io.upm.acceptance.node.redis;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.GrowthScenario;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.RedisLedger;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("redis")
class RedisGrowthIT extends GrowthScenario {
  RedisGrowthIT() {
    super("redis", "replication");
  }

  @Override
  public Ledger client(Cluster cluster, String host) {
    return new RedisLedger(host, secret(cluster, SET + "-secret", "default"));
  }

  @Override
  public boolean writesToOneUnit() {
    return false;
  }
}
