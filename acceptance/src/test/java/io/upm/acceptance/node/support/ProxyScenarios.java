package io.upm.acceptance.node.support;

import static io.upm.acceptance.node.support.ProxiedSet.PASSWORD;
import static io.upm.acceptance.node.support.ProxiedSet.USER;
import static io.upm.acceptance.node.support.ProxiedSet.answers;
import static io.upm.acceptance.node.support.ProxiedSet.ask;
import static io.upm.acceptance.node.support.ProxiedSet.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.upm.testkit.engine.TestCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * The scenarios that apply to every proxy, with transaction pooling. They share one database, and
 * each leaves it healthy.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class ProxyScenarios {
  public ProxiedSet set;
  public Cluster cluster;

  public abstract ProxiedSet.Kind kind();

  /** Returns the parameter that limits client connections. */
  public abstract String clientLimit();

  /** Returns the example's manifest with what the proxy's own tests need. */
  public String adaptExample(String manifest) {
    return manifest;
  }

  /** Returns the parameters that the proxy has between tests. */
  public Map<String, Object> usualParameters() {
    return kind().transactionPooling();
  }

  /** Gives the proxy its usual parameters, with these changes. */
  public void setParameters(Map<String, Object> changes) {
    var parameters = new HashMap<>(usualParameters());
    parameters.putAll(changes);
    set.setProxyField("parameters", parameters);
  }

  @BeforeAll
  public void create() throws Exception {
    set =
        ProxiedSet.create(
            kind(),
            "scenarios",
            manifest -> ProxiedSet.withProxyParameters(adaptExample(manifest), usualParameters()));
    cluster = set.cluster;
  }

  @AfterAll
  public void delete() {
    if (set != null) {
      set.close();
    }
  }

  @BeforeEach
  public void awaitHealthy() {
    set.awaitHealthy();
    cluster.await("the proxy's Service answers", () -> answers(set::connect));
  }

  @Test
  public void aSwitchoverWaitsForARunningTransaction() throws Exception {
    try (var clients = new KeptClients(set);
        Connection open = set.connect()) {
      String old = beginSwitchoverDuring(open, -1);
      clients.awaitHold();
      assertThat(set.primary()).isEqualTo(old);
      run(open, "COMMIT");
      cluster.await("a new primary", () -> !set.primary().equals(old));
      assertThat(clients.awaitWrites().errors()).isEmpty();
      assertThat(run(open, "SELECT n FROM ledger WHERE n = -1")).isEqualTo("-1");
    }
  }

  @Test
  public void aTransactionThatOutlastsTheDrainIsRolledBack() throws Exception {
    try (var clients = new KeptClients(set);
        Connection open = set.connect()) {
      String old = beginSwitchoverDuring(open, -2);
      cluster.await("a new primary", () -> !set.primary().equals(old));
      assertThat(clients.awaitWrites().errors()).isEmpty();
      assertThatThrownBy(() -> run(open, "COMMIT")).isInstanceOf(SQLException.class);
      assertThat(set.administer("SELECT n FROM ledger WHERE n = -2")).isEmpty();
    }
  }

  @Test
  public void aHoldEndsWithoutTheRuntime(@TempDir Path nothing) throws Exception {
    RuntimePods runtimes = RuntimePods.ofClusterUnderTest(cluster);
    try (var clients = new KeptClients(set);
        Connection open = set.connect()) {
      String old = beginSwitchoverDuring(open, -3);
      clients.awaitHold();
      try {
        runtimes.stop();
        run(open, "COMMIT");
        assertThat(clients.awaitWrites().errors()).isEmpty();
        assertThat(set.primary()).isEqualTo(old);
      } finally {
        runtimes.start(nothing);
      }
      // A runtime that returns after the switchover's deadline abandons it.
      cluster.await(
          "the switchover has finished or was abandoned",
          () -> !set.primary().equals(old) || wasSwitchoverAbandoned());
      set.tool.runInProcess("switchover", set.name, "--to", set.primary()).expect(0);
      clients.awaitWrites();
      clients.verifyRows();
    }
  }

  public void awaitLoginsAtAllUnits() {
    cluster.await(
        "all units accept logins",
        () ->
            set.proxyPods().stream()
                .allMatch(pod ->
                    answers(() ->
                        set.connect(cluster.podAddress(pod), kind().port, USER, PASSWORD, ""))));
  }

  private boolean wasSwitchoverAbandoned() {
    var topology = cluster.find(kind().topology, set.name).orElseThrow();
    return Cluster.at(topology, "status", "facts", "abandonedSwitchover") instanceof String target
        && !target.isEmpty();
  }

  /** Returns the old primary. */
  public String beginSwitchoverDuring(Connection transaction, int row) throws SQLException {
    String old = set.primary();
    run(transaction, "BEGIN");
    run(transaction, "INSERT INTO ledger (n) VALUES (%d)".formatted(row));
    set.tool.runInProcess("switchover", set.name, "--to", set.replica(), "--wait=false").expect(0);
    return old;
  }

  @Test
  public void anIdleClientKeepsItsConnectionThroughAFailover() throws Exception {
    try (Connection idle = set.connect();
        var faults = new PodFaults(kind().server)) {
      String old = set.primary();
      faults.freeze(cluster.pod(old).orElseThrow());
      cluster.await("a new primary", () -> !set.primary().equals(old));
      run(idle, "INSERT INTO ledger (n) VALUES (-6)");
      assertThat(set.administer("SELECT n FROM ledger WHERE n = -6")).isEqualTo("-6");
    }
  }

  @Test
  public void aParameterIsAppliedAndRevertedLive() throws Exception {
    try (var clients = new KeptClients(set)) {
      setParameters(Map.of(clientLimit().toUpperCase(Locale.ROOT), " 777 "));
      cluster.await(
          "both units have it", () -> set.proxyPods().stream().allMatch(this::limitsTo777));
      setParameters(Map.of());
      cluster.await(
          "both units have the default",
          () -> set.proxyPods().stream().noneMatch(this::limitsTo777));
      assertThat(clients.awaitWrites().errors()).isEmpty();
    }
  }

  boolean limitsTo777(String pod) {
    return set.metrics(pod)
        .lines()
        .anyMatch(line -> line.matches("\\w+_max_client_connections.* 777(\\.0)?"));
  }

  @Test
  public void badInputIsRefusedWithItsField() {
    assertThatThrownBy(() -> set.setProxyField("parameters", Map.of(clientLimit(), "many")))
        .hasMessageContaining("spec.proxy.parameters.%s: \"many\" is not allowed", clientLimit());
    assertThatThrownBy(() -> set.setProxyField("version", "0.9"))
        .hasMessageContaining("spec.proxy.version");
    assertThatThrownBy(() -> set.setProxyField("type", "haproxy"))
        .hasMessageContaining("spec.proxy.type: \"haproxy\" is not allowed: " + kind().engine);
    assertThatThrownBy(() -> cluster.edit("UnitSet", set.name, spec -> spec.remove("topology")))
        .hasMessageContaining("spec.topology");
  }

  @Test
  public void aVersionWithoutAnImageReplacesNoPodAndFailsNoStatement() throws Exception {
    String version = proxyVersion();
    String missing = version.replaceFirst("\\d+$", "99");
    List<String> pods = proxyPodIds();
    try (var clients = new KeptClients(set)) {
      set.setProxyField("version", missing);
      try {
        cluster.await(
            "the check has failed",
            () ->
                Cluster.condition(
                        cluster.find("UnitSet", set.proxy).orElseThrow(), "Degraded", "reason")
                    .equals("UpgradeCheckFailed"));
        assertThat(set.tool.status(set.name).out()).contains(missing);
      } finally {
        set.setProxyField("version", version);
      }
      cluster.await("the revert has healed it", () -> set.tool.status(set.name).code() == 0);

      assertThat(proxyPodIds()).isEqualTo(pods);
      assertThat(clients.awaitWrites().errors()).isEmpty();
    }
  }

  public String proxyVersion() {
    return String.valueOf(
        Cluster.at(cluster.find("UnitSet", set.proxy).orElseThrow(), "spec", "version"));
  }

  private List<String> proxyPodIds() {
    return set.proxyPods().stream()
        .map(pod -> cluster.pod(pod).orElseThrow().getMetadata().getUid())
        .toList();
  }

  @Test
  public void aNewUnitServesAsSoonAsItIsReady() {
    String third = set.proxy + "-2";
    set.setProxyField("units", 3);
    cluster.await(
        "the third unit is ready",
        () -> set.proxyPods().contains(third) && cluster.is("Unit", third, "Ready"));
    assertThat(
            ask(
                () -> set.connect(cluster.podAddress(third), kind().port, USER, PASSWORD, ""),
                "SELECT 1"))
        .isEqualTo("1");
    set.setProxyField("units", 2);
    cluster.await("the third unit is gone", () -> set.proxyPods().size() == 2);
  }

  @Test
  public void aDroppedUserCannotLogIn() {
    set.declareUser("guest", "first");
    assertThat(answers(() -> set.connect(set.address(), kind().port, "guest", "wrong", "")))
        .isFalse();
    cluster.delete("DatabaseUser", "guest");
    cluster.await(
        "no proxy accepts the user",
        () ->
            set.proxyPods().stream()
                .noneMatch(pod ->
                    answers(() ->
                        set.connect(cluster.podAddress(pod), kind().port, "guest", "first", ""))));
  }

  @Test
  public void removingTheFieldRemovesOnlyTheProxy() throws Exception {
    try (Connection direct = set.administrator()) {
      cluster.edit("UnitSet", set.name, spec -> spec.remove("proxy"));
      cluster.await(
          "the proxy is gone",
          () ->
              set.proxyPods().isEmpty()
                  && cluster.pod(set.proxy + "-0").isEmpty()
                  && cluster.find(kind().sync, set.proxy).isEmpty());
      cluster.edit(
          "UnitSet", set.name, spec -> spec.put("proxy", Map.of("parameters", usualParameters())));
      awaitHealthy();
      assertThat(run(direct, "SELECT 1")).isEqualTo("1");
    }
  }

  @Test
  public void aPluginSwapFailsNoStatementAndUnloadsTheOldVersion(@TempDir Path zips)
      throws Exception {
    String engine = kind().engine;
    List<String> versions = List.of(PluginZip.NEWER, PluginZip.NEWEST);
    var plugin = new InstalledPlugin(cluster, engine);
    plugin.offer(zips, versions.toArray(String[]::new));
    try (var clients = new KeptClients(set)) {
      for (String version : versions) {
        plugin.wantForGood(version);
        plugin.awaitServing(version);
        cluster.await(
            "all agents have " + version,
            () ->
                set.proxyPods().stream()
                    .allMatch(unit ->
                        version.equals(
                            Cluster.at(
                                cluster.find("Unit", unit).orElseThrow(),
                                "status",
                                "agent",
                                "plugin"))));
        set.awaitHealthy();
        set.switchOver();
      }
      plugin.awaitReclaimed(versions.getFirst(), versions.getLast());
      assertThat(clients.awaitWrites().errors()).isEmpty();
      clients.verifyRows();
    } finally {
      plugin.remove();
    }
  }

  /** Creates the Secret {@code tls} with a self-signed certificate. */
  public void createCertificate(Path folder) throws Exception {
    TestCertificate.make(folder).write(folder);
    var files = new HashMap<String, String>();
    for (String file : List.of("ca.crt", "tls.crt", "tls.key")) {
      files.put(file, Files.readString(folder.resolve(file)));
    }
    set.putSecret("tls", files);
  }

  /** Waits until both sets have replaced their Pods with ones that mount the certificate. */
  public void useCertificate() {
    cluster.edit(
        "UnitSet",
        set.name,
        spec -> spec.put("certificateSecret", Map.of("name", "tls", "organization", "Example")));
    cluster.await(
        "all units have the certificate",
        () ->
            cluster.list("Unit").stream()
                .map(unit -> cluster.pod(unit.getMetadata().getName()).orElse(null))
                .allMatch(pod -> pod != null && mountsOwnSecret(pod) && Readiness.isPodReady(pod)));
    set.awaitHealthy();
  }

  /** Until it is replaced, a Pod mounts UPM's default certificate at the same path. */
  private static boolean mountsOwnSecret(Pod pod) {
    return pod.getSpec().getVolumes().stream()
        .anyMatch(one -> one.getSecret() != null && "tls".equals(one.getSecret().getSecretName()));
  }
}
