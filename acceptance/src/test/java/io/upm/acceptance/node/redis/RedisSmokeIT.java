package io.upm.acceptance.node.redis;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.Replicated;
import io.upm.acceptance.node.support.ReplicatedSet;
import io.upm.acceptance.node.support.SmokeScenario;
import java.io.IOException;
import java.util.Optional;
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
  public String manifest() throws IOException {
    return example("redis-replication.yaml");
  }

  @Override
  public Ledger client(Cluster cluster) {
    return new ReplicatedSet(cluster, setName, Replicated.REDIS).ledger();
  }

  @Override
  public Optional<String> activityTitle() {
    return Optional.of("Clients");
  }
}
