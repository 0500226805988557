package io.upm.acceptance.node.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Backs up a Redis Cluster with every type of value on every shard, and restores it with replicas.
 */
@Tag("side-by-side")
@Tag("redis")
class RedisClusterBackupIT {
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
      RedisAwkwardData.create(upm, "cache");
      List<String> original = RedisAwkwardData.fingerprint(upm, "cache");
      upm.runInProcess("backup", "cache").expect(0);
      upm.runInProcess("delete", "cache", "--delete-volumes", "--yes").expect(0);

      upm.runInProcess("restore", "copy", "--from", "cache", "--units", "4", "--timeout", "8m")
          .expect(0);

      assertThat(RedisAwkwardData.fingerprint(upm, "copy"))
          .containsExactlyElementsOf(original)
          .contains("(integer) 4102444800123");
    }
  }
}
