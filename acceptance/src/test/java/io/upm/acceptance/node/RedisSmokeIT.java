package io.upm.acceptance.node;

import java.io.IOException;
import org.junit.jupiter.api.Tag;

/** Runs the smoke test on Redis. A write counts as acknowledged once {@code WAIT 1} confirms it. */
@Tag("quick")
@Tag("side-by-side")
@Tag("redis")
class RedisSmokeIT extends SmokeScenario {
  RedisSmokeIT() {
    super("redis", "sessions", "RedisReplication");
  }

  @Override
  String manifest() throws IOException {
    return example("redis-replication.yaml");
  }

  @Override
  Ledger client(Cluster cluster) {
    return new ReplicatedSet(cluster, setName, Replicated.REDIS).ledger();
  }
}
