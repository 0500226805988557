package io.upm.acceptance.node.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.GrowthScenario;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.RedisLedger;
import io.upm.acceptance.node.support.Tool;
import io.upm.acceptance.node.support.ZookeeperLedger;
import io.upm.acceptance.node.support.ZookeeperLogin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clones of the engines that take no volume snapshots. */
@Tag("side-by-side")
@Tag("redis")
@Tag("zookeeper")
class BucketClonesIT {
  private Cluster cluster;
  private String engine;

  @ParameterizedTest
  @ValueSource(strings = {"redis", "zookeeper"})
  void cloneHasThePresentDataAndItsOwnPassword(String type, @TempDir Path bucket) throws Exception {
    engine = type;
    cluster = Cluster.inNamespace("acceptance-bucket-clone-" + engine);
    try (var store = HostStore.start(cluster.client.getMasterUrl().getHost(), bucket);
        var _ = cluster) {
      store.declareIn(cluster);
      cluster.apply(
          """
          apiVersion: upm.syntropycloud.io/v1alpha2
          kind: UnitSet
          metadata: {name: orders}
          spec: {type: %s, units: 1, backup: {store: s3}}
          """
              .formatted(engine));
      cluster.awaitReady("orders", 1);
      var tool = new Tool(cluster.namespace);
      write("orders", 1);

      assertThat(tool.runInProcess("clone", "orders", "dev").expect(0).out())
          .contains("from the bucket", "takes no snapshots");
      assertThat(read("dev")).containsExactly(1L);
      String password = secret("dev", "password");
      assertThat(password).isNotEqualTo(secret("orders", "password"));

      write("dev", 2);
      write("orders", 3);
      tool.runInProcess("clone", "--refresh", "dev").expect(0);
      assertThat(read("dev")).containsExactlyInAnyOrder(1L, 3L);
      assertThat(read("orders")).containsExactlyInAnyOrder(1L, 3L);
      assertThat(secret("dev", "password")).isEqualTo(password);

      assertThat(
              tool.runInProcess(
                      "clone",
                      "orders",
                      "masked",
                      "--mask",
                      Files.writeString(bucket.resolve("mask.sql"), "SELECT 1;").toString())
                  .expect(1)
                  .err())
          .contains("mask");
      assertThat(cluster.pod("masked-0")).isEmpty();

      assertThat(tool.runInProcess("clone", "--delete", "dev").expect(2).err()).contains("--yes");
      tool.runInProcess("clone", "--delete", "dev", "--yes").expect(0);
      cluster.await("the clone is deleted", () -> cluster.pod("dev-0").isEmpty());
    }
  }

  private void write(String set, long number) throws IOException {
    try (var page = ledger(set).open(5000, 5000)) {
      page.write(number);
    }
  }

  private Set<Long> read(String set) throws IOException {
    try (var page = ledger(set).open(5000, 5000)) {
      return page.from(0);
    }
  }

  private Ledger ledger(String set) {
    String address = cluster.podAddress(set + "-0");
    String password = secret(set, "password");
    return engine.equals("redis")
        ? new RedisLedger(address, password)
        : new ZookeeperLedger(address, new ZookeeperLogin(secret(set, "username"), password));
  }

  private String secret(String set, String key) {
    return GrowthScenario.secret(cluster, set + "-admin-connection", key);
  }
}
