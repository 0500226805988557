package io.upm.runtime.kube;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConditionsTest {
  private static final Instant THEN = Instant.parse("2026-11-21T11:00:00.123Z");
  private static final Instant NOW = Instant.parse("2026-11-21T12:00:00Z");

  @Test
  void keepTheirTimeUntilTheirStatusChanges() {
    List<Condition> old =
        Conditions.merge(null, List.of(DesiredCondition.not("Ready", "A", "a")), 1L, THEN);
    List<Condition> same =
        Conditions.merge(old, List.of(DesiredCondition.not("Ready", "B", "b")), 2L, NOW);
    List<Condition> other =
        Conditions.merge(same, List.of(DesiredCondition.is("Ready", "C", "c")), 2L, NOW);

    assertThat(same.getFirst().getLastTransitionTime()).isEqualTo("2026-11-21T11:00:00Z");
    assertThat(same.getFirst().getMessage()).isEqualTo("b");
    assertThat(other.getFirst().getLastTransitionTime()).isEqualTo("2026-11-21T12:00:00Z");
  }

  @Test
  void thatAreNotWantedAnyMoreGo() {
    List<Condition> old =
        Conditions.merge(null, List.of(DesiredCondition.is("Old", "A", "a")), 1L, THEN);

    assertThat(Conditions.merge(old, List.of(DesiredCondition.is("New", "A", "a")), 1L, NOW))
        .extracting(Condition::getType)
        .containsExactly("New");
  }

  @Test
  void areReportedWhenTheyChange() {
    Set<String> told = Set.of("Ready", "Degraded");
    List<Condition> starting =
        conditions(
            DesiredCondition.not("Ready", "NoPod", "x"),
            DesiredCondition.not("Degraded", "Healthy", "x"));
    List<Condition> ready =
        conditions(
            DesiredCondition.is("Ready", "AllReady", "y"),
            DesiredCondition.not("Degraded", "Healthy", "x"));
    List<Condition> degraded =
        conditions(
            DesiredCondition.not("Ready", "Crashed", "z"),
            DesiredCondition.is("Degraded", "Failed", "q"));
    List<Condition> otherwise =
        conditions(
            DesiredCondition.not("Ready", "Crashed", "zz"),
            DesiredCondition.is("Degraded", "Quota", "q"));

    assertThat(Events.transitions(null, starting, told)).isEmpty();
    assertThat(Events.transitions(starting, starting, told)).isEmpty();
    assertThat(Events.transitions(starting, ready, told))
        .containsExactly(new Events.Note(false, "AllReady", "y"));
    assertThat(Events.transitions(ready, degraded, told))
        .containsExactly(
            new Events.Note(true, "Crashed", "z"), new Events.Note(true, "Failed", "q"));
    assertThat(Events.transitions(degraded, otherwise, told))
        .containsExactly(new Events.Note(true, "Quota", "q"));
    assertThat(Events.transitions(null, degraded, told))
        .containsExactly(new Events.Note(true, "Failed", "q"));
  }

  @Test
  void areNotReportedOnTheWayToBeingReady() {
    Set<String> told = Set.of("Ready", "ConfigApplied");
    List<Condition> made =
        conditions(
            DesiredCondition.not("Ready", "NoPod", "x"),
            new DesiredCondition("ConfigApplied", Conditions.UNKNOWN, "AgentNotConnected", "x"));
    List<Condition> starting =
        conditions(
            DesiredCondition.not("Ready", "EngineNotReady", "x"),
            DesiredCondition.not("ConfigApplied", "HandingOver", "x"));
    List<Condition> refused =
        conditions(
            DesiredCondition.not("Ready", "EngineNotReady", "x"),
            DesiredCondition.not("ConfigApplied", "Refused", "r"));
    List<Condition> ready =
        conditions(
            DesiredCondition.is("Ready", "Serving", "s"),
            DesiredCondition.is("ConfigApplied", "Applied", "a"));

    assertThat(Events.transitions(made, starting, told)).isEmpty();
    assertThat(Events.transitions(made, ready, told))
        .containsExactly(new Events.Note(false, "Serving", "s"));
    assertThat(Events.transitions(starting, ready, told))
        .containsExactly(new Events.Note(false, "Serving", "s"));
    assertThat(Events.transitions(starting, refused, told))
        .containsExactly(new Events.Note(true, "Refused", "r"));
    assertThat(Events.transitions(ready, starting, told))
        .containsExactly(
            new Events.Note(true, "EngineNotReady", "x"),
            new Events.Note(true, "HandingOver", "x"));
  }

  private static List<Condition> conditions(DesiredCondition... wanted) {
    return Conditions.merge(null, List.of(wanted), 1L, NOW);
  }
}
