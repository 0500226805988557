package io.upm.runtime;

import static io.upm.runtime.ControllerScene.QUIET;
import static io.upm.runtime.ControllerScene.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.GrpcCall;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Installs UPM next to databases that unit-operator runs. */
@Tag("side-by-side")
class LegacyOperatorIT {
  private static final String UNIT =
      """
      apiVersion: upm.syntropycloud.io/v1alpha2
      kind: Unit
      metadata:
        name: old-0
        namespace: %1$s
        finalizers: [unit-operator/pod-delete, unit-operator/pvc-delete]
        labels: {unit-operator/unitset.name: old, unit-operator/unit.name: old-0, unit-operator/unit.sn: "0"}
        ownerReferences:
          - {apiVersion: upm.syntropycloud.io/v1alpha2, kind: UnitSet, name: old, uid: %2$s, controller: true}
      spec:
        startup: true
        template:
          labels: {type: acme}
          annotations: {kubectl.kubernetes.io/default-container: acme}
          spec:
            nodeSelector: {upm.test/nowhere: 'true'}
            containers:
              - {name: acme, image: "acme:1.2.3"}
              - {name: unit-agent, image: "agent:1.1.0", ports: [{name: unit-agent, containerPort: 2214}]}
        volumeClaimTemplates:
          - name: data
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      """;

  private static final String POD =
      """
      apiVersion: v1
      kind: Pod
      metadata:
        name: old-0
        namespace: %1$s
        labels: {unit-operator/unitset.name: old, unit-operator/unit.name: old-0}
        ownerReferences:
          - {apiVersion: upm.syntropycloud.io/v1alpha2, kind: Unit, name: old-0, uid: %2$s, controller: true}
      spec:
        nodeSelector: {upm.test/nowhere: 'true'}
        containers: [{name: acme, image: "acme:1.2.3"}, {name: unit-agent, image: "agent:1.1.0"}]
      """;

  private static final String CALL =
      """
      apiVersion: upm.syntropycloud.io/v1alpha1
      kind: GrpcCall
      metadata: {name: restored, namespace: %1$s}
      spec: {targetUnit: solo, type: acme, action: polish, parameters: {}}
      """;

  private ControllerScene scene;

  @BeforeEach
  void open() throws IOException {
    scene = new ControllerScene();
  }

  /** Removes the finalizers, because no unit-operator is running to do so. */
  @AfterEach
  void close() {
    if (scene != null) {
      for (Class<? extends HasMetadata> kind : List.of(Unit.class, UnitSet.class)) {
        scene.cluster().all(kind).forEach(object -> unmark(kind, object.getMetadata().getName()));
      }
      scene.close();
    }
  }

  @Test
  void leavesItsDatabasesAlone() {
    scene.cluster().apply("old", "metadata/finalizers=[unit-operator/unit-delete]", "spec/units=1");
    awaitTold("UnitSet");
    create(UNIT, scene.cluster().get(UnitSet.class, "old"));
    create(POD, scene.cluster().get(Unit.class, "old-0"));
    awaitTold("Unit");
    assertThat(scene.cluster().get(Unit.class, "old-0").getSpec().volumeClaimTemplates())
        .as("what unit-operator reads is still there with UPM's definitions")
        .singleElement()
        .satisfies(claim -> assertThat(claim.metadata().name()).isEqualTo("data"));

    unmark(UnitSet.class, "old");
    unmark(Unit.class, "old-0");
    scene.restart();
    Map<String, String> before = scene.versions();

    await().during(QUIET).atMost(SOON).until(() -> scene.versions().equals(before));
    assertThat(scene.names(Pod.class)).containsExactly("old-0");
    assertThat(scene.cluster().get(UnitSet.class, "old").getStatus()).isNull();
  }

  /** An example is a restore that unit-operator completed long ago. */
  @Test
  void doesNotDoAgainWhatItHasDone() {
    scene.runtime().close();
    var client = scene.cluster().client();
    client.resource(CALL.formatted(scene.cluster().namespace())).create();
    client
        .resources(GrpcCall.class)
        .inNamespace(scene.cluster().namespace())
        .withName("restored")
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"status\":{\"result\":\"Success\",\"message\":\"restore acme successfully\","
                + "\"startTime\":\"2026-01-01T00:00:00Z\",\"completionTime\":\"2026-01-01T00:00:01Z\"}}");
    String before = version();

    scene.restart();
    scene.cluster().applyUnit("solo");
    await()
        .atMost(SOON)
        .until(() ->
            scene.condition(Unit.class, "solo", "Ready").equals("the engine is serving clients"));

    await().during(QUIET).atMost(SOON).until(() -> version().equals(before));
    String uid = scene.cluster().get(GrpcCall.class, "restored").getMetadata().getUid();
    assertThat(scene.runtime().agents().operation(uid + "-1")).isEmpty();
  }

  private String version() {
    return scene.cluster().get(GrpcCall.class, "restored").getMetadata().getResourceVersion();
  }

  private void create(String yaml, HasMetadata owner) {
    scene
        .cluster()
        .client()
        .resource(yaml.formatted(scene.cluster().namespace(), owner.getMetadata().getUid()))
        .create();
  }

  private void awaitTold(String kind) {
    await()
        .atMost(SOON)
        .until(() ->
            scene
                .cluster()
                .client()
                .events()
                .v1()
                .events()
                .inNamespace(scene.cluster().namespace())
                .list()
                .getItems()
                .stream()
                .anyMatch(event ->
                    "LeftAlone".equals(event.getReason())
                        && kind.equals(event.getRegarding().getKind())));
  }

  private void unmark(Class<? extends HasMetadata> kind, String name) {
    scene
        .cluster()
        .client()
        .resources(kind)
        .inNamespace(scene.cluster().namespace())
        .withName(name)
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"finalizers\":null}}");
  }
}
