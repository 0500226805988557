package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clones of an engine that takes no volume snapshots. */
public abstract class BucketCloneScenario {
  protected Cluster cluster;
  private final String engine;

  protected BucketCloneScenario(String engine) {
    this.engine = engine;
  }

  protected abstract Ledger ledger(String set);

  @Test
  void cloneHasThePresentDataAndItsOwnPassword(@TempDir Path bucket) throws Exception {
    cluster = Cluster.inNamespace("acceptance-bucket-clone-" + engine);
    try (var store = HostStore.start(cluster.client.getMasterUrl().getHost(), bucket);
        var _ = cluster) {
      store.declareIn(cluster);
      cluster.apply(
          """
          apiVersion: upm.syntropycloud.io/v1alpha2
          kind: UnitSet
          metadata: {name: orders}
          spec: {type: %s, units: 1, storageSize: 1Gi, backup: {store: s3}}
          """
              .formatted(engine));
      cluster.awaitReady("orders", 1);
      var tool = new Tool(cluster.namespace);
      write("orders", 1);
      assertThat(tool.runInProcess("clone", "orders", "dev", "--backup", "noon").expect(1).err())
          .contains("--backup: orders has no Backup noon");
      assertThat(tool.runInProcess("clone").out()).contains("no clones");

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

  protected String secret(String set, String key) {
    return GrowthScenario.secret(cluster, set + "-admin-connection", key);
  }
}
