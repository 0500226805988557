package io.upm.acceptance.node.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Backs up a Redis Cluster with every type of value on every shard, and restores it with replicas.
 */
@Tag("side-by-side")
@Tag("redis")
class RedisClusterBackupIT {
  private static final String CONTENT =
      """
      SET {@}text "\\x00\\xff\\xf0\\x9f\\x98\\x80" PXAT 4102444800123
      HSET {@}hash "" -9223372036854775808
      RPUSH {@}list 1 1 ""
      SADD {@}set 1 2
      ZADD {@}sorted -inf low 0.1 middle 1e308 high
      PFADD {@}count a b
      XADD {@}stream 5-1 f v
      XGROUP CREATE {@}stream readers 0
      XREADGROUP GROUP readers one STREAMS {@}stream >
      """;

  private static final String FINGERPRINT =
      """
      GET {@}text
      PEXPIRETIME {@}text
      HGETALL {@}hash
      LRANGE {@}list 0 -1
      SMEMBERS {@}set
      ZRANGE {@}sorted 0 -1 WITHSCORES
      PFCOUNT {@}count
      XRANGE {@}stream - +
      XPENDING {@}stream readers
      """;

  @Test
  void restoresEveryShard(@TempDir Path directory) throws IOException {
    try (Cluster cluster = Cluster.inNamespace("acceptance-cluster-backup");
        HostStore store = HostStore.start(cluster.client.getMasterUrl().getHost(), directory)) {
      var upm = new Tool(cluster.namespace);
      store.declareIn(cluster);
      cluster.apply(
          """
          apiVersion: upm.syntropycloud.io/v1alpha2
          kind: UnitSet
          metadata: {name: cache}
          spec: {type: redis, units: 3, storageSize: 1Gi, topology: {mode: cluster}, backup: {store: s3}}
          """);
      cluster.awaitReady("cache", 3);
      cluster.await(
          "the first backup",
          () -> cluster.is("BackupSchedule", "cache-backup", "LastBackupSucceeded"));
      runOnEachShard(upm, "cache", CONTENT);
      List<String> original = runOnEachShard(upm, "cache", FINGERPRINT);
      upm.runInProcess("backup", "cache").expect(0);
      upm.runInProcess("delete", "cache", "--delete-volumes", "--yes").expect(0);

      upm.runInProcess("restore", "copy", "--from", "cache", "--units", "4", "--timeout", "8m")
          .expect(0);

      assertThat(runOnEachShard(upm, "copy", FINGERPRINT))
          .containsExactlyElementsOf(original)
          .contains("(integer) 4102444800123");
    }
  }

  /** The three hash tags are in different thirds of the slots. */
  private static List<String> runOnEachShard(Tool upm, String set, String commands) {
    String input =
        Stream.of("a", "b", "c")
            .map(tag -> commands.replace("@", tag))
            .collect(Collectors.joining());
    return upm.connect(input, set)
        .expect(0)
        .out()
        .lines()
        .filter(line -> !line.matches("-> Redirected.*|\\(.*s\\)"))
        .toList();
  }
}
