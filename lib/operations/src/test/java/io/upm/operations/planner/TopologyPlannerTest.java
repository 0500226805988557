package io.upm.operations.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.operations.operation.TopologyProgress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TopologyPlannerTest {
  private static final String NO_FENCING = "fencingObstacle: Stop it instead.";

  @Test
  void aUnitThatThePluginCannotFenceIsRefusedButCanBeUnfenced() {
    TopologyPlanner planner = planner("", NO_FENCING);

    assertThatThrownBy(() -> planner.setFenced("db-1", /* fenced= */ true))
        .hasMessage("db-1 can't be fenced. Stop it instead.");
    assertThat(planner.setFenced("db-1", /* fenced= */ false).writes()).hasSize(1);
  }

  @Test
  void aModeHasNoFencingIfEveryUnitSaysSo() {
    assertThat(planner(NO_FENCING, NO_FENCING).supportsFencing()).isFalse();
    assertThat(planner("", NO_FENCING).supportsFencing()).isTrue();
  }

  @Test
  void aSwitchoverThatThePluginWouldIgnoreIsRefused() {
    assertThatThrownBy(() ->
            planner("switchoverObstacle: Others decide.", "").switchover("db-1", Optional.empty()))
        .hasMessage("Others decide.");
  }

  private static TopologyPlanner planner(String sourceDetails, String replicaDetails) {
    GenericKubernetesResource topology =
        Serialization.unmarshal(
            """
            apiVersion: example.com/v1
            kind: Pair
            metadata: {name: db, namespace: shop, uid: a}
            spec: {source: {name: db-0}, replica: [{name: db-1}]}
            status: {source: db-0, topology: {db-0: {%s}, db-1: {%s}}}
            """
                .formatted(sourceDetails, replicaDetails),
            GenericKubernetesResource.class);
    return new TopologyPlanner(
        new ResourceDefinitionContext.Builder().withKind("Pair").build(),
        new TopologyProgress(topology, List.of(), List.of()));
  }
}
