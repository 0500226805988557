package io.upm.plugin.redis.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisImages;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.testkit.DataSafety;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Three real servers go through setup, a switchover, a kill and a freeze, under writes. */
final class RedisReplicationIT {
  static List<String> images() {
    return RedisImages.newestUnlessLong();
  }

  @ParameterizedTest
  @MethodSource("images")
  void whatReplicasConfirmedOutlivesEverySource(String image) throws Exception {
    var units = new ArrayList<RedisUnit>();
    try {
      IntStream.range(0, 3).forEach(at -> units.add(RedisUnit.running(image, "replication", at)));
      var loop = new RedisLoop(units);
      RedisUnit first = units.getFirst();
      DataSafety.verify(
          "a server refuses writes until it is the source",
          () ->
              assertThatThrownBy(() -> first.call("SET", "too", "early"))
                  .hasMessageContaining("READONLY"));
      loop.settle();
      assertThat(loop.memory().source()).contains("db-0");
      assertThat(loop.reportedWritable).containsExactly("db-0");
      keepVolumesWhileSnapshotsFail(loop, first);

      try (RedisWriter writer = new RedisWriter(units)) {
        writer.awaitMore();
        handOver(loop, units, writer);
        kill(loop, units, writer);
        freeze(loop, units, writer);
        writer.close();
        RedisUnit source = source(loop, units);
        writer.assertNoConfirmedWriteLost(source, loop);
        System.out.println(image + ": " + writer);
      }
    } finally {
      units.forEach(RedisUnit::close);
    }
  }

  private static RedisUnit source(RedisLoop loop, List<RedisUnit> units) {
    String name = loop.memory().source().orElseThrow();
    return units.get(Integer.parseInt(name.substring(3)));
  }

  /** In a switchover, clients only have to reconnect, and no write is lost. */
  private static void handOver(RedisLoop loop, List<RedisUnit> units, RedisWriter writer)
      throws Exception {
    writer.measure("handed over");
    loop.relieve("db-0");
    loop.settle();
    writer.awaitMore();

    assertThat(loop.memory().source()).contains("db-1");
    writer.assertNoAcknowledgedWriteLost(units.get(1));
    assertThat(units.get(1).call("INFO", "stats")).contains("sync_full:0");
  }

  private static void kill(RedisLoop loop, List<RedisUnit> units, RedisWriter writer) {
    writer.measure("killed");
    units.get(1).kill();
    loop.settleWithoutOne();
    assertThat(loop.reportedWritable).endsWith(loop.memory().source().orElseThrow());
    writer.awaitMore();
    units.get(1).start();
    loop.settle();

    assertThat(loop.memory().source()).isNotEqualTo(java.util.Optional.of("db-1"));
  }

  /** The frozen server still acts as the source when it thaws, and clients still write to it. */
  private static void freeze(RedisLoop loop, List<RedisUnit> units, RedisWriter writer)
      throws RedisFailure {
    RedisUnit old = source(loop, units);
    writer.measure("frozen");
    try (RedisSession stale = old.session("admin")) {
      old.freeze();
      loop.settleWithoutOne();
      writer.awaitMore();
      old.thaw();

      DataSafety.verify(
          "the old source refuses writes after it thaws",
          () ->
              assertThatThrownBy(
                      () -> {
                        // The server may accept the first write before it counts its replicas, but
                        // no replica confirms it.
                        String confirmed = taken(stale);
                        assertThat(confirmed).isIn("0", "");
                        long began = System.nanoTime();
                        while (System.nanoTime() - began < RedisUnit.PATIENCE.toNanos()) {
                          taken(stale);
                        }
                      })
                  .hasMessageMatching("(NOREPLICAS|READONLY).*"));
    }
    loop.settle();
    assertThat(loop.memory().source()).isNotEqualTo(java.util.Optional.of(old.endpoint().name()));
  }

  private static String taken(RedisSession stale) throws RedisFailure {
    stale.call("SET", "stale", "1");
    return stale.call("WAIT", "1", "100");
  }

  private static void keepVolumesWhileSnapshotsFail(RedisLoop loop, RedisUnit source)
      throws IOException {
    assertThat(loop.askBeforeReplacing("db-2")).isEmpty();
    // No snapshot can be renamed to a directory.
    Path snapshot =
        RedisDataLayout.of(source.instance()).server().resolve(RedisDataLayout.SNAPSHOT);
    Files.deleteIfExists(snapshot);
    Files.createDirectory(snapshot);
    source.call("BGSAVE", "SCHEDULE");
    await().until(() -> loop.askBeforeReplacing("db-2").orElse("").contains("run BGSAVE"));

    Files.delete(snapshot);
    source.call("BGSAVE", "SCHEDULE");
    await().until(() -> loop.askBeforeReplacing("db-2").isEmpty());
  }
}
