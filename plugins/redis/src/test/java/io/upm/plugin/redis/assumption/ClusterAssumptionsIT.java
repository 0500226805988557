package io.upm.plugin.redis.assumption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.redis.client.RedisFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the plugin's assumptions about Redis Cluster. */
@ParameterizedClass(name = "{0}")
@MethodSource("io.upm.plugin.redis.assumption.RedisContainerFixture#all")
final class ClusterAssumptionsIT {
  private static final String ELSEWHERE = "127.9.9.9";

  private final RedisContainerFixture bench;

  ClusterAssumptionsIT(RedisContainerFixture bench) {
    this.bench = bench;
  }

  private AskedRedis start() {
    return bench.start("--cluster-enabled", "yes");
  }

  private void meet(AskedRedis one, AskedRedis other) throws RedisFailure {
    one.call("CLUSTER", "MEET", bench.box().address(), String.valueOf(other.port()));
  }

  private static String myself(AskedRedis server) throws RedisFailure {
    return server
        .call("CLUSTER", "NODES")
        .lines()
        .filter(line -> line.contains("myself"))
        .findFirst()
        .orElseThrow();
  }

  /** cluster.c, clusterProcessPacket: the sender of a MEET is added without authentication. */
  @Test
  void whoeverIsMetIsTakenInWhateverItsPassword() throws RedisFailure {
    AskedRedis one = start();
    AskedRedis other = start();
    for (AskedRedis server : new AskedRedis[] {one, other}) {
      server.call("CONFIG", "SET", "requirepass", String.valueOf(server.port()));
    }

    meet(one, other);

    await()
        .atMost(AskedRedis.PATIENCE)
        .until(() ->
            one.call("CLUSTER", "INFO").contains("cluster_known_nodes:2")
                && other.call("CLUSTER", "INFO").contains("cluster_known_nodes:2"));
  }

  /** cluster.c: "We use incoming MEET messages in order to set the address for 'myself'". */
  @Test
  void aServerIsWhereItWasBeforeItsRestartUntilItIsMet() throws Exception {
    AskedRedis server = start();
    AskedRedis other = start();
    meet(other, server);
    await().atMost(AskedRedis.PATIENCE).until(() -> myself(server).contains(bench.box().address()));
    server.stop();
    moveAway(server.directory().resolve("nodes.conf"));

    server.start("--cluster-enabled", "yes");
    assertThat(myself(server)).contains(" %s:%d@".formatted(ELSEWHERE, server.port()));

    meet(other, server);
    await().atMost(AskedRedis.PATIENCE).until(() -> myself(server).contains(bench.box().address()));
  }

  private static void moveAway(Path nodes) throws IOException {
    String text = Files.readString(nodes);
    Files.writeString(
        nodes, text.replaceAll("(?m)^(\\w+) [^:]*(:.*myself)", "$1 " + ELSEWHERE + "$2"));
  }
}
