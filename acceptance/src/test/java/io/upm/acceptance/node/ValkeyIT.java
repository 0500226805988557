package io.upm.acceptance.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
  String manifest() throws IOException {
    return example("redis-valkey.yaml");
  }

  @Override
  Ledger client(Cluster cluster) {
    return new ReplicatedSet(cluster, setName, Replicated.REDIS).ledger();
  }

  @Override
  void afterRecovery(Cluster cluster, String killedPod, Set<Long> acknowledged) throws Exception {
    assertThat(cluster.exec(primary(cluster), "redis", "valkey-server", "--version"))
        .contains("v=9.");
    String asRedis =
        withSmallCpuRequest(manifest())
            .replace("edition: valkey", "edition: community\n  version: \"8.8.0\"");

    assertThatThrownBy(() -> cluster.apply(asRedis))
        .hasMessageContaining("can't safely read the data of Valkey 9.");
  }
}
