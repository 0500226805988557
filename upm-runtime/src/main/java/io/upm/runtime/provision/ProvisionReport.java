package io.upm.runtime.provision;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.ProvisionStatus;
import io.upm.api.ProvisionStatus.UnitProvision;
import io.upm.api.UnitStatus.WaitingFor;
import io.upm.runtime.provision.ProvisionDecision.Blocker;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds the status of a declared database or user. Has no side effects. */
final class ProvisionReport {
  static final String READY = ConditionTypes.READY;

  private ProvisionReport() {}

  /** Returns the conditions whose changes produce an Event. */
  static Set<String> eventConditions() {
    return Set.of(READY);
  }

  static ProvisionStatus status(ProvisionView view, ProvisionDecision decision) {
    ProvisionStatus last = view.status();
    return status(view, decision, last == null ? List.of() : last.units());
  }

  /**
   * @param units the state of each Unit, for engines that are provisioned per Unit
   */
  static ProvisionStatus status(
      ProvisionView view, ProvisionDecision decision, List<UnitProvision> units) {
    ProvisionStatus last = view.status();
    Long generation = view.declared().meta().getGeneration();
    return new ProvisionStatus(
        generation,
        view.declared().name(),
        decision
            .order()
            .map(ProvisionCall::name)
            .or(() -> decision.known().pendingCall())
            .orElse(null),
        decision.known().applied().orElse(null),
        decision.known().previousPasswordUntil().map(Conditions::time).orElse(null),
        units,
        decision.blocker().map(blocker -> waiting(blocker, last, view)).orElse(null),
        last == null ? null : last.binding(),
        Conditions.merge(
            last == null ? null : last.conditions(),
            List.of(
                DesiredCondition.when(
                    decision.ready(), READY, decision.reason(), decision.message())),
            generation,
            view.now()));
  }

  private static WaitingFor waiting(
      Blocker blocker, @Nullable ProvisionStatus last, ProvisionView view) {
    WaitingFor before = last == null ? null : last.waitingFor();
    return new WaitingFor(
        blocker.predicate(),
        before != null && before.predicate().equals(blocker.predicate())
            ? before.since()
            : Conditions.time(view.now()),
        blocker.unblock());
  }
}
