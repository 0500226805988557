package io.upm.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Replaces all volumes of a walk's set, by a change of their storage class. */
record WalkVolumes(ScenarioRun run, ScenarioSet set) {
  /** Three units are re-cloned in turn, and there is a switchover. */
  static final Duration DEADLINE = Eventually.TIMEOUT.multipliedBy(4);

  private static final int MINIMUM_UNITS = 3;

  boolean canBeReplaced(int units) {
    return units >= MINIMUM_UNITS
        && run.engine.replacesVolumes()
        && run.engine.storageClasses().size() > 1
        && set.manifest.spec.has("storages");
  }

  void replace() {
    String current = storageClass(pvcs().getFirst());
    String target =
        run.engine.storageClasses().stream()
            .filter(name -> !name.equals(current))
            .findFirst()
            .orElseThrow();
    JsonNode storages = set.manifest.spec.path("storages").deepCopy();
    storages.forEach(storage -> ((ObjectNode) storage).put("storageClassName", target));
    patchSpec(Map.of("storages", storages, "storagePolicy", Map.of("allowReplacement", true)));
    Eventually.passes(
        "all volumes have the storage class " + target,
        DEADLINE,
        () -> {
          int units = run.namespace.get("UnitSet", set.name()).at("/spec/units").asInt();
          assertThat(pvcs())
              .map(WalkVolumes::storageClass)
              .hasSize(units * storages.size())
              .containsOnly(target);
          assertThat(run.namespace.isReady("UnitSet", set.name())).as("the set is Ready").isTrue();
        });
    // A set that allows replacement can't be scaled below three units.
    patchSpec(Map.of("storagePolicy", Map.of("allowReplacement", false)));
  }

  private List<JsonNode> pvcs() {
    return run.namespace.list(
        "PersistentVolumeClaim", Map.of("unit-operator/unitset.name", set.name()));
  }

  private static String storageClass(JsonNode pvc) {
    return pvc.at("/spec/storageClassName").asText();
  }

  private void patchSpec(Map<String, ?> fields) {
    run.namespace.patch("UnitSet", set.name(), Map.of("spec", fields));
  }
}
