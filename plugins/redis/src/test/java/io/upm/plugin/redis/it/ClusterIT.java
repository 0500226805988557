package io.upm.plugin.redis.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.redis.RedisImages;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.testkit.DataSafety;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A cluster of real servers is created, loses a server, and scales out and in, under writes. */
final class ClusterIT {
  /** The timeout is shorter than in production, because the test kills a server. */
  private static final Map<String, String> PARAMETERS = Map.of("cluster-node-timeout", "2000");

  private static final String LIBRARY =
      "#!lua name=answers\nredis.register_function('answer', function() return 42 end)";

  static List<String> images() {
    return RedisImages.newestUnlessLong();
  }

  @ParameterizedTest
  @MethodSource("images")
  void keepsEveryKeyWhateverChanges(String image) throws Exception {
    var units = new ArrayList<RedisUnit>();
    try {
      IntStream.range(0, 6).forEach(at -> units.add(member(image, at)));
      var loop = new ClusterLoop(units);
      loop.settle(6);
      assertThat(loop.report().message()).isEqualTo("3 shards serve all 16384 slots");
      assertThat(loop.role("db-3")).isEqualTo("Replica");

      try (ClusterWriter writer = new ClusterWriter(units)) {
        writer.awaitMore();
        stop(loop, units.get(0), writer);
        kill(loop, units.get(1), writer);
        resize(loop, units, image, writer);
        writer.end();
        List<Integer> lost = writer.lost();
        DataSafety.verify(
            "the cluster has every key that a replica confirmed",
            () -> assertThat(lost).as(loop::toString).isEmpty());
        System.out.printf("%s: %d keys%n", image, writer.written());
      }
    } finally {
      units.forEach(RedisUnit::close);
    }
  }

  static RedisUnit member(String image, int ordinal) {
    RedisUnit unit = RedisUnit.make(image, "cluster", ordinal);
    unit.configure(PARAMETERS);
    unit.lifecycle().initialize(unit.instance());
    unit.start();
    return unit;
  }

  /** Stops a source as the agent does: its replica takes over first. */
  private static void stop(ClusterLoop loop, RedisUnit unit, ClusterWriter writer) {
    writer.gap();
    unit.lifecycle().stop(unit.instance(), Duration.ofSeconds(30));
    assertThat(loop.role("db-0")).isEqualTo("Replica");
    assertThat(loop.role("db-3")).isEqualTo("Source");
    writer.awaitMore();
    assertThat(writer.errors()).isEmpty();
    System.out.println("longest gap of a planned stop: " + writer.gap());
    unit.stop();
    unit.start();
    loop.settle(6);
  }

  private static void kill(ClusterLoop loop, RedisUnit unit, ClusterWriter writer) {
    unit.kill();
    Awaitility.await()
        .atMost(RedisUnit.PATIENCE)
        .untilAsserted(() -> assertThat(loop.role("db-4")).isEqualTo("Source"));
    writer.awaitMore();
    System.out.println("longest gap of a kill: " + writer.gap());
    unit.start();
    loop.settle(6);
    assertThat(loop.role("db-1")).isEqualTo("Replica");
  }

  private static void resize(
      ClusterLoop loop, List<RedisUnit> units, String image, ClusterWriter writer)
      throws RedisFailure {
    writer.awaitMore();
    writer.errors();
    units.stream()
        .filter(unit -> loop.role(unit.endpoint().name()).equals("Source"))
        .forEach(unit -> unit.call("FUNCTION", "LOAD", LIBRARY));
    units.add(member(image, 6));
    units.add(member(image, 7));
    loop.settle(8);
    assertThat(loop.report().message()).startsWith("4 shards");
    assertThat(loop.report().nodes()).filteredOn(node -> node.role().equals("Source")).hasSize(4);
    // Functions aren't keys, so they don't migrate with slots (redis.io, "Functions in cluster").
    assertThat(units.get(6).call("FUNCTION", "LIST")).contains("answers");

    loop.settle(6);
    assertThat(writer.errors()).as(loop::toString).isEmpty();
    try (RedisSession session = units.get(6).session("admin")) {
      assertThat(session.info().keys()).isZero();
    }
    assertThat(units.getFirst().call("CLUSTER", "INFO")).contains("cluster_known_nodes:6");
  }
}
