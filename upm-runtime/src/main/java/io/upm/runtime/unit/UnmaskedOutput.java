package io.upm.runtime.unit;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.EngineContainer;
import io.upm.api.Unit;
import io.upm.records.log.LogLiterals;
import java.util.Optional;

/**
 * Derives the condition {@code UnmaskedOutput}, for an engine that an agent of 0.4.0 has started.
 * The UnitSet reports it as an unsafe default. Has no side effects.
 */
public final class UnmaskedOutput {
  private UnmaskedOutput() {}

  /** Returns the condition. It stays while the agent of a Pod is not connected. */
  static Optional<DesiredCondition> condition(UnitView view) {
    boolean isUnmasked =
        view.currentReport()
            .map(report -> report.container().hasUnmaskedOutput())
            .orElseGet(() -> AgentState.of(view) != AgentState.ABSENT && isReported(view.unit()));
    return isUnmasked && !showsValues(view.unit())
        ? Optional.of(
            DesiredCondition.is(
                ConditionTypes.UNMASKED_OUTPUT,
                "StartedByOlderAgent",
                "The engine writes directly to the Pod's log until it restarts."))
        : Optional.empty();
  }

  /** Whether the Unit has the condition. */
  public static boolean isReported(Unit unit) {
    return unit.getStatus() != null
        && Conditions.isTrue(unit.getStatus().conditions(), ConditionTypes.UNMASKED_OUTPUT);
  }

  /** The user's choice counts at once, even if the Pod is replaced later. */
  private static boolean showsValues(Unit unit) {
    return EngineContainer.of(unit).stream()
        .flatMap(engine -> engine.container().getEnv().stream())
        .anyMatch(variable ->
            LogLiterals.VARIABLE.equals(variable.getName())
                && LogLiterals.SHOW.equals(variable.getValue()));
  }
}
