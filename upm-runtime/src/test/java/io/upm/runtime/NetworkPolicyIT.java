package io.upm.runtime;

import static io.upm.runtime.ControllerScene.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.upm.api.Backup;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.runtime.testing.TestCluster;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The NetworkPolicies of sets whose spec has none, against a real API server. */
@Tag("side-by-side")
class NetworkPolicyIT extends WithControllers {
  private static final String ONE_UNIT = "spec/units=1";

  private TestCluster cluster;

  @BeforeEach
  void open() {
    cluster = scene.cluster();
  }

  @Test
  void aNewSetClosesOnlyItsInternalPorts() {
    createRuntimePod(/* hostNetwork= */ false);
    cluster.apply("db", "spec/units=2", "spec/topology={mode: pair}");

    awaitPolicies("db-upm");

    List<NetworkPolicyIngressRule> rules =
        cluster.get(NetworkPolicy.class, "db-upm").getSpec().getIngress();
    assertThat(rules).hasSize(2);
    assertThat(rules.getFirst().getFrom()).hasSize(2);
    assertThat(rules.getLast().getFrom()).isEmpty();
    assertThat(rules.getLast().getPorts())
        .filteredOn(port -> port.getProtocol().equals("TCP"))
        .map(port -> port.getPort().getIntVal() + "-" + port.getEndPort())
        .containsExactly("1-2213", "2215-7000", "7002-65535");
  }

  @Test
  void aPortThatClientsUseInOneModeIsOpenInThatMode() {
    cluster.apply("db", "spec/topology={mode: quorum}", "spec/networkPolicy={}");

    awaitPolicies("db-upm");

    assertThat(cluster.get(NetworkPolicy.class, "db-upm").getSpec().getIngress().get(1).getPorts())
        .map(port -> port.getPort().getStrVal())
        .containsExactly("acme", "peer");
  }

  @Test
  void itNeverOpensANamespaceThatDeniesByDefaultEvenIfTheSetIsPaused() {
    createRuntimePod(/* hostNetwork= */ false);
    cluster.apply("db", ONE_UNIT);
    cluster.apply("paused", ONE_UNIT);
    cluster.apply("own", ONE_UNIT, "spec/networkPolicy={}");
    awaitPolicies("db-upm", "own-upm", "paused-upm");
    cluster.apply("paused", ONE_UNIT, "spec/pause=true");

    create(
        """
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: deny}
        spec: {podSelector: {}}
        """);
    awaitPolicies("deny", "own-upm");

    cluster.remove(NetworkPolicy.class, "deny");
    awaitPolicies("db-upm", "own-upm");
  }

  @Test
  void itNeverCutsOffARuntimeInTheHostsNetwork() {
    createRuntimePod(/* hostNetwork= */ true);
    cluster.apply("db", ONE_UNIT);
    scene.awaitReady("db", 1);

    assertThat(scene.names(NetworkPolicy.class)).isEmpty();
  }

  @Test
  void aCopyThatAManifestRestoresGetsThePolicyAndTheDefaultsOfItsOriginal() {
    cluster.apply(
        "db",
        ONE_UNIT,
        "metadata/annotations={upm.io/inherited-defaults: None}",
        "spec/parameters={checks: STRICT}",
        "spec/networkPolicy={clients: [{podSelector: {matchLabels: {app: shop}}}]}");
    scene.awaitReady("db", 1);
    create(
        """
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: Backup
        metadata: {name: nightly}
        spec: {type: acme, unitSet: db, action: copy, parameters: {shelf: top}}
        """);
    assertThat(cluster.all(Backup.class)).hasSize(1);

    cluster.apply("copy", ONE_UNIT, "spec/restoreFrom={backup: nightly}");

    awaitPolicies("copy-upm", "db-upm");
    assertThat(cluster.get(NetworkPolicy.class, "copy-upm").getSpec().getIngress())
        .isEqualTo(cluster.get(NetworkPolicy.class, "db-upm").getSpec().getIngress());
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(cluster.get(UnitSet.class, "copy").recordedDefaults())
                .hasValueSatisfying(defaults -> assertThat(defaults.safety()).isEmpty()));
    assertThat(cluster.get(Unit.class, "copy-0").getSpec().parameters()).containsKey("checks");
  }

  private void awaitPolicies(String... names) {
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(scene.names(NetworkPolicy.class)).containsExactly(names));
  }

  private void create(String manifest) {
    cluster.client().resource(manifest).inNamespace(cluster.namespace()).create();
  }

  /** The controllers of a test take its namespace for that of the runtime. */
  private void createRuntimePod(boolean hostNetwork) {
    cluster
        .client()
        .pods()
        .inNamespace(cluster.namespace())
        .resource(
            new PodBuilder()
                .withNewMetadata()
                .withName("runtime")
                .addToLabels(Names.RUNTIME_LABEL, Names.RUNTIME_NAME)
                .endMetadata()
                .withNewSpec()
                .withHostNetwork(hostNetwork)
                .addToNodeSelector("upm.io/no-such-node", "true")
                .addNewContainer()
                .withName("runtime")
                .withImage("upm.local/nothing:1")
                .endContainer()
                .endSpec()
                .build())
        .create();
  }
}
