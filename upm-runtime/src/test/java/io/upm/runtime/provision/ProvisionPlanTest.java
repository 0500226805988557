package io.upm.runtime.provision;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.api.DatabaseUser;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.GrpcCallStatus.Phase;
import io.upm.api.Names;
import io.upm.api.ProvisionSpec;
import io.upm.api.ProvisionStatus;
import io.upm.api.ProvisionStatus.UnitProvision;
import io.upm.api.UnitSet;
import io.upm.runtime.engine.Provision;
import io.upm.runtime.provision.ProvisionDecision.FinalizerChange;
import io.upm.runtime.provision.ProvisionDecision.Step;
import io.upm.runtime.provision.ProvisionView.Server;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests provisioning for an engine in which each unit has its own users. */
class ProvisionPlanTest {
  private static final Provision EACH =
      new Provision("invite", "dismiss", "", true, Declarations.PROVISION.parameters());

  private final DatabaseUser user = Declarations.user("deletionPolicy: Delete");
  private final Map<String, Optional<String>> engines = new TreeMap<>();
  private final Map<String, GrpcCall> calls = new TreeMap<>();
  private boolean replicated;
  private String secret = "7";
  private Instant now = Declarations.NOW;

  ProvisionPlanTest() {
    start("orders-0");
    start("orders-1");
  }

  @Test
  void eachUnitIsGivenItAtTheSameTimeAndThenNothingIsDone() {
    assertThat(reconcile().decision().ready()).isFalse();
    reconcile();
    assertThat(calls.values())
        .extracting(call -> call.getSpec().targetUnit())
        .containsExactlyInAnyOrder("orders-0", "orders-1");

    finish("orders-0", Map.of());
    assertThat(reconcile().decision().ready()).as("one lacks it").isFalse();
    finish("orders-1", Map.of());
    assertThat(reconcile().decision().ready()).isTrue();

    assertQuiet();
    assertThat(user.getStatus().units()).extracting(UnitProvision::unit).hasSize(2);
  }

  @Test
  void aUnitThatComesLaterIsGivenItOnceItsEngineRunsAndIsAwaitedByNobody() {
    settle();
    engines.put("orders-2", Optional.empty());
    ProvisionPlan absent = reconcile();
    assertThat(absent.decision().ready()).isTrue();
    assertThat(absent.decision().message()).endsWith("pending until the engine runs on orders-2");

    start("orders-2");
    reconcile();
    assertThat(reconcile().decision().ready()).isFalse();

    assertThat(open()).containsExactly("orders-2");
    finish("orders-2", Map.of());
    assertThat(reconcile().decision().ready()).isTrue();
    assertQuiet();
  }

  /** The unit may have a different volume after the restart. */
  @Test
  void aUnitWhoseEngineWasRestartedIsCheckedOnce() {
    settle();
    now = now.plusSeconds(60);
    start("orders-1");

    reconcile();
    assertThat(reconcile().decision().ready()).as("it has it in all likelihood").isTrue();

    assertThat(open()).containsExactly("orders-1");
    finish("orders-1", Map.of());
    assertQuiet();
  }

  @Test
  void whatWasAppliedToAnEngineThatRestartedMeanwhileIsCheckedAgain() {
    reconcile();
    reconcile();
    finish("orders-0", Map.of());
    finish("orders-1", Map.of());
    now = now.plusSeconds(60);
    start("orders-1");

    reconcile();
    reconcile();
    reconcile();

    assertThat(open()).containsExactly("orders-1");
  }

  @Test
  void eachUnitTakesThePreviousPasswordForAsLong() {
    settle();
    secret = "8";
    reconcile();
    reconcile();
    finish("orders-0", Map.of("formerPasswordKept", "true"));
    now = now.plusSeconds(60);
    finish("orders-1", Map.of("formerPasswordKept", "true"));
    reconcile();
    assertThat(user.getStatus().formerPasswordUntil()).isEqualTo("2026-11-22T02:16:00Z");

    now = Declarations.NOW.plus(DecideProvision.PASSWORD_OVERLAP);
    reconcile();
    reconcile();

    assertThat(open()).containsExactly("orders-0");
    assertThat(calls.values())
        .extracting(call -> call.getSpec().parameterTree().path("discardFormer").asBoolean())
        .contains(true);
  }

  /** An older build, which keeps no list of units, has written the status in the meantime. */
  @Test
  void itIsDroppedEverywhereWhenNobodyKnowsWhoHasIt() {
    settle();
    ProvisionStatus known = user.getStatus();
    user.setStatus(
        new ProvisionStatus(
            known.observedGeneration(),
            known.name(),
            known.call(),
            known.applied(),
            known.formerPasswordUntil(),
            List.of(),
            known.waitingFor(),
            known.binding(),
            known.conditions()));
    user.getMetadata().setFinalizers(List.of(Names.FINALIZER_DROP));
    user.getMetadata().setDeletionTimestamp(now.minus(ProvisionSpec.DROP_DELAY).toString());

    reconcile();
    reconcile();
    reconcile();

    assertThat(open()).containsExactlyInAnyOrder("orders-0", "orders-1");
  }

  @Test
  void itGoesWhenEachUnitHasDroppedItAlsoOneThatWasUnavailable() {
    settle();
    engines.put("orders-1", Optional.empty());
    user.getMetadata().setFinalizers(List.of(Names.FINALIZER_DROP));
    user.getMetadata().setDeletionTimestamp(now.minus(ProvisionSpec.DROP_DELAY).toString());
    reconcile();
    reconcile();
    assertThat(open()).containsExactly("orders-0");
    finish("orders-0", Map.of());

    ProvisionPlan waiting = reconcile();
    assertThat(waiting.decision().finalizer()).isEqualTo(FinalizerChange.NONE);
    assertThat(waiting.decision().message())
        .isEqualTo("waiting until the engine of Unit orders-1 is running");
    calls.clear();
    reconcile();
    reconcile();
    assertThat(calls).as("the other is done with").isEmpty();

    start("orders-1");
    reconcile();
    reconcile();
    assertThat(open()).containsExactly("orders-1");
    finish("orders-1", Map.of());
    assertThat(reconcile().decision().finalizer()).isEqualTo(FinalizerChange.REMOVE);
  }

  /** The unit's volume may have been retained, and still has the user. */
  @Test
  void aUnitThatWasScaledInDropsItShouldItComeBack() {
    settle();
    engines.remove("orders-1");
    reconcile();
    user.getMetadata().setFinalizers(List.of(Names.FINALIZER_DROP));
    user.getMetadata().setDeletionTimestamp(now.minus(ProvisionSpec.DROP_DELAY).toString());
    reconcile();
    reconcile();
    finish("orders-0", Map.of());
    var set = new UnitSet();
    set.setMetadata(new ObjectMetaBuilder().withName("orders").withUid("set").build());

    ProvisionPlan last = reconcile();

    assertThat(last.decision().finalizer()).isEqualTo(FinalizerChange.REMOVE);
    assertThat(last.dropCallsForRemovedUnits(view(), set))
        .singleElement()
        .satisfies(call -> {
          assertThat(call.getSpec().targetUnit()).isEqualTo("orders-1");
          assertThat(call.getSpec().action()).isEqualTo("dismiss");
          assertThat(call.getMetadata().getOwnerReferences())
              .extracting("uid")
              .containsExactly("set");
        });
  }

  @Test
  void aReplicatedUsersSessionsAreEndedOnEachReplicaAfterTheDrop() {
    dropReplicatedUser();
    assertThat(open()).containsExactlyInAnyOrder("orders-1", "orders-2");
    assertThat(calls.values())
        .extracting(call -> call.getSpec().action())
        .containsExactlyInAnyOrder("dismiss", "end-user-sessions", "end-user-sessions");

    finish("orders-1", Phase.FAILED, Map.of());
    finish("orders-2", Map.of());
    ProvisionDecision waiting = reconcile().decision();
    assertThat(waiting.finalizer()).isEqualTo(FinalizerChange.NONE);
    assertThat(waiting.message()).contains("orders-1 (it is said)").doesNotContain("orders-2");

    now = now.plus(RetryBackoff.MAX_DELAY);
    reconcile();
    reconcile();
    assertThat(open()).containsExactly("orders-1");
    finish("orders-1", Map.of());
    assertThat(reconcile().decision().finalizer()).isEqualTo(FinalizerChange.REMOVE);
  }

  @Test
  void aStoppedReplicaHasNoSessionsToEnd() {
    dropReplicatedUser();
    engines.put("orders-1", Optional.empty());
    reconcile();
    assertThat(open()).containsExactly("orders-2");

    finish("orders-2", Map.of());
    assertThat(reconcile().decision().finalizer()).isEqualTo(FinalizerChange.REMOVE);
  }

  private void dropReplicatedUser() {
    replicated = true;
    start("orders-2");
    settle();
    Declarations.leaving(user);
    reconcile();
    reconcile();
    assertThat(open()).containsExactly("orders-0");
    finish("orders-0", Map.of());
    reconcile();
  }

  private void start(String unit) {
    engines.put(unit, Optional.of(now.toString()));
  }

  private void settle() {
    reconcile();
    reconcile();
    engines.keySet().forEach(unit -> finish(unit, Map.of()));
    assertThat(reconcile().decision().ready()).isTrue();
    reconcile();
  }

  private void assertQuiet() {
    reconcile();
    for (int round = 0; round < 3; round++) {
      var before = user.getStatus();
      ProvisionPlan outcome = reconcile();
      assertThat(outcome.decisions()).allMatch(one -> one.decision().step() == Step.NONE);
      assertThat(user.getStatus()).isEqualTo(before);
      assertThat(calls).isEmpty();
    }
  }

  private ProvisionPlan reconcile() {
    ProvisionView view = view();
    ProvisionPlan outcome = ProvisionPlan.of(view);
    outcome.obsoleteCalls(view).forEach(call -> calls.remove(call.getMetadata().getName()));
    for (ProvisionPlan.UnitDecision share : outcome.decisions()) {
      if (share.decision().step() == Step.CREATE_CALL) {
        ProvisionCall order = share.decision().order().orElseThrow();
        calls.putIfAbsent(order.name(), order.call(share.view()));
      } else if (share.decision().step() == Step.RETRY_CALL) {
        calls.remove(share.decision().order().orElseThrow().name());
      }
    }
    user.setStatus(ProvisionReport.status(view, outcome.decision(), outcome.units()));
    return outcome;
  }

  private ProvisionView view() {
    ProvisionView view =
        Declarations.view(
            user, Declarations.SOURCE, secret, now, calls.values().toArray(GrpcCall[]::new));
    return new ProvisionView(
        view.declared(),
        List.of(),
        true,
        view.type(),
        Optional.of(replicated ? Declarations.PROVISION : EACH),
        view.primary(),
        view.secretVersion(),
        view.calls(),
        engines.entrySet().stream()
            .filter(_ -> !replicated)
            .map(one -> new Server(one.getKey(), one.getValue()))
            .toList(),
        now,
        /* declaredByOther= */ false,
        engines.entrySet().stream()
            .filter(one -> replicated && one.getValue().isPresent())
            .map(Map.Entry::getKey)
            .toList(),
        ProvisionView.Timing.NONE);
  }

  private List<String> open() {
    return calls.values().stream()
        .filter(call -> call.getStatus() == null)
        .map(call -> call.getSpec().targetUnit())
        .toList();
  }

  private void finish(String unit, Map<String, String> values) {
    finish(unit, Phase.SUCCEEDED, values);
  }

  private void finish(String unit, Phase phase, Map<String, String> values) {
    calls.values().stream()
        .filter(call -> call.getStatus() == null && unit.equals(call.getSpec().targetUnit()))
        .forEach(call ->
            call.setStatus(
                new GrpcCallStatus(
                    1L,
                    phase,
                    null,
                    "it is said",
                    now.toString(),
                    now.toString(),
                    1,
                    "operation",
                    "1.0.0",
                    null,
                    values,
                    List.of(),
                    null,
                    List.of())));
  }
}
