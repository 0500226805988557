package io.upm.operations.planner;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.UnitSet;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BackupPlannerTest {
  private static final JsonMapper JSON = new JsonMapper();

  @Test
  void anEngineWithoutModesHasADefaultAction() {
    UnitSet set =
        Serialization.unmarshal(
            "metadata: {name: db, namespace: shop}\nspec: {type: acme, units: 1}", UnitSet.class);
    KnownEngine engine =
        KnownEngine.of(
            JSON.valueToTree(
                Map.of(
                    "spec",
                    Map.of(
                        "type",
                        "acme",
                        "traits",
                        Map.of("backupActions", Map.of("", "snapshot"))))));
    var request =
        new BackupPlanner.Request(
            "now",
            "s3",
            Optional.empty(),
            JSON.createObjectNode(),
            /* keep= */ false,
            /* verify= */ false);

    var plan = new BackupPlanner(set, Optional.empty(), () -> engine).plan(request);

    assertThat(plan.writes())
        .extracting(write -> write.body().at("/spec/action").asText())
        .containsExactly("snapshot");
  }
}
