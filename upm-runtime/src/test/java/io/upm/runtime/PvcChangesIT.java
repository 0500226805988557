package io.upm.runtime;

import static io.upm.runtime.ControllerScene.QUIET;
import static io.upm.runtime.ControllerScene.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.TestManifests;
import io.upm.api.Unit;
import io.upm.runtime.RunningControllers.NoTopologies;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests when PVCs are deleted or changed, against the rules of a real API server. */
@Tag("side-by-side")
class PvcChangesIT extends WithControllers {
  private static final String ONE_UNIT = "spec/units=1";

  private final List<HasMetadata> created = new ArrayList<>();

  @AfterEach
  void deleteCreatedObjects() {
    created.forEach(object -> client().resource(object).delete());
  }

  @Test
  void keepsAPvcThatVeleroIsFilling() {
    scene.cluster().kubelet().breaks("acme:1.2.3");
    String original = createStorageClass();
    HasMetadata mapped =
        create(
            "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: NAME-mapped}, provisioner: test.upm.io, volumeBindingMode: WaitForFirstConsumer}");
    scene.cluster().apply("db", ONE_UNIT, original);
    PersistentVolumeClaim saved = await().atMost(SOON).until(() -> pvc(0), pvc -> pvc != null);
    scene.cluster().set("db").delete();
    await()
        .atMost(SOON)
        .until(() -> scene.names(Pod.class).isEmpty() && scene.names(Unit.class).isEmpty());
    client().resource(saved).delete();
    await().atMost(SOON).until(() -> scene.names(PersistentVolumeClaim.class).isEmpty());

    String originalManagers =
        TestManifests.SERIALIZATION.asJson(
            Map.of("metadata", Map.of("managedFields", saved.getMetadata().getManagedFields())));
    saved.getMetadata().setResourceVersion(null);
    saved.getSpec().setStorageClassName(mapped.getMetadata().getName());
    saved
        .getSpec()
        .setSelector(
            new LabelSelectorBuilder()
                .addToMatchLabels("velero.io/dynamic-pv-restore", "x")
                .build());
    PersistentVolumeClaim restored = client().resource(saved).create();
    client().resource(restored).patch(PatchContext.of(PatchType.JSON_MERGE), originalManagers);
    assertThat(pvc(0).getMetadata().getManagedFields())
        .extracting(entry -> entry.getManager())
        .isSubsetOf("upm-unit", "kube-controller-manager");
    scene.cluster().apply("db", ONE_UNIT, original, "spec/storages/0/size=20Gi");

    await().atMost(SOON).until(() -> scene.names(Pod.class).contains("db-0"));
    await()
        .during(QUIET)
        .untilAsserted(() -> assertThat(uid(0)).isEqualTo(restored.getMetadata().getUid()));
    awaitSized("another tool may be filling it");
  }

  @Test
  void lowersARequestThatTheDriverHasRefused() {
    String storageClass = createStorageClass();
    create(
        """
        {apiVersion: v1, kind: PersistentVolume, metadata: {name: NAME}, spec: {storageClassName: NAME,
          capacity: {storage: 10Gi}, accessModes: [ReadWriteOnce], csi: {driver: test.upm.io, volumeHandle: NAME}}}
        """);
    scene.cluster().apply("db", ONE_UNIT, storageClass);
    scene.awaitReady("db", 1);
    await().atMost(SOON).until(() -> "Bound".equals(pvc(0).getStatus().getPhase()));
    scene.cluster().apply("db", ONE_UNIT, storageClass, "spec/storages/0/size=200Ti");
    awaitRequest("200Ti");
    client()
        .resource(pvc(0))
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            """
            {"status": {"allocatedResources": {"storage": "200Ti"}, "conditions": [{"type": "Resizing", "status": "True"},
              {"type": "ControllerResizeError", "status": "True", "message": "the maximum is 64 TiB"}]}}
            """);
    awaitSized("the maximum is 64 TiB");

    scene.cluster().apply("db", ONE_UNIT, storageClass);
    awaitSized("set a size above 10Gi");
    scene.cluster().apply("db", ONE_UNIT, storageClass, "spec/storages/0/size=11Gi");
    awaitRequest("11Gi");
  }

  @Test
  void replacesAVolumeOnlyOnceKubernetesAndThePluginAgree() {
    String namespace = scene.cluster().namespace();
    String topology = "spec/topology={mode: pair}";
    String policy = "spec/storagePolicy={allowReplacement: true}";
    NoTopologies.STATES.put(
        namespace, new TopologyState(true, "", "db-0", Set.of("db-0", "db-1", "db-2"), Set.of()));
    NoTopologies.OBSTACLES.put(namespace, "A table can't be cloned.");
    scene.cluster().apply("db", topology, policy);
    scene.awaitReady("db", 3);
    List<String> before = List.of(uid(0), uid(1), uid(2));
    HasMetadata quota =
        create(
            """
            {apiVersion: v1, kind: ResourceQuota, metadata: {name: storage, namespace: NAME},
              spec: {hard: {NAME.storageclass.storage.k8s.io/requests.storage: 5Gi}}}
            """);

    scene.cluster().apply("db", topology, policy, createStorageClass());
    awaitRefusal("exceeded quota: storage", before);

    // The old PVC frees its share of this quota.
    create(
        "{apiVersion: v1, kind: ResourceQuota, metadata: {name: total, namespace: NAME}, spec: {hard: {requests.storage: 30Gi}}}");
    client().resource(quota).delete();
    awaitRefusal("The volumes of db-2 are not replaced yet. A table can't be cloned.", before);

    NoTopologies.OBSTACLES.remove(namespace);
    await().atMost(SOON).until(() -> namespace.equals(pvc(2).getSpec().getStorageClassName()));
    assertThat(List.of(uid(0), uid(1))).isEqualTo(before.subList(0, 2));
    assertThat(client().v1().events().inNamespace(namespace).list().getItems())
        .noneMatch(event -> "BeingDeleted".equals(event.getReason()));
  }

  private void awaitRefusal(String message, List<String> uids) {
    await().atMost(SOON).until(() -> scene.condition("db", "Degraded").contains(message));
    assertThat(List.of(uid(0), uid(1), uid(2))).isEqualTo(uids);
  }

  private void awaitSized(String message) {
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(scene.condition(Unit.class, "db-0", "VolumesSized")).contains(message));
  }

  private void awaitRequest(String size) {
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(pvc(0).getSpec().getResources().getRequests())
                .containsEntry("storage", new Quantity(size)));
  }

  /** Returns the change of a manifest that selects the class. */
  private String createStorageClass() {
    create(
        "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: NAME}, provisioner: test.upm.io, allowVolumeExpansion: true}");
    return "spec/storages/0/storageClassName=" + scene.cluster().namespace();
  }

  private HasMetadata create(String yaml) {
    String json = TestManifests.tree(yaml.replace("NAME", scene.cluster().namespace())).toString();
    created.add(client().resource(json).create());
    return created.getLast();
  }

  private String uid(int ordinal) {
    return pvc(ordinal).getMetadata().getUid();
  }

  private PersistentVolumeClaim pvc(int ordinal) {
    return scene.cluster().get(PersistentVolumeClaim.class, "db-%d-data".formatted(ordinal));
  }

  private KubernetesClient client() {
    return scene.cluster().client();
  }
}
