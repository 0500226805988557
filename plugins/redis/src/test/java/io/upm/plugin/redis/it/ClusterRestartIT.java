package io.upm.plugin.redis.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisImages;
import io.upm.testkit.DataSafety;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.RedisClusterClient;

/** What Redis Cluster does with addresses and keys when its servers are restarted. */
final class ClusterRestartIT {
  private static final int KEYS = 100;

  static List<String> images() {
    return RedisImages.oldestUnlessLong();
  }

  @ParameterizedTest
  @MethodSource("images")
  void healsAndKeepsItsKeys(String image) {
    var units = new ArrayList<RedisUnit>();
    try {
      IntStream.range(0, 6).forEach(at -> units.add(ClusterIT.member(image, at)));
      var loop = new ClusterLoop(units);
      loop.settle(6);
      try (RedisClusterClient client = ClusterWriter.client(units)) {
        IntStream.range(0, KEYS).forEach(at -> client.set("key:" + at, "value"));
      }

      restartAllElsewhere(units);
      loop.settle(6);
      assertThat(units).allMatch(ClusterRestartIT::tellsWhereItIs);
      DataSafety.verify(
          "the cluster has every key after the restart",
          () -> assertThat(keys(units, loop)).isEqualTo(KEYS));

      killWithoutLog(source(units, loop));
      loop.settle(6);
      DataSafety.verify(
          "the cluster has every key after the restart",
          () -> assertThat(keys(units, loop)).isEqualTo(KEYS));
    } finally {
      units.forEach(RedisUnit::close);
    }
  }

  /**
   * A server keeps its own old address in nodes.conf until it gets a MEET (cluster.c: "We use
   * incoming MEET messages in order to set the address for 'myself'"). The test rewrites the file
   * as if all servers had been at an address that is now unused.
   */
  private static void restartAllElsewhere(List<RedisUnit> units) {
    units.forEach(ClusterRestartIT::stop);
    for (RedisUnit unit : units) {
      Path nodes = RedisDataLayout.of(unit.instance()).nodes();
      try {
        String text = Files.readString(nodes);
        Files.writeString(nodes, text.replaceAll("(?m)^(\\w+) [^ ,]+@\\d+", "$1 127.0.0.1:1@2"));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    // Replicas aren't ready until they learn the new addresses of their masters.
    units.forEach(unit -> unit.box().start(unit.lifecycle().start(unit.instance())));
  }

  /** A replica that has just synced refuses to shut down until it has persisted its data. */
  private static void stop(RedisUnit unit) {
    await()
        .atMost(RedisUnit.PATIENCE)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> {
          unit.box().signal("TERM");
          return !unit.box().isRunning();
        });
  }

  private static boolean tellsWhereItIs(RedisUnit unit) {
    return unit.call("CLUSTER", "NODES")
        .lines()
        .filter(line -> line.contains("myself"))
        .allMatch(line -> line.contains(" %s:".formatted(unit.box().address())));
  }

  /**
   * The server comes back empty before the others detect the failure, and its replica would delete
   * its own keys (redis.io, "Safety of replication when master has persistence turned off").
   */
  private static void killWithoutLog(RedisUnit unit) {
    unit.configure(Map.of("appendonly", "no"));
    unit.kill();
    unit.start();
  }

  private static RedisUnit source(List<RedisUnit> units, ClusterLoop loop) {
    return sources(units, loop).getFirst();
  }

  private static List<RedisUnit> sources(List<RedisUnit> units, ClusterLoop loop) {
    return units.stream()
        .filter(unit -> loop.role(unit.endpoint().name()).equals("Source"))
        .toList();
  }

  private static long keys(List<RedisUnit> units, ClusterLoop loop) {
    return sources(units, loop).stream()
        .mapToLong(unit -> Long.parseLong(unit.call("DBSIZE")))
        .sum();
  }
}
