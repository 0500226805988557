package io.upm.acceptance.node.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A persistent set that has lost every copy of some data waits for a restore or for consent. */
@Tag("side-by-side")
@Tag("redis")
class RedisLostVolumesIT {
  private static final String SET = "cart";

  /** In a cluster, the key is in the first shard. */
  private static final String KEY = "b";

  @ParameterizedTest(name = "{0} with {1} units")
  @CsvSource({
    "replication, 1, cart-0",
    "sentinel, 3, cart-0 cart-1 cart-2",
    "cluster, 4, cart-0 cart-3"
  })
  void waitsForARestoreOrForConsent(String mode, int units, String shard, @TempDir Path directory)
      throws IOException {
    try (Cluster cluster = Cluster.inNamespace("acceptance-lost-" + mode);
        HostStore store = HostStore.start(cluster.client.getMasterUrl().getHost(), directory)) {
      var upm = new Tool(cluster.namespace);
      String[] copies = shard.split(" ", -1);
      store.declareIn(cluster);
      create(cluster, units, "topology: {mode: %s}".formatted(mode));
      upm.connect("SET %s kept\n".formatted(KEY), SET).expect(0);
      upm.runInProcess("backup", SET, "--store", "s3").expect(0);

      if (copies.length > 1) {
        loseVolumes(cluster, copies[1]);
        awaitValue(cluster, units, "kept");
      }

      loseAllCopies(cluster, copies);
      restore(cluster, copies[0]);
      awaitValue(cluster, units, "kept");

      loseAllCopies(cluster, copies);
      upm.runInProcess("start", SET, "--accept-data-loss").expect(0);
      awaitValue(cluster, units, "(nil)");
      upm.connect("SET %s again\n".formatted(KEY), SET).expect(0);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"standalone", "replication"})
  void waitsAlsoIfTheUnitsAreDeletedWithTheirPvcs(String mode) {
    try (Cluster cluster = Cluster.inNamespace("acceptance-deleted-" + mode)) {
      var upm = new Tool(cluster.namespace);
      int units = mode.equals("standalone") ? 1 : 2;
      String[] names =
          IntStream.range(0, units).mapToObj(at -> SET + "-" + at).toArray(String[]::new);
      String field = units == 1 ? "env: [{name: ARCH_MODE, value: %s}]" : "topology: {mode: %s}";
      create(cluster, units, field.formatted(mode));
      upm.connect("SET %s kept\n".formatted(KEY), SET).expect(0);

      deleteUnitsAndPvcs(cluster, names);

      awaitDataLost(cluster, names);
      upm.runInProcess("start", SET, "--accept-data-loss").expect(0);
      awaitValue(cluster, units, "(nil)");
    }
  }

  private static void deleteUnitsAndPvcs(Cluster cluster, String... units) {
    for (String unit : units) {
      cluster.await(
          "the set remembers the data of " + unit,
          () ->
              Cluster.at(cluster.find("UnitSet", SET).orElseThrow(), "status", "dataClaims", unit)
                  != null);
    }
    cluster.client.persistentVolumeClaims().inNamespace(cluster.namespace).delete();
    cluster.list("Unit").forEach(unit -> cluster.client.resource(unit).delete());
  }

  @Test
  void aCacheStartsEmpty() {
    try (Cluster cluster = Cluster.inNamespace("acceptance-lost-cache")) {
      create(cluster, 1, "parameters: {appendonly: \"no\"}");
      new Tool(cluster.namespace).connect("SET %s cached\n".formatted(KEY), SET).expect(0);

      loseVolumes(cluster, "cart-0");

      awaitValue(cluster, 1, "(nil)");
    }
  }

  private static void create(Cluster cluster, int units, String more) {
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha2
        kind: UnitSet
        metadata: {name: %s}
        spec:
          type: redis
          units: %d
          storageSize: 1Gi
          resources: {requests: {cpu: 20m, memory: 128Mi}, limits: {memory: 256Mi}}
          %s
        """
            .formatted(SET, units, more));
    cluster.awaitReady(SET, units);
  }

  /** Returns when the units' Pods have been replaced. */
  private static void loseVolumes(Cluster cluster, String... units) {
    var before = new HashMap<String, Optional<String>>();
    for (String unit : units) {
      cluster.await(unit + " has data on its current PVC", () -> isGuarded(cluster, unit));
      before.put(unit, podUid(cluster, unit));
    }
    cluster.loseVolumes(units);
    before.forEach((unit, uid) ->
        cluster.await(
            "a new Pod " + unit,
            () -> podUid(cluster, unit).isPresent() && !podUid(cluster, unit).equals(uid)));
  }

  private static boolean isGuarded(Cluster cluster, String unit) {
    var claims = cluster.client.persistentVolumeClaims().inNamespace(cluster.namespace);
    return claims
        .withName(unit + "-data")
        .require()
        .getMetadata()
        .getUid()
        .equals(Cluster.at(cluster.find("Unit", unit).orElseThrow(), "status", "dataClaim"));
  }

  private static Optional<String> podUid(Cluster cluster, String unit) {
    return cluster.pod(unit).map(pod -> pod.getMetadata().getUid());
  }

  private static void loseAllCopies(Cluster cluster, String... units) {
    loseVolumes(cluster, units);
    awaitDataLost(cluster, units);
  }

  private static void awaitDataLost(Cluster cluster, String... units) {
    var upm = new Tool(cluster.namespace);
    for (String unit : units) {
      cluster.await(
          unit + " reports its lost data",
          () ->
              cluster
                  .find("Unit", unit)
                  .filter(found -> Cluster.condition(found, "Ready", "reason").equals("DataLost"))
                  .isPresent());
      assertThat(cluster.pidOf(unit, "redis", "redis-server")).isEmpty();
    }
    assertThat(upm.runInProcess("status", SET).expect(1).out())
        .contains("--accept-data-loss")
        .doesNotContain("isolated: true");
  }

  private static void restore(Cluster cluster, String unit) {
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: GrpcCall
        metadata: {name: restore}
        spec: {targetUnit: %s, type: redis, action: restore, store: s3, parameters: {source: "%s"}}
        """
            .formatted(unit, Cluster.at(cluster.list("Backup").getFirst(), "status", "location")));
  }

  private static void awaitValue(Cluster cluster, int units, String value) {
    var upm = new Tool(cluster.namespace);
    cluster.await(
        "the set is ready, and the key is " + value,
        () ->
            cluster.isReady(SET, units)
                && upm.connect("GET %s\n".formatted(KEY), SET).out().contains(value));
  }
}
