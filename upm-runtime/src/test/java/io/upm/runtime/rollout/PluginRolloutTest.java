package io.upm.runtime.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.host.archive.PluginKey;
import io.upm.runtime.agent.AgentProbation;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.rollout.RolloutUnit.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PluginRolloutTest {
  private static final PluginKey OLD = new PluginKey("toy", "1.0.0", "01".repeat(32));
  private static final PluginKey NEW = new PluginKey("toy", "1.1.0", "02".repeat(32));
  private static final AgentProbation VERIFYING = new AgentProbation(true, OLD.digest(), "", "");
  private static final AgentProbation VERIFIED = new AgentProbation(false, OLD.digest(), "", "");

  private Instant now = Instant.EPOCH;
  private final List<Unit> units = new ArrayList<>();
  private final List<String> turns = new ArrayList<>();
  private final PluginRollout rollout =
      new PluginRollout(() -> now, units::stream, key -> turns.add(key.name()));

  /**
   * Creates sets of three units with the old version. Unit 1 is the primary, and is reconciled
   * first. A set's name is one letter, and the sets from x on have a namespace each.
   */
  private void createSets(String... sets) {
    for (String set : sets) {
      List<String> names = List.of(set + "-1", set + "-0", set + "-2");
      for (String name : names) {
        var unit = new Unit();
        unit.setMetadata(
            new ObjectMetaBuilder()
                .withNamespace(namespaceOf(name))
                .withName(name)
                .addToLabels(Names.LABEL_SET, set)
                .build());
        units.add(unit);
      }
      names.forEach(name -> report(name, OLD, State.READY, AgentProbation.NONE));
    }
  }

  private static String namespaceOf(String unit) {
    return unit.charAt(0) < 'x' ? "ns" : "ns-" + unit.charAt(0);
  }

  private void rejectIn(String name) {
    report(name, OLD, State.READY, new AgentProbation(false, "", NEW.digest(), "probe failed"));
  }

  private void verifyInSet(String set) {
    List.of("-2", "-0", "-1").forEach(unit -> report(set + unit, NEW, State.READY, VERIFIED));
  }

  private boolean report(String name, PluginKey running, State state, AgentProbation probation) {
    return report(name, NEW, running, state, probation);
  }

  private boolean report(
      String name, PluginKey desired, PluginKey running, State state, AgentProbation probation) {
    return rollout.update(
        new RolloutUnit(
            new UnitKey(namespaceOf(name), name),
            new UnitKey(namespaceOf(name), name.substring(0, 1)),
            desired,
            running.digest(),
            state,
            name.endsWith("-1"),
            probation,
            ""));
  }

  private RolloutProgress progress() {
    return rollout.progress(NEW, _ -> true);
  }

  @Test
  void unitsChangeOneAtATimeAndThePrimaryLast() {
    createSets("a");
    report("a-2", NEW, State.READY, VERIFYING);
    assertThat(turns).containsExactly("a-2");
    assertThat(report("a-1", OLD, State.READY, AgentProbation.NONE)).isFalse();

    List.of("a-2", "a-0", "a-1").forEach(name -> report(name, NEW, State.READY, VERIFIED));

    assertThat(turns).containsExactly("a-2", "a-0", "a-1");
    assertThat(progress().pending()).isEmpty();
  }

  @Test
  void aPrimaryThatLearnsOfTheVersionFirstStillWaits() {
    createSets("a");
    List.of("a-0", "a-1", "a-2")
        .forEach(name -> report(name, OLD, OLD, State.READY, AgentProbation.NONE));

    assertThat(report("a-1", OLD, State.READY, AgentProbation.NONE)).isFalse();
  }

  @Test
  void aFewSetsChangeAtATimeAndAFailureInTheOnlyNamespaceStopsAll() {
    createSets("a", "b", "c", "d", "e", "f");
    assertThat(turns).hasSize(DecideTurns.MAX_SETS);

    rejectIn("a-2");
    report("b-2", NEW, State.READY, VERIFIED);

    assertThat(turns).hasSize(DecideTurns.MAX_SETS);
    assertThat(progress().verdict().failureForAll()).contains("in unit ns/a-2, probe failed");
    assertThat(report("b-2", OLD, NEW, State.READY, VERIFIED))
        .as("a rollback needs no turn")
        .isTrue();
  }

  @Test
  void aFailureHoldsBackItsNamespaceWhileTheOthersFinish() {
    createSets("a", "b", "x");
    rejectIn("a-2");
    turns.clear();

    report("b-2", NEW, State.READY, VERIFIED);
    verifyInSet("x");

    assertThat(turns).containsExactly("x-0", "x-1");
    assertThat(progress().verdict())
        .isEqualTo(new RolloutVerdict.HeldBack("ns", "in unit ns/a-2, probe failed"));
    assertThat(progress().pendingUnlessHeldBack()).isEmpty();
  }

  @Test
  void aNamespaceContinuesOnceItsFailureIsGone() {
    createSets("a", "x");
    rejectIn("a-2");

    assertThat(report("a-2", OLD, State.READY, AgentProbation.NONE)).isTrue();
    assertThat(progress().verdict()).isEqualTo(new RolloutVerdict.NoFailure());
  }

  @Test
  void aFailureInASecondNamespaceStopsAll() {
    createSets("x", "y", "z");
    rejectIn("x-2");
    rejectIn("y-2");
    report("z-2", NEW, State.READY, VERIFIED);

    assertThat(turns).containsExactly("x-2", "y-2", "z-2");
    assertThat(progress().verdict().failureForAll())
        .contains("in unit ns-x/x-2, probe failed; in unit ns-y/y-2, probe failed");
  }

  @Test
  void aNamespaceCountsBeforeItsAgentsHaveReported() {
    createSets("a", "x");
    List.of("x-0", "x-1", "x-2").forEach(name -> rollout.forget(new UnitKey("ns-x", name)));
    rejectIn("a-2");

    assertThat(progress().verdict()).isInstanceOf(RolloutVerdict.HeldBack.class);
  }

  @Test
  void agentsThatNeverFinishTheirTurnsDoNotBlockOtherNamespaces() {
    createSets("a", "b", "c", "d", "e", "f");
    List.of("a", "b", "c", "d", "e", "f")
        .forEach(set -> report(set + "-2", NEW, State.READY, VERIFYING));
    turns.clear();

    createSets("x", "y");
    assertThat(turns).containsExactly("x-2");
    verifyInSet("x");

    assertThat(turns).containsExactly("x-2", "x-0", "x-1", "y-2");
  }

  @Test
  void aNamespaceThatIsHeldBackTakesNoSlots() {
    createSets("a", "b", "c", "d", "e");
    rejectIn("a-2");
    turns.clear();

    createSets("x", "y", "z");

    assertThat(turns).containsExactly("x-2", "y-2", "z-2");
  }

  @Test
  void aUnitThatLosesItsReadinessFailsTheVersion() {
    createSets("a");
    report("a-2", NEW, State.READY, VERIFYING);
    report("a-2", NEW, State.UNREADY, VERIFIED);
    assertThat(progress().verdict().failureForAll()).isEmpty();

    now = now.plus(PluginRollout.READINESS_TIMEOUT);
    report("a-2", NEW, State.UNREADY, VERIFIED);

    assertThat(turns).containsExactly("a-2");
    assertThat(progress().verdict().failureForAll())
        .contains("unit ns/a-2 has not been ready for 60 s");
  }

  @Test
  void aSetWaitsForAnAgentsUpgradeButNotForALostPod() {
    createSets("a");
    report("a-0", OLD, State.AWAITED, AgentProbation.NONE);
    report("a-2", NEW, State.READY, VERIFIED);
    assertThat(turns).containsExactly("a-2");

    report("a-0", OLD, State.UNAVAILABLE, AgentProbation.NONE);

    assertThat(turns).containsExactly("a-2", "a-1");
  }

  @Test
  void aReadyUnitWaitsForItsTurnAlthoughItsOldVersionHasAFault() {
    createSets("a");

    assertThat(
            report(
                "a-1",
                OLD,
                State.READY,
                new AgentProbation(false, "", OLD.digest(), "metrics failed")))
        .isFalse();
  }
}
