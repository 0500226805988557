package io.upm.runtime;

import static io.upm.runtime.ControllerScene.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Names;
import io.upm.api.TestManifests;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.cli.ToolRun;
import io.upm.runtime.kube.Informers;
import io.upm.runtime.testing.NewerCrd;
import io.upm.runtime.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This runtime and tool with the CRDs and objects of a later release, as after a rollback. */
@SuppressWarnings("NullAway.Init") // set before each test
class VersionSkewIT extends WithControllers {
  private TestCluster cluster;
  private NewerCrd sets;

  @BeforeEach
  void extendCrd() {
    cluster = scene.cluster();
    sets =
        new NewerCrd(cluster.client(), "unitsets")
            .withFutureIn("spec", "spec.storages[]", "status", "status.defaults")
            .withEnumValue("spec.updateStrategy.parameterRestart", "Nightly")
            .install();
  }

  @AfterEach
  void restoreCrd() {
    if (sets != null) {
      sets.close();
    }
  }

  @Test
  void unknownFieldsSurviveTheToolAndTheRuntimeUntilTheCrdsAreDowngraded() {
    try (var _ = new NewerCrd(cluster.client(), "units").withFutureIn("spec").install()) {
      scene.runtime().engine().offers("1.2.3");
      apply(
          "db",
          "spec/units=1",
          "spec/version=",
          "spec/env=[{name: ADM_USER, value: boss}, {name: ARCH_MODE, value: single}]",
          "spec/future=a",
          "spec/storages/0/future=b");
      scene.awaitReady("db", 1);
      Map<String, String> pods = scene.uids();
      scene.runtime().close();
      writeAsNewerRuntime("UnitSet", "db", "status", "status/future=c", "status/defaults/future=d");
      writeAsNewerRuntime("Unit", "db-0", "spec", "spec/future=e");
      scene.restartBesideAgents();
      scene.runtime().engine().offers("1.2.3");

      upm("scale", "db", "--units", "2", "--wait=false").expect(0);
      scene.awaitReady("db", 2);
      assertThat(upm("status", "db").out()).contains("2 of 2 units ready");
      upm("set", "db", "--storage-size", "11Gi", "--wait=false").expect(0);
      await()
          .atMost(SOON)
          .until(() -> stored("Unit", "db-0").path("spec").toString().contains("11Gi"));

      assertThat(Stream.of("/spec", "/spec/storages/0", "/status", "/status/defaults"))
          .map(path -> stored("UnitSet", "db").at(path + "/future").asText())
          .containsExactly("a", "b", "c", "d");
      assertThat(stored("Unit", "db-0").at("/spec/future").asText()).isEqualTo("e");
      assertThat(
              cluster
                  .get(Unit.class, "db-0")
                  .getMetadata()
                  .getAnnotations()
                  .get(Names.ANNOTATION_DEFAULTS))
          .contains("\"future\":\"d\"");
      assertThat(scene.same("db-0", pods)).isTrue();
    }

    sets.close();
    await().atMost(SOON).until(() -> cluster.get(UnitSet.class, "db").unknownSpec().isEmpty());
    upm("set", "db", "--storage-size", "12Gi", "--wait=false").expect(0);
    await()
        .atMost(SOON)
        .until(() -> stored("Unit", "db-0").path("spec").toString().contains("12Gi"));
  }

  @Test
  void anUnknownEnumValueHaltsOnlyItsObjectUntilItIsChanged() {
    apply("newer", "spec/units=1", "spec/updateStrategy={parameterRestart: Nightly}");
    apply("db", "spec/units=1");

    scene.awaitReady("db", 1);
    String cause =
        "UnitSet newer has the value \"Nightly\" in spec.updateStrategy.parameterRestart";
    await()
        .atMost(SOON)
        .until(() ->
            cluster.all(Event.class).stream().anyMatch(event -> event.getNote().contains(cause)));
    assertThat(scene.names(Unit.class)).containsExactly("db-0");
    assertThat(upm("status", "newer", "-o", "wide").expect(1).out()).contains(cause);

    apply("newer", "spec/units=1");
    scene.awaitReady("newer", 1);
  }

  @Test
  void aTypoIsRefused(@TempDir Path folder) throws IOException {
    Path manifest =
        Files.writeString(
            folder.resolve("db.json"),
            TestManifests.tree(TestManifests.SET, "metadata={name: db}", "spec/storages/0/sise=1Gi")
                .toString());
    String[] plan = {"plan", "-f", manifest.toString(), "--plugins", folder.toString()};

    assertThatThrownBy(() -> cluster.apply("db", "spec/storages/0/sise=1Gi"))
        .hasMessageContaining("sise");
    assertThat(upm(plan).expect(1).out()).contains("sise");

    // The plan of an object from "kubectl apply" uses a merge patch.
    apply(
        "db",
        "spec/pause=true",
        "metadata/annotations={kubectl.kubernetes.io/last-applied-configuration: '{}'}");
    assertThat(upm(plan).expect(1).out()).contains("spec.storages[0].sise");
  }

  /** A strict client's watch fails at an unknown field, which stands for any failure here. */
  @Test
  void aFailedWatchRestartsOrEndsTheRuntime() {
    scene.runtime().close();
    KubernetesClientBuilder strict =
        new KubernetesClientBuilder().withConfig(cluster.client().getConfiguration());
    try (var runtime = new RunningControllers(cluster, _ -> strict, () -> {});
        var client = strict.build();
        var informer =
            Informers.startOrFail(
                client
                    .resources(UnitSet.class)
                    .inNamespace(cluster.namespace())
                    .runnableInformer(0))) {
      apply("db", "spec/pause=true", "spec/future=a");

      assertThat(runtime.informerFailure()).succeedsWithin(SOON);
      await().atMost(SOON).until(() -> !informer.isWatching());

      apply("db", "spec/pause=true");
      await().atMost(SOON).until(() -> informer.getStore().list().size() == 1);
    }
  }

  private void apply(String name, String... changes) {
    await().atMost(SOON).untilAsserted(() -> cluster.apply(name, changes));
  }

  /** Uses the runtime's field manager, whose next apply removes all fields that it omits. */
  private void writeAsNewerRuntime(String kind, String name, String part, String... changes) {
    var next =
        TestManifests.tree(stored(kind, name).toString(), changes)
            .retain("apiVersion", "kind", "metadata", part);
    next.withObjectProperty("metadata").retain("name", "labels", "annotations", "ownerReferences");
    PatchContext context =
        new PatchContext.Builder()
            .withPatchType(PatchType.SERVER_SIDE_APPLY)
            .withFieldManager("upm-unitset")
            .withForce(true)
            .build();
    if (part.equals("status")) {
      object(kind, name).subresource(part).patch(context, next.toString());
    } else {
      object(kind, name).patch(context, next.toString());
    }
  }

  private JsonNode stored(String kind, String name) {
    return TestManifests.SERIALIZATION.convertValue(object(kind, name).require(), JsonNode.class);
  }

  private Resource<GenericKubernetesResource> object(String kind, String name) {
    return cluster
        .client()
        .genericKubernetesResources(Names.API_VERSION, kind)
        .inNamespace(cluster.namespace())
        .withName(name);
  }

  private ToolRun upm(String... arguments) {
    return ToolRun.of(
        Stream.concat(
                Stream.of(arguments),
                Stream.of("-n", cluster.namespace(), "--kubeconfig", TestCluster.kubeconfig()))
            .toArray(String[]::new));
  }
}
