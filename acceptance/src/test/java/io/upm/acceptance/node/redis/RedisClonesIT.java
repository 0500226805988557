package io.upm.acceptance.node.redis;

import io.upm.acceptance.node.support.BucketCloneScenario;
import io.upm.acceptance.node.support.GrowthScenario;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.RedisLedger;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("redis")
class RedisClonesIT extends BucketCloneScenario {
  RedisClonesIT() {
    super("redis");
  }

  @Override
  protected Ledger ledger(String set) {
    return new RedisLedger(
        cluster.podAddress(set + "-0"), GrowthScenario.secret(cluster, set + "-secret", "default"));
  }
}
