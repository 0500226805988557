package io.upm.acceptance.node.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.Tool;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A set without {@code PeerTls} keeps running, and adopts it while it is stopped. */
@Tag("side-by-side")
@Tag("redis")
class RedisPeerTlsIT {
  private static final String SET = "cart";

  private static final String WITH_SEPARATE_SENTINELS =
      """
      apiVersion: upm.syntropycloud.io/v1alpha2
      kind: UnitSet
      metadata: {name: cart}
      spec:
        type: redis
        units: 2
        storageSize: 1Gi
        resources: {requests: {cpu: 20m, memory: 128Mi}, limits: {memory: 256Mi}}
      ---
      apiVersion: upm.syntropycloud.io/v1alpha2
      kind: UnitSet
      metadata: {name: watch, annotations: {upm.io/inherited-defaults: ""}}
      spec:
        type: redis-sentinel
        units: 2
        env: [{name: REDIS_REPLICATION_NAME, value: cart}]
        resources: {requests: {cpu: 20m, memory: 128Mi}, limits: {memory: 256Mi}}
        emptyDir: [{name: data, mountPath: /DATA_MOUNT, size: 1Gi}]
        secret: {name: cart-secret, mountPath: /SECRET_MOUNT}
      """;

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

  @Test
  void separateSentinelsAdoptItWhileTheirServersRun() {
    try (Cluster cluster = Cluster.inNamespace("acceptance-peer-tls-separate")) {
      var upm = new Tool(cluster.namespace);
      cluster.apply(WITH_SEPARATE_SENTINELS);
      cluster.awaitReady(SET, 2);
      upm.connect("SET order kept\n", SET).expect(0);
      cluster.edit(
          "RedisReplication", SET, spec -> spec.put("sentinel", List.of("watch-0", "watch-1")));
      cluster.awaitReady("watch", 2);
      assertThat(upm.connect("CONFIG GET tls-replication\n", "cart-1").out()).contains("\"no\"");

      assertThat(
              upm.runInProcess("adopt-defaults", "watch", "--yes", "--timeout", "1m")
                  .expect(0)
                  .out())
          .contains("upm stop watch")
          .doesNotContain("upm restart");
      upm.runInProcess("stop", "watch").expect(0);
      upm.runInProcess("start", "watch").expect(0);

      awaitSeparateSentinels(cluster);
      assertThat(upm.connect("INFO replication\n", "cart-1").out()).contains("master_port:6380");
      assertThat(cluster.is("UnitSet", "watch", "UnsafeDefaults")).isFalse();

      // The Sentinels load a new certificate, and then perform the failover over TLS.

      cluster.edit("UnitSet", "watch", spec -> spec.put("tls", Map.of("hosts", List.of("a.test"))));
      cluster.await(
          "the new certificate",
          () -> hasRestarted(cluster, "watch-0") && hasRestarted(cluster, "watch-1"));
      awaitSeparateSentinels(cluster);
      upm.runInProcess("switchover", SET, "--to", "cart-1").expect(0);
      cluster.awaitReady(SET, 2);
      assertThat(upm.connect("INFO replication\nGET order\n", "cart-0").out())
          .contains("master_port:6380", "master_link_status:up", "kept");
    }
  }

  private static boolean hasRestarted(Cluster cluster, String unit) {
    return cluster
                .find("Unit", unit)
                .map(one -> Cluster.at(one, "status", "engineStarts"))
                .orElse(0)
            instanceof Integer starts
        && starts >= 3;
  }

  private static void awaitSeparateSentinels(Cluster cluster) {
    String command =
        "REDISCLI_AUTH='%s' redis-cli --user admin --tls --cacert /CERT_MOUNT/ca.crt -p 26379 INFO sentinel || true"
            .formatted(connection(cluster, "password"));
    cluster.await(
        "Sentinels that monitor the TLS port",
        () ->
            cluster
                .exec("watch-0", "redis-sentinel", "/bin/sh", "-c", command)
                .matches("(?s).*status=ok,address=\\S+:6380,slaves=1,sentinels=2.*"));
    cluster.awaitReady("watch", 2);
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
