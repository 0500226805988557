package io.upm.operations.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Recovery;
import io.upm.operations.planner.RecoveryPlanner.Planned;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class InspectionPlannerTest {
  private static final String SHOWN = "2026-11-22T12:00:00Z";
  private static final String LATER = "2026-11-22T13:00:00Z";

  @Test
  void aMoveFailsIfTheRecoveryHasChangedSinceItWasRead() {
    InspectionPlanner planner = planner("Inspecting", SHOWN, null);

    assertThat(patches(planner.move(planner.atTime("2026-11-22 14:00:00 Europe/Berlin"))))
        .containsExactly(
            "{spec:{until:%s,inspect:true},metadata:{resourceVersion:7}}".formatted(LATER));
  }

  @Test
  void aLoadTakesWhatTheServerShowsAndNotARefusedTarget() {
    assertThat(patches(planner("Inspecting", LATER, "unreachable").load(Optional.empty())))
        .singleElement()
        .asString()
        .contains("until:%s,inspect:false".formatted(SHOWN));
  }

  @Test
  void aRefusedTargetCanBeTriedAgain() {
    InspectionPlanner planner = planner("Inspecting", LATER, "unreachable");

    assertThat(patches(planner.move(planner.atTime(LATER))))
        .satisfiesExactly(
            first -> assertThat(first).contains(SHOWN, "resourceVersion"),
            second -> assertThat(second).contains(LATER).doesNotContain("resourceVersion"));
  }

  @Test
  void refusesAnEarlierTimeAFutureOneATypoAndAnotherPhase() {
    InspectionPlanner planner = planner("Inspecting", SHOWN, null);

    assertThatThrownBy(() -> planner.atTime("2026-11-22T11:59:59Z"))
        .hasMessageContaining("can't go back");
    assertThatThrownBy(() -> planner.atTime("2026-11-23T00:00:00Z")).hasMessageContaining("future");
    assertThatThrownBy(() -> planner.atTime("noon")).hasMessageContaining("with its zone");
    assertThatThrownBy(() -> planner("Replaying", LATER, null)).hasMessageContaining("Try again");
    assertThatThrownBy(() -> planner("Failed", SHOWN, null)).hasMessageContaining("has ended");
  }

  private static List<String> patches(Planned planned) {
    return planned.plan().writes().stream()
        .map(write -> write.body().toString().replace("\"", ""))
        .toList();
  }

  private static InspectionPlanner planner(String phase, String until, @Nullable String refusal) {
    return new InspectionPlanner(
        Serialization.unmarshal(
            """
            metadata: {name: orders-x, namespace: sales, resourceVersion: "7"}
            spec: {unitSet: orders, database: shop, until: "%s", inspect: true}
            status: {phase: %s, inspection: {until: "%s", refusal: %s}}
            """
                .formatted(until, phase, SHOWN, refusal),
            Recovery.class),
        Instant.parse("2026-11-22T14:00:00Z"));
  }
}
