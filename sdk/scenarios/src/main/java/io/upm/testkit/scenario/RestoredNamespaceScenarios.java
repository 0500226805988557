package io.upm.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;

/**
 * Scenario 15 recreates a set's objects as Velero does: children first, and without UIDs, owners
 * and status.
 */
interface RestoredNamespaceScenarios {
  @Scenario(
      id = "15",
      action = "deletes the set's objects, and restores them without owners and status",
      result = "The set adopts its Pods and has all data. No backup runs again.")
  @Order(185)
  default void aRestoredNamespaceWorks(ScenarioRun run) throws Exception {
    ScenarioSet set = run.sharedSet();
    ScenarioNamespace objects = run.namespace;
    String backup = set.name() + "-before-restore";
    if (run.engine.backupAction().value().isPresent()) {
      new ScenarioBackups(run, "namespace").take(set, backup);
    }
    JsonNode location = objects.get("Backup", backup).at("/status/location");
    var kinds =
        new ArrayList<>(List.of("Secret", "ConfigMap", "Pod", "Service", "Backup", "GrpcCall"));
    run.engine.replication().value().ifPresent(replication -> kinds.add(replication.kind()));
    kinds.addAll(List.of("PodDisruptionBudget", "Unit", "UnitSet"));
    List<ObjectNode> saved =
        kinds.stream()
            .flatMap(kind ->
                objects.list(kind, Map.of()).stream()
                    .map(object ->
                        ((ObjectNode) object)
                            .put("kind", kind)
                            .put("apiVersion", ScenarioNamespace.apiVersion(kind))))
            .filter(object -> (nameOf(object) + "-").startsWith(set.name() + "-"))
            .toList();

    set.deleteKeepingVolumes();
    saved.forEach(object -> objects.delete(kindOf(object), nameOf(object)));
    saved.forEach(object -> objects.awaitGone(kindOf(object), nameOf(object)));
    List<JsonNode> pods = new ArrayList<>();
    for (ObjectNode object : saved) {
      objects.createIfMissing(asRestored(object));
      if (kindOf(object).equals("Pod")) {
        pods.add(objects.get("Pod", nameOf(object)).at("/metadata/uid"));
      }
    }

    set.verifyHealthyWithAllData();
    assertThat(set.units().stream().map(unit -> objects.get("Pod", unit).at("/metadata/uid")))
        .containsExactlyInAnyOrderElementsOf(pods);
    assertThat(objects.get("Backup", backup).at("/status/location")).isEqualTo(location);
    assertThat(objects.list("GrpcCall", Map.of("upm.io/backup", backup))).isEmpty();
    saved.stream()
        .filter(object ->
            !kindOf(object).equals("GrpcCall")
                && object.path("metadata").hasNonNull("ownerReferences"))
        .forEach(object ->
            Eventually.holds(
                "%s %s has an owner again".formatted(kindOf(object), nameOf(object)),
                () ->
                    !objects
                        .get(kindOf(object), nameOf(object))
                        .at("/metadata/ownerReferences")
                        .isEmpty()));
  }

  private static JsonNode asRestored(ObjectNode saved) {
    ObjectNode object = saved.deepCopy().without("status");
    object.withObjectProperty("metadata").retain("name", "labels", "annotations");
    if (object.path("spec") instanceof ObjectNode spec
        && !spec.path("clusterIP").asText().equals("None")) {
      spec.remove(List.of("clusterIP", "clusterIPs", "nodeName"));
    }
    return object;
  }

  private static String kindOf(JsonNode object) {
    return object.path("kind").asText();
  }

  private static String nameOf(JsonNode object) {
    return object.at("/metadata/name").asText();
  }
}
