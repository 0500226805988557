package io.upm.acceptance.node.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.Replicated;
import io.upm.acceptance.node.support.ReplicatedSet;
import io.upm.acceptance.node.support.SmokeScenario;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Tag;

/**
 * Runs the smoke test on Valkey. It runs alone, because Redis' smoke test has the same namespace.
 */
@Tag("redis")
@Tag("valkey-9")
class ValkeyIT extends SmokeScenario {
  ValkeyIT() {
    super("redis", "carts", "RedisReplication");
  }

  @Override
  public String manifest() throws IOException {
    return example("redis-valkey.yaml");
  }

  @Override
  public Ledger client(Cluster cluster) {
    return new ReplicatedSet(cluster, setName, Replicated.REDIS).ledger();
  }

  @Override
  public void afterRecovery(Cluster cluster, String killedPod, Set<Long> acknowledged)
      throws Exception {
    assertThat(cluster.exec(primary(cluster), "redis", "valkey-server", "--version"))
        .contains("v=9.");
    String asRedis =
        withSmallCpuRequest(manifest())
            .replace("edition: valkey", "edition: community\n  version: \"8.8.0\"");

    assertThatThrownBy(() -> cluster.apply(asRedis))
        .hasMessageContaining("can't safely read the data of Valkey 9.");
  }
}
