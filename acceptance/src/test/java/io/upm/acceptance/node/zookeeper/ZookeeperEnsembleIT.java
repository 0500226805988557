package io.upm.acceptance.node.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.upm.acceptance.node.support.Calls;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.ExampleManifests;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.Lengthy;
import io.upm.acceptance.node.support.NumberedWriter;
import io.upm.acceptance.node.support.ZookeeperLedger;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the ZooKeeper example while a client writes through its Service. */
@Tag("side-by-side")
@Tag("zookeeper")
class ZookeeperEnsembleIT {
  private static final String SET = "locks";
  private static final String KIND = "ZookeeperEnsemble";

  @Test
  void losesNothingWhenItGrowsAndItsLeaderAndAllItsPodsAreKilled() throws IOException {
    try (Cluster cluster = create("acceptance-zookeeper", 1);
        var writer = write(cluster)) {
      scale(cluster, 3, writer);
      kill(cluster, leader(cluster));
      awaitWell(cluster, 3, writer);
      kill(cluster, "locks-0", "locks-1", "locks-2");
      awaitWell(cluster, 3, writer);
    }
  }

  @Test
  @Lengthy
  void shrinksFillsALostVolumeAndGoesBackToABackup(@TempDir Path directory) throws IOException {
    try (Cluster cluster = create("acceptance-zookeeper-long", 3);
        var writer = write(cluster);
        var store =
            HostStore.start(
                URI.create(cluster.client.getConfiguration().getMasterUrl()).getHost(),
                directory)) {
      scale(cluster, 5, writer);
      scale(cluster, 3, writer);

      cluster
          .client
          .persistentVolumeClaims()
          .inNamespace(cluster.namespace)
          .list()
          .getItems()
          .stream()
          .filter(claim -> claim.getMetadata().getName().contains("locks-0"))
          .forEach(claim -> cluster.client.resource(claim).delete());
      kill(cluster, "locks-0");
      awaitWell(cluster, 3, writer);

      cluster.apply(store.secret("store", "0".repeat(64)));
      Set<Long> before = writer.acknowledgedAfter(0);
      var calls = new Calls(cluster, "zookeeper");
      String endpoint = "endpoint: '%s'".formatted(store.endpoint());
      var backup =
          calls.run(
              "backup",
              leader(cluster),
              "backup",
              "store",
              "destination: 's3://backups/zk/', encryption: none, " + endpoint);
      awaitWell(cluster, 3, writer);
      writer.close();
      cluster.apply(
          """
          apiVersion: upm.syntropycloud.io/v1alpha1
          kind: GrpcCall
          metadata: {name: restore}
          spec:
            targetUnit: locks-1
            type: zookeeper
            action: restore
            stopEngine: true
            secretRef: {name: store}
            parameters: {source: '%s', overwrite: 'true', %s}
          """
              .formatted(Cluster.at(backup, "status", "values", "backup"), endpoint));
      assertThat(Cluster.at(calls.awaitEnd("restore"), "status", "result")).isEqualTo("Success");
      cluster.await(
          "the restored unit leads", () -> leader(cluster).equals("locks-1") && isWell(cluster, 3));
      for (Ledger member : members(cluster, 3)) {
        NumberedWriter.awaitRows(cluster, member, before);
        assertThat(NumberedWriter.missing(member, Set.of(writer.newest()))).hasSize(1);
      }
    }
  }

  static Cluster create(String namespace, int units) throws IOException {
    Cluster cluster = Cluster.inNamespace(namespace);
    cluster.apply(
        ExampleManifests.withKnownPasswords("zookeeper.yaml")
            .replace("units: 3", "units: " + units));
    cluster.awaitReady(SET, units);
    return cluster;
  }

  static NumberedWriter write(Cluster cluster) {
    return NumberedWriter.start(
        new ZookeeperLedger(cluster.service(SET + "-readwrite").getSpec().getClusterIP()), 10_000);
  }

  private static void scale(Cluster cluster, int units, NumberedWriter writer) {
    cluster.edit("UnitSet", SET, spec -> spec.put("units", units));
    awaitWell(cluster, units, writer);
    cluster.await("surplus Pods gone", () -> cluster.pod(SET + "-" + units).isEmpty());
  }

  /**
   * Waits until the ensemble is healthy, writes continue, and every member has all acknowledged
   * writes.
   */
  static void awaitWell(Cluster cluster, int units, NumberedWriter writer) {
    cluster.await(units + " voters", () -> isWell(cluster, units));
    int rows = writer.acknowledgedSoFar();
    cluster.await("more writes", () -> writer.acknowledgedSoFar() > rows + 20);
    Set<Long> acknowledged = writer.acknowledgedAfter(0);
    members(cluster, units)
        .forEach(member -> NumberedWriter.awaitRows(cluster, member, acknowledged));
  }

  private static boolean isWell(Cluster cluster, int units) {
    return cluster.isReady(SET, units)
        && status(cluster, "topology") instanceof Map<?, ?> nodes
        && nodes.size() == units
        && Boolean.TRUE.equals(status(cluster, "ready"));
  }

  private static List<ZookeeperLedger> members(Cluster cluster, int units) {
    return Stream.iterate(0, at -> at + 1)
        .limit(units)
        .map(at -> new ZookeeperLedger(cluster.podAddress(SET + "-" + at)))
        .toList();
  }

  private static String leader(Cluster cluster) {
    return String.valueOf(status(cluster, "source"));
  }

  private static Object status(Cluster cluster, String field) {
    return Cluster.at(cluster.find(KIND, SET).orElseThrow(), "status", field);
  }

  private static void kill(Cluster cluster, String... units) {
    List<Pod> pods = Stream.of(units).map(unit -> cluster.pod(unit).orElseThrow()).toList();
    pods.forEach(pod -> cluster.client.resource(pod).withGracePeriod(0).delete());
    for (Pod pod : pods) {
      String name = pod.getMetadata().getName();
      String uid = pod.getMetadata().getUid();
      cluster.await(
          "another Pod " + name,
          () ->
              cluster.pod(name).filter(now -> !now.getMetadata().getUid().equals(uid)).isPresent());
    }
  }
}
