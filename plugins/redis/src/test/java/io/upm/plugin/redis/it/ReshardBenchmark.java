package io.upm.plugin.redis.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.RedisImages;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.RedisClusterClient;

/**
 * UPM migrates slots and {@code redis-cli} migrates them back, in turns, while a client writes.
 * {@code bench/reshard/run} runs this benchmark; the regular build doesn't.
 */
final class ReshardBenchmark {
  private static final int ROUNDS = Integer.getInteger("upm.reshard.rounds", 5);
  private static final int KEYS = Integer.getInteger("upm.reshard.keys", 200_000);
  private static final int SLOTS = 1000;

  /** UPM must reach at least this fraction of redis-cli's speed. */
  private static final double MIN_RELATIVE_SPEED = 0.8;

  private static final Path SECRET = Path.of("run", "secret");

  @Test
  void movesSlotsAsFastAsTheServersOwnTool() throws Exception {
    String image = RedisImages.all().getFirst();
    var units = new ArrayList<RedisUnit>();
    try {
      IntStream.range(0, 3)
          .forEach(at -> units.add(RedisUnit.running(image, RedisEngine.CLUSTER_MODE, at)));
      var loop = new ClusterLoop(units);
      loop.settle(3);
      fill(units);
      var ours = new ArrayList<Long>();
      var theirs = new ArrayList<Long>();
      try (ClusterWriter writer = new ClusterWriter(units)) {
        writer.awaitMore();
        for (int round = 0; round < ROUNDS; round++) {
          String slots = loop.firstSlots("db-0", SLOTS);
          ours.add(millis(() -> loop.move("db-0", "db-1", slots)));
          theirs.add(millis(() -> reshard(units, loop)));
        }
        assertThat(writer.errors()).as("errors of the client").isEmpty();
      }
      double ratio = (double) median(theirs) / median(ours);
      System.out.printf(
          "%d slots with about %d keys, %d rounds: UPM %d ms, redis-cli %d ms (medians); UPM has"
              + " %.0f %% of its speed%n",
          SLOTS, KEYS * SLOTS / 16_384, ROUNDS, median(ours), median(theirs), ratio * 100);
      assertThat(ratio).isGreaterThanOrEqualTo(MIN_RELATIVE_SPEED);
    } finally {
      units.forEach(RedisUnit::close);
    }
  }

  private static void fill(List<RedisUnit> units) {
    try (RedisClusterClient client = ClusterWriter.client(units);
        var pipeline = client.pipelined()) {
      for (int key = 0; key < KEYS; key++) {
        pipeline.set("filling:" + key, "a value of some length, as applications have them");
        if (key % 10_000 == 0) {
          pipeline.sync();
        }
      }
    }
  }

  private static void reshard(List<RedisUnit> units, ClusterLoop loop) throws Exception {
    RedisUnit unit = units.getFirst();
    String password = Optional.ofNullable(unit.passwords().get("admin")).orElseThrow();
    Path secret = unit.box().root().resolve(SECRET);
    Files.write(secret, password.getBytes(StandardCharsets.UTF_8));
    String command =
        "REDISCLI_AUTH=$(cat %s) exec redis-cli --user admin --cluster reshard %s:%d --cluster-yes --cluster-from %s --cluster-to %s --cluster-slots %d"
            .formatted(
                secret,
                unit.endpoint().host(),
                unit.endpoint().port(),
                loop.id("db-1"),
                loop.id("db-0"),
                SLOTS);
    var result = unit.box().exec("0:0", List.of("sh", "-c", command));
    assertThat(result.getExitCode()).as(result::getStdout).isZero();
  }

  /** Something that is timed. */
  @FunctionalInterface
  private interface Work {
    void run() throws Exception;
  }

  private static long millis(Work work) throws Exception {
    long began = System.nanoTime();
    work.run();
    return Duration.ofNanos(System.nanoTime() - began).toMillis();
  }

  private static long median(List<Long> times) {
    return times.stream().sorted().toList().get(times.size() / 2);
  }
}
