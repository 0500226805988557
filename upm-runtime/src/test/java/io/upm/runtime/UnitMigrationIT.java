package io.upm.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.ConditionTypes;
import io.upm.api.Names;
import io.upm.api.RevisedDefaultSpec;
import io.upm.api.TestManifests;
import io.upm.api.Unit;
import io.upm.operations.unit.EngineReport;
import io.upm.spi.engine.RevisedDefault;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Starts the runtime with Units in the form of UPM 0.4.0, against a real API server. */
class UnitMigrationIT extends WithControllers {
  private static final List<String> NEW_FIELDS = List.of("storagePolicy", "revisedDefaults");
  private static final String WINDOW = "now oldest=2026-11-01T00:00:00Z";

  @Test
  void storesTheSpecFieldsOnceTheCrdHasThemAndChangesNothingElse() {
    scene
        .runtime()
        .engine()
        .revise(new RevisedDefault("Links", "It has more.", Map.of("max_links", "7")));
    scene.cluster().apply("db", "spec/units=1", "spec/storagePolicy={growUpTo: 1Ti}");
    scene.awaitReady("db", 1);
    List<Object> before = podAndDocument();
    scene.runtime().close();
    var old =
        (ObjectNode)
            TestManifests.SERIALIZATION.convertValue(unit(), ObjectNode.class).without("status");
    old.withObjectProperty("spec").remove(NEW_FIELDS);
    old.withObjectProperty("metadata")
        .retain("name", "labels", "annotations", "ownerReferences")
        .withObjectProperty("annotations")
        .put(Names.ANNOTATION_STORAGE_POLICY, "{\"growUpTo\":\"1Ti\"}")
        .put("unit-operator/applied-hash", "of 0.4.0");
    scene.cluster().client().resource(unit()).patch(applyAs("upm-unitset"), old.toString());

    withOlderCrd(() -> {
      // The new runtime's plugin doesn't offer the default, so only the Unit knows it.
      scene.restartBesideAgents();
      eventually(() ->
          assertThat(scene.condition("db", ConditionTypes.DEGRADED))
              .contains("CRD is older than the runtime"));
      assertThat(unit().getMetadata().getAnnotations())
          .containsKey(Names.ANNOTATION_STORAGE_POLICY);
      assertThat(podAndDocument()).isEqualTo(before);
    });

    eventually(
        () -> assertThat(unit().getSpec().storagePolicy()).extracting("growUpTo").isEqualTo("1Ti"));
    scene.awaitReady("db", 1);
    assertThat(unit().getSpec().revisedDefaults())
        .containsExactly(new RevisedDefaultSpec("Links", Map.of("max_links", "7")));
    assertThat(unit().getMetadata().getAnnotations())
        .doesNotContainKey(Names.ANNOTATION_STORAGE_POLICY)
        .containsKey(Names.ANNOTATION_DEFAULT_PARAMETERS);
    assertThat(podAndDocument()).isEqualTo(before);
  }

  @Test
  void storesWhatAHibernatedUnitHasReportedAsFields() {
    scene.cluster().apply("db", "spec/units=1");
    scene.awaitReady("db", 1);
    scene.cluster().apply("db", "spec/units=1", "spec/hibernate=true");
    eventually(() -> assertThat(scene.names(Pod.class)).isEmpty());
    scene.runtime().close();
    String status =
        """
        {"status": {"conditions": [
          {"type": "MinimumMemory", "status": "True", "reason": "Observed", "message": "408Mi", "lastTransitionTime": "%1$s"},
          {"type": "LastRestorableUntil", "status": "True", "reason": "Observed", "message": "%2$s", "lastTransitionTime": "%1$s"}]}}\
        """
            .formatted("2026-11-20T01:00:00Z", WINDOW);
    scene
        .cluster()
        .client()
        .resource(unit())
        .subresource("status")
        .patch(PatchContext.of(PatchType.JSON_MERGE), status);
    EngineReport report = EngineReport.of(unit());

    scene.restartBesideAgents();

    eventually(() ->
        assertThat(unit().getStatus().logArchive()).isEqualTo(report.logArchive().orElseThrow()));
    assertThat(unit().getStatus().minimumMemory()).isEqualTo("408Mi");
    assertThat(scene.condition(Unit.class, "db-0", ConditionTypes.LAST_RESTORABLE_UNTIL))
        .isEqualTo(WINDOW);
  }

  private void withOlderCrd(Runnable check) {
    renameInCrd("", "Hidden");
    try {
      // The API server uses a changed schema after a short delay.
      await().pollDelay(ControllerScene.QUIET).until(() -> true);
      check.run();
    } finally {
      renameInCrd("Hidden", "");
    }
  }

  private void renameInCrd(String oldSuffix, String newSuffix) {
    String path = "/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/";
    String patch =
        NEW_FIELDS.stream()
            .map(field ->
                "{\"op\":\"move\",\"from\":\"%s\",\"path\":\"%s\"}"
                    .formatted(path + field + oldSuffix, path + field + newSuffix))
            .collect(Collectors.joining(",", "[", "]"));
    scene
        .cluster()
        .client()
        .apiextensions()
        .v1()
        .customResourceDefinitions()
        .withName("units." + Names.GROUP)
        .patch(PatchContext.of(PatchType.JSON), patch);
  }

  private List<Object> podAndDocument() {
    Pod pod = scene.cluster().get(Pod.class, "db-0");
    return List.of(
        pod.getMetadata().getUid(),
        pod.getMetadata().getAnnotations(),
        scene.cluster().get(ConfigMap.class, Names.instanceConfigMap("db-0")).getData());
  }

  private Unit unit() {
    return scene.cluster().get(Unit.class, "db-0");
  }

  private static PatchContext applyAs(String manager) {
    return new PatchContext.Builder()
        .withPatchType(PatchType.SERVER_SIDE_APPLY)
        .withFieldManager(manager)
        .withForce(true)
        .build();
  }

  private static void eventually(Runnable assertion) {
    await().atMost(ControllerScene.SOON).ignoreExceptions().untilAsserted(assertion::run);
  }
}
