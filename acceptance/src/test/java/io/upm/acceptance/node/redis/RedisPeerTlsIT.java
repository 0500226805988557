package io.upm.acceptance.node.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.Tool;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A set without {@code PeerTls} keeps running, and adopts it while it is stopped. */
@Tag("side-by-side")
@Tag("redis")
class RedisPeerTlsIT {
  private static final String SET = "cart";

  @Test
  void aClusterAdoptsItWhileStopped() {
    try (Cluster cluster = createOlderSet("cluster")) {
      var upm = new Tool(cluster.namespace);
      assertThat(connection(cluster, "port")).isEqualTo("6379");

      upm.runInProcess("stop", SET).expect(0);
      upm.runInProcess("adopt-defaults", SET, "PeerTls", "--yes", "--timeout", "1m").expect(0);
      upm.runInProcess("start", SET).expect(0);

      assertAdopted(cluster);
      assertThat(upm.connect("CONFIG GET tls-cluster\n", SET).out()).contains("yes");
    }
  }

  @Test
  void sentinelsRefuseItUntilAllAreStopped() {
    try (Cluster cluster = createOlderSet("sentinel")) {
      var upm = new Tool(cluster.namespace);
      awaitSentinels(cluster, "", 6379);

      upm.runInProcess("adopt-defaults", SET, "PeerTls", "--yes", "--wait=false").expect(0);
      cluster.await("the refusal", () -> refuses(cluster, "cart-2"));
      upm.runInProcess("stop", "unit/cart-2").expect(0);
      upm.runInProcess("start", "unit/cart-2").expect(0);
      assertThat(upm.connect("CONFIG GET tls-replication\n", "cart-2").out()).contains("\"no\"");

      upm.runInProcess("stop", SET).expect(0);
      upm.runInProcess("start", SET).expect(0);

      assertAdopted(cluster);
      awaitSentinels(cluster, "--tls --cacert /CERT_MOUNT/ca.crt", 6380);
    }
  }

  private static Cluster createOlderSet(String mode) {
    Cluster cluster = Cluster.inNamespace("acceptance-peer-tls-" + mode);
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha2
        kind: UnitSet
        metadata: {name: %s, annotations: {upm.io/inherited-defaults: ""}}
        spec:
          type: redis
          units: 3
          storageSize: 1Gi
          resources: {requests: {cpu: 20m, memory: 128Mi}, limits: {memory: 256Mi}}
          topology: {mode: %s}
        """
            .formatted(SET, mode));
    cluster.awaitReady(SET, 3);
    cluster.await("the problem", () -> cluster.is("UnitSet", SET, "UnsafeDefaults"));
    new Tool(cluster.namespace).connect("SET order kept\n", SET).expect(0);
    return cluster;
  }

  private static boolean refuses(Cluster cluster, String unit) {
    return Cluster.conditions(cluster.find("Unit", unit).orElseThrow()).contains("upm stop cart");
  }

  private static void assertAdopted(Cluster cluster) {
    var upm = new Tool(cluster.namespace);
    cluster.awaitReady(SET, 3);
    cluster.awaitData("the key", () -> upm.connect("GET order\n", SET).out().contains("kept"));
    assertThat(connection(cluster, "port")).isEqualTo("6380");
    assertThat(cluster.is("UnitSet", SET, "UnsafeDefaults")).isFalse();
  }

  /** A server that a Sentinel knew by both ports would count twice. */
  private static void awaitSentinels(Cluster cluster, String options, int serverPort) {
    String command =
        "REDISCLI_AUTH='%s' redis-cli --user admin %s -p 26379 INFO sentinel"
            .formatted(connection(cluster, "password"), options);
    cluster.await(
        "Sentinels that know the servers by port " + serverPort,
        () ->
            cluster
                .exec("cart-1", "redis", "/bin/sh", "-c", command)
                .contains(":%d,slaves=2,sentinels=3".formatted(serverPort)));
  }

  private static String connection(Cluster cluster, String key) {
    var secrets = cluster.client.secrets().inNamespace(cluster.namespace);
    String value = secrets.withName(SET + "-admin-connection").require().getData().get(key);
    return new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8);
  }
}
