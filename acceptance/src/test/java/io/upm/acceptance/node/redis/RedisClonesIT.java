package io.upm.acceptance.node.redis;

import io.upm.acceptance.node.support.BucketCloneScenario;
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
  protected Ledger ledger(String address, String user, String password) {
    return new RedisLedger(address, password);
  }
}
