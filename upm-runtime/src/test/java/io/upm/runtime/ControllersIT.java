package io.upm.runtime;

import static io.upm.runtime.ControllerScene.QUIET;
import static io.upm.runtime.ControllerScene.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Names;
import io.upm.api.Unit;
import java.util.Map;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests the UnitSet and Unit controllers against a real API server. Nodes and agents are simulated.
 */
@Tag("side-by-side")
@Tag("quick")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ControllersIT extends WithControllers {
  /** These tests run last, because the garbage collector discovers new CRDs only every 30 s. */
  private static final int NEEDS_GARBAGE_COLLECTOR = Order.DEFAULT + 1;

  private static final String INSTANCE = "app.kubernetes.io/instance";

  @Test
  void makesEverythingOnceAndThenWritesNothing() {
    scene.cluster().apply("db");
    scene.awaitReady("db", 3);

    assertThat(scene.names(Pod.class)).containsExactly("db-0", "db-1", "db-2");
    assertThat(scene.names(PersistentVolumeClaim.class))
        .containsExactly("db-0-data", "db-1-data", "db-2-data");
    assertThat(scene.names(Service.class)).containsExactly("db-headless-svc");
    assertThat(scene.cluster().all(PersistentVolumeClaim.class))
        .allSatisfy(claim -> assertThat(claim.getMetadata().getOwnerReferences()).isEmpty());
    Map<String, String> before = scene.versions();

    scene.runtime().nudgeAll();
    await().during(QUIET).atMost(SOON).until(() -> scene.versions().equals(before));
    scene.restart();

    await()
        .during(QUIET)
        .atMost(SOON)
        .untilAsserted(() -> assertThat(scene.versions()).isEqualTo(before));
  }

  @Test
  @Order(NEEDS_GARBAGE_COLLECTOR)
  void scalesOutAndInAndKeepsThePvcs() {
    scene.cluster().apply("db");
    scene.awaitReady("db", 3);

    scene.cluster().set("db").scale(5);
    scene.awaitReady("db", 5);
    scene.cluster().set("db").scale(2);

    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(scene.names(Unit.class)).containsExactly("db-0", "db-1"));
    scene.awaitReady("db", 2);
    assertThat(scene.names(Pod.class)).containsExactly("db-0", "db-1");
    assertThat(scene.names(PersistentVolumeClaim.class)).hasSize(5);
    await().atMost(SOON).until(() -> scene.runtime().agents().attached().size() == 2);
  }

  @Test
  void takesTheMarkOfAToolOffPvcsAndReplacesNoPodForIt() {
    scene.cluster().apply("db");
    scene.awaitReady("db", 3);
    Map<String, String> pods = scene.uids();
    // Simulate an older runtime, which propagated all labels to the PVCs.
    for (PersistentVolumeClaim claim : scene.cluster().all(PersistentVolumeClaim.class)) {
      claim.getMetadata().getLabels().put(INSTANCE, "shop");
      claim.getMetadata().getAnnotations().remove("unit-operator/applied-hash");
      claim.getMetadata().setManagedFields(null);
      claim.setStatus(null);
      scene.cluster().client().resource(claim).patch(asUnit());
    }

    scene.cluster().apply("db", "metadata/labels={app.kubernetes.io/instance: shop, team: a}");

    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(scene.cluster().all(PersistentVolumeClaim.class))
                .extracting(claim -> claim.getMetadata().getLabels())
                .allSatisfy(labels ->
                    assertThat(labels).containsEntry("team", "a").doesNotContainKey(INSTANCE)));
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(scene.cluster().get(Pod.class, "db-0").getMetadata().getLabels())
                .containsEntry(INSTANCE, "shop"));
    assertThat(scene.uids()).isEqualTo(pods);
  }

  private static PatchContext asUnit() {
    return new PatchContext.Builder()
        .withPatchType(PatchType.SERVER_SIDE_APPLY)
        .withFieldManager("upm-unit")
        .withForce(true)
        .build();
  }

  @Test
  void hasOneUnitEvictedAtATime() {
    scene.cluster().apply("db");
    scene.awaitReady("db", 3);
    var budgets =
        scene
            .cluster()
            .client()
            .policy()
            .v1()
            .podDisruptionBudget()
            .inNamespace(scene.cluster().namespace());
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(budgets.withName("db-pdb").get().getStatus().getDisruptionsAllowed())
                .isEqualTo(1));

    var mine = budgets.withName("db-pdb").get();
    mine.setMetadata(
        new ObjectMetaBuilder()
            .withName("mine")
            .withNamespace(scene.cluster().namespace())
            .build());
    scene.cluster().client().resource(mine).create();
    await().atMost(SOON).until(() -> budgets.withName("db-pdb").get() == null);
    budgets.withName("mine").delete();
    await().atMost(SOON).until(() -> budgets.withName("db-pdb").get() != null);
    scene.cluster().apply("db", "spec/units=1");

    await().atMost(SOON).until(() -> budgets.list().getItems().isEmpty());
  }

  @Test
  @Order(NEEDS_GARBAGE_COLLECTOR)
  void deletesPvcsOfRemovedUnitsWhenAskedTo() {
    String policy = "spec/persistentVolumeClaimRetentionPolicy={whenScaled: Delete}";
    scene.cluster().apply("db", policy);
    scene.awaitReady("db", 3);

    scene.cluster().apply("db", policy, "spec/units=1");

    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(scene.names(PersistentVolumeClaim.class)).containsExactly("db-0-data"));
  }

  @Test
  @Order(NEEDS_GARBAGE_COLLECTOR)
  void leavesNothingButThePvcs() {
    scene.cluster().apply("db", "spec/externalService={}", "spec/unitService={}");
    scene.awaitReady("db", 3);

    scene.cluster().set("db").delete();

    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(scene.versions().keySet())
                .containsExactly(
                    "PersistentVolumeClaim/db-0-data",
                    "PersistentVolumeClaim/db-1-data",
                    "PersistentVolumeClaim/db-2-data"));
    await().atMost(SOON).until(() -> scene.runtime().agents().attached().isEmpty());
  }

  @Test
  @Order(NEEDS_GARBAGE_COLLECTOR)
  void leavesNothingAtAllWhenAskedTo() {
    scene.cluster().apply("db", "spec/persistentVolumeClaimRetentionPolicy={whenDeleted: Delete}");
    scene.awaitReady("db", 3);

    scene.cluster().set("db").delete();

    await().atMost(SOON).untilAsserted(() -> assertThat(scene.versions()).isEmpty());
  }

  @Test
  void notifiesATerminatingNamespaceThatItsUnitsAreGone() {
    scene.cluster().apply("db");
    scene.awaitReady("db", 3);
    var client = scene.cluster().client();
    var namespace = client.namespaces().withName(scene.cluster().namespace());
    // Without this finalizer, the namespace would be gone before the test could inspect it.
    var last = client.configMaps().inNamespace(scene.cluster().namespace()).withName("last");
    client
        .resource(
            new ConfigMapBuilder()
                .withNewMetadata()
                .withName("last")
                .withNamespace(scene.cluster().namespace())
                .withFinalizers("upm.test/last")
                .endMetadata()
                .build())
        .create();
    assertThat(namespace.require().getMetadata().getAnnotations()).isNullOrEmpty();

    namespace.delete();

    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(namespace.require().getMetadata().getAnnotations())
                .containsEntry(Names.ANNOTATION_UNITS_GONE, "true"));
    assertThat(scene.names(Pod.class)).isEmpty();
    // Patch without a resource version, because the namespace controller keeps deleting the object.
    last.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"finalizers\":null}}");
    await().atMost(SOON).until(() -> namespace.get() == null);
  }

  @Test
  void leavesAForeignServiceAloneAndSaysSo() {
    scene
        .cluster()
        .client()
        .resource(
            new ServiceBuilder()
                .withNewMetadata()
                .withName("db-svc")
                .withNamespace(scene.cluster().namespace())
                .endMetadata()
                .withNewSpec()
                .withClusterIP("None")
                .endSpec()
                .build())
        .create();

    scene.cluster().apply("db", "spec/externalService={}");

    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(scene.condition("db", "Degraded"))
                .contains("Service \"db-svc\" already exists"));
    scene.awaitReady("db", 3);
    assertThat(scene.cluster().get(Service.class, "db-svc").getMetadata().getOwnerReferences())
        .isEmpty();
  }

  @Test
  void makesNothingUntilTheSecretIsThere() {
    scene
        .cluster()
        .client()
        .secrets()
        .inNamespace(scene.cluster().namespace())
        .withName("db-secret")
        .delete();
    scene.cluster().apply("db");
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(scene.condition("db", "Valid"))
                .contains("spec.secret.name: \"db-secret\" is not allowed", "boss"));
    assertThat(scene.names(Unit.class)).isEmpty();
    assertThat(scene.names(Service.class)).isEmpty();

    scene.cluster().secret();

    scene.awaitReady("db", 3);
  }

  @Test
  @Order(NEEDS_GARBAGE_COLLECTOR)
  void runsAUnitMadeByHand() {
    scene.cluster().applyUnit("solo-0");

    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(scene.condition(Unit.class, "solo-0", "Ready"))
                .containsAnyOf("the engine is serving", "the engine is ready"));
    assertThat(scene.names(PersistentVolumeClaim.class)).containsExactly("solo-0-data");
    scene
        .cluster()
        .client()
        .resources(Unit.class)
        .inNamespace(scene.cluster().namespace())
        .withName("solo-0")
        .delete();
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(scene.versions().keySet())
                .containsExactly("PersistentVolumeClaim/solo-0-data"));
  }

  @Test
  void correctsWhatNoVolumeHasYet() {
    scene.cluster().kubelet().breaks("acme:1.9.8");
    String version = "spec/version='1.9.8'";
    scene
        .cluster()
        .apply("db", version, "spec/storages/0/size=10Ti", "spec/storages/0/storageClassName=fats");
    await().atMost(SOON).until(() -> scene.names(PersistentVolumeClaim.class).size() == 3);

    scene.cluster().apply("db", version);

    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(scene.cluster().all(PersistentVolumeClaim.class))
                .hasSize(3)
                .extracting(PersistentVolumeClaim::getSpec)
                .allSatisfy(claim -> {
                  assertThat(claim.getStorageClassName()).isEqualTo("standard");
                  assertThat(claim.getResources().getRequests())
                      .containsEntry("storage", new Quantity("10Gi"));
                }));
  }

  @Test
  void areRefusedByTheApiServerItself() {
    scene.cluster().apply("db");
    scene.awaitReady("db", 3);

    refused("spec.units", "db", "spec/units=0");
    refused("upm stop", "db", "spec/units=0");
    refused("spec.type can't be changed", "db", "spec/type=other");
    refused("can't move a volume", "db", "spec/storages/0/storageClassName=fast");
    refused("must start with a letter", "1db");
    refused("must not be longer than 50", "d".repeat(51));
    refused("Unsupported value", "db", "spec/podAntiAffinityPreset=maybe");
    refused("Unsupported value", "db", "spec/updateStrategy={type: Sometimes}");
    refused("Unsupported value", "db", "spec/updateStrategy={parameterRestart: Sometimes}");
    refused("maxUnavailable", "db", "spec/updateStrategy={rollingUpdate: {maxUnavailable: 0}}");
    refused("spec.version", "db", "spec/version=''");
  }

  private void refused(String sentence, String name, String... changes) {
    assertThatThrownBy(() -> scene.cluster().apply(name, changes))
        .isInstanceOf(KubernetesClientException.class)
        .hasMessageContaining(sentence);
  }
}
