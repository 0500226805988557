package io.upm.acceptance.node.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the ways back from an irreversible upgrade, in a namespace with a LimitRange. */
@Tag("side-by-side")
@Tag("mysql")
@Tag("mysql-8.0")
class MysqlUpgradeBackupIT {
  private static final String SET = "shop";
  private static final String OLD = "8.0.33";
  private static final String NEW = "8.4.2";
  private static final String STATE = "SELECT concat(@@version, ':', group_concat(n)) FROM shop.t";

  private static final String MANIFESTS =
      """
      apiVersion: v1
      kind: LimitRange
      metadata: {name: floor}
      spec:
        limits:
          - {type: Pod, min: {cpu: 50m, memory: 256Mi}}
      ---
      apiVersion: upm.syntropycloud.io/v1alpha2
      kind: UnitSet
      metadata: {name: %s}
      spec:
        type: mysql
        version: "%s"
        units: 2
        storageSize: 2Gi
        topology: {mode: rpl_async}
        backup: {store: s3}
        resources:
          requests: {cpu: 100m, memory: 512Mi}
          limits: {memory: 1Gi}
      """
          .formatted(SET, OLD);

  private Cluster cluster;
  private Tool upm;

  @Test
  void theDataFromBeforeAndAfterTheUpgradeCanBeRestored(@TempDir Path folder) throws IOException {
    try (Cluster namespace = Cluster.inNamespace("acceptance-mysql-upgrade-backup");
        HostStore store = HostStore.start(namespace.client.getMasterUrl().getHost(), folder)) {
      cluster = namespace;
      upm = new Tool(cluster.namespace);
      store.declareIn(cluster);
      cluster.apply(MANIFESTS);
      cluster.awaitReady(SET, 2);
      sql(
          SET,
          "CREATE DATABASE shop; CREATE TABLE shop.t (n INT PRIMARY KEY); INSERT INTO shop.t VALUES (1)");

      upgradeOnlyTheReplica();
      assertThat(upm.run("upgrade", SET, "--to", OLD, "--check").expect(0).out())
          .contains("converted data of shop-1, which will be re-cloned");
      cluster.edit("UnitSet", SET, spec -> spec.remove("updateStrategy"));
      upm.run("upgrade", SET, "--to", NEW).expect(0);
      sql(SET, "INSERT INTO shop.t VALUES (2)");

      String before =
          String.valueOf(
              Cluster.at(
                  cluster.find("UnitSet", SET).orElseThrow(), "status", "upgrade", "backup"));
      assertThat(upm.run("upgrade", SET, "--to", OLD).expect(1).err())
          .contains("upm restore NEW --from shop --backup " + before);
      upm.run("restore", "before", "--from", SET, "--backup", before).expect(0);
      assertThat(sql("before", STATE)).contains(OLD + ":1").doesNotContain("1,2");

      cluster.await(
          "the new version has a backup",
          () ->
              upm.runInProcess("restore", "after", "--from", SET, "--dry-run").out().contains(NEW));
      upm.run("restore", "after", "--from", SET).expect(0);
      assertThat(sql("after", STATE)).contains(NEW + ":1,2");
    }
  }

  /** A rollout that has reached its partition must not count as the finished upgrade. */
  private void upgradeOnlyTheReplica() {
    cluster.edit(
        "UnitSet",
        SET,
        spec -> {
          spec.put("version", NEW);
          spec.put("updateStrategy", Map.of("rollingUpdate", Map.of("partition", 1)));
        });
    cluster.await(
        "the replica serves with converted data",
        () ->
            String.valueOf(
                        Cluster.at(
                            cluster.find("Unit", SET + "-1").orElseThrow(),
                            "status",
                            "dataVersion"))
                    .startsWith("8.4")
                && cluster.isReady(SET, 2));
  }

  private String sql(String set, String statements) {
    return upm.connect("", set, "--command", statements).expect(0).out();
  }
}
