package io.upm.acceptance.node.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.EtcdClient;
import io.upm.acceptance.node.support.EtcdExample;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Lengthy;
import io.upm.acceptance.node.support.NodeFaults;
import io.upm.acceptance.node.support.Tool;
import io.upm.testkit.DataSafety;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Builds and uses the etcd plugin as its tutorial describes. UPM itself knows nothing of etcd. */
@Lengthy
@Tag("side-by-side")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EtcdExampleIT {
  private static final String SET = "registry";
  private static final String ENGINE = "etcd";

  /** An election takes a second or two. The rest allows for client timeouts. */
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(15);

  private static final String BACKUP =
      """
      apiVersion: upm.syntropycloud.io/v1alpha1
      kind: Backup
      metadata: {name: nightly}
      spec:
        unitSet: registry
        type: etcd
        action: backup
        parameters: {destination: "s3://backups/etcd/", endpoint: "%s", encryption: AES256}
        secretRef: {name: store}
        verify: {}
      """;

  private static final String RESTORED =
      """
      apiVersion: upm.syntropycloud.io/v1alpha2
      kind: UnitSet
      metadata: {name: copy}
      spec: {type: etcd, units: 3, storageSize: 1Gi, restoreFrom: {backup: nightly}}
      """;

  private Cluster cluster;
  private EtcdExample example;
  private Tool upm;

  @BeforeAll
  void install() throws IOException {
    NodeFaults nodes = NodeFaults.ofClusterUnderTest();
    cluster = Cluster.inNamespace("acceptance-etcd");
    upm = new Tool(cluster.namespace);
    example = EtcdExample.build(cluster, nodes, upm);
    example.install();
  }

  @AfterAll
  void remove() {
    if (cluster != null) {
      cluster.delete("UnitSet", SET);
      if (example != null) {
        example.close();
      }
      cluster.close();
    }
  }

  @Test
  @Order(1)
  void threeMembersFormOneCluster() throws IOException {
    cluster.apply(EtcdExample.read("examples/unitset.yaml"));

    cluster.awaitReady(SET, 3);

    assertThat(voters()).containsExactlyElementsOf(units(3));
    assertThat(leader()).isEqualTo("registry-0");
  }

  @Test
  @Order(2)
  void membersJoinAndLeaveUnderWrites() throws IOException {
    try (var writer = EtcdWriter.start(readwrite(), "scale/")) {
      cluster.await("keys before", () -> writer.acknowledgedSoFar() > 20);

      scale(5);
      cluster.awaitReady(SET, 5);
      assertThat(voters()).containsExactlyElementsOf(units(5));
      scale(3);
      cluster.await(
          "two units gone",
          () -> cluster.pod("registry-3").isEmpty() && cluster.pod("registry-4").isEmpty());
      cluster.awaitReady(SET, 3);

      assertThat(voters()).containsExactlyElementsOf(units(3));
      assertKept(writer, "scale/");
    }
  }

  /** The unit gets the removed member's volume, and must not rejoin with its stale data. */
  @Test
  @Order(3)
  void aRemovedMemberRejoins() throws IOException {
    scale(4);

    cluster.awaitReady(SET, 4);
    assertThat(voters()).containsExactlyElementsOf(units(4));
    scale(3);
    cluster.await("the unit gone", () -> cluster.pod("registry-3").isEmpty());
    cluster.awaitReady(SET, 3);
  }

  @Test
  @Order(4)
  void aKilledLeaderIsReplacedAndReturns() throws IOException {
    try (var writer = EtcdWriter.start(readwrite(), "kill/")) {
      cluster.await("keys before", () -> writer.acknowledgedSoFar() > 20);
      String killed = leader();
      String process = cluster.pidOf(killed, ENGINE, "etcd");

      cluster.kill(killed, ENGINE, "etcd");

      cluster.await(
          "another process",
          () -> {
            String now = cluster.pidOf(killed, ENGINE, "etcd");
            return !now.isEmpty() && !now.equals(process);
          });
      cluster.awaitReady(SET, 3);
      int after = writer.acknowledgedSoFar();
      cluster.await("keys after", () -> writer.acknowledgedSoFar() > after + 20);
      assertThat(cluster.restarts(killed)).isZero();
      assertThat(voters()).containsExactlyElementsOf(units(3));
      assertKept(writer, "kill/");
    }
  }

  @Test
  @Order(5)
  void aParameterIsInForceAfterARestart() throws IOException {
    try (var writer = EtcdWriter.start(readwrite(), "restart/")) {
      cluster.edit(
          "UnitSet", SET, spec -> spec.put("parameters", Map.of("snapshot-count", "5000")));
      cluster.await("a restart is asked for", () -> units(3).stream().allMatch(this::needsRestart));

      upm.run("restart", SET).expect(0);

      for (String unit : units(3)) {
        assertThat(
                cluster.exec(
                    unit, ENGINE, "/bin/sh", "-c", "tr '\\0' ' ' </proc/$(pidof etcd)/cmdline"))
            .contains("--snapshot-count=5000");
      }
      cluster.awaitReady(SET, 3);
      assertKept(writer, "restart/");
    }
  }

  @Test
  @Order(6)
  void aWrongParameterIsRefused() {
    String refused = "";
    try {
      cluster.edit("UnitSet", SET, spec -> spec.put("parameters", Map.of("snapshot-count", "7")));
    } catch (KubernetesClientException e) {
      refused = e.getMessage();
    }
    assertThat(refused).contains("spec.parameters.snapshot-count", "1000 to 1000000");
  }

  @Test
  @Order(7)
  void aShortManifestStartsFromAVerifiedBackup(@TempDir Path directory) throws IOException {
    String host = URI.create(cluster.client.getConfiguration().getMasterUrl()).getHost();
    try (var store = HostStore.start(host, directory)) {
      cluster.apply(store.secret("store", "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="));
      put("snapshot/before");
      cluster.apply(BACKUP.formatted(store.endpoint()));
      cluster.await("the test restore ends", () -> !verified().isEmpty());
      assertThat(verified()).isEqualTo("True");

      put("snapshot/later");
      cluster.apply(RESTORED);
      cluster.awaitReady("copy", 3);
      try (var client = EtcdClient.at(cluster.podAddress("copy-2"))) {
        assertThat(client.voters()).containsExactly("copy-0", "copy-1", "copy-2");
        assertThat(client.keys("snapshot/", "snapshot0")).containsExactly("snapshot/before");
      }
    } finally {
      cluster.delete("UnitSet", "copy");
    }
  }

  private String verified() {
    return Cluster.condition(cluster.find("Backup", "nightly").orElseThrow(), "Verified", "status");
  }

  private void put(String key) throws IOException {
    try (var client = EtcdClient.at(readwrite())) {
      client.put(key, "value");
    }
  }

  private void scale(int units) {
    cluster.edit("UnitSet", SET, spec -> spec.put("units", units));
  }

  /** Asserts that every member has all acknowledged keys, and that writes paused only briefly. */
  private void assertKept(EtcdWriter writer, String prefix) throws IOException {
    Set<String> acknowledged = writer.stop();
    for (String unit : units(3)) {
      try (var client = EtcdClient.at(cluster.podAddress(unit))) {
        DataSafety.assertNoWriteLost(
            unit, acknowledged, client.keys(prefix, prefix.replace('/', '0')));
      }
    }
    assertThat(writer.longestPause()).isLessThan(LONGEST_PAUSE);
  }

  private Set<String> voters() throws IOException {
    try (var client = EtcdClient.at(cluster.podAddress("registry-0"))) {
      return client.voters();
    }
  }

  private String leader() {
    return String.valueOf(
        Cluster.at(cluster.find("EtcdCluster", SET).orElseThrow(), "status", "source"));
  }

  private String readwrite() {
    return cluster.service(SET + "-readwrite").getSpec().getClusterIP();
  }

  private boolean needsRestart(String unit) {
    return cluster
        .find("Unit", unit)
        .filter(
            found -> Cluster.condition(found, "ConfigApplied", "reason").equals("RestartNeeded"))
        .isPresent();
  }

  private static Set<String> units(int count) {
    var names = new TreeSet<String>();
    IntStream.range(0, count).forEach(at -> names.add(SET + "-" + at));
    return names;
  }
}
