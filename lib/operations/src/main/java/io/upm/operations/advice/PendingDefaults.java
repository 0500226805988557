package io.upm.operations.advice;

import io.upm.api.ConditionTypes;
import io.upm.api.DefaultsAdoption;
import io.upm.api.LackingDefault;
import io.upm.api.Reasons;
import io.upm.api.UnitSet;
import io.upm.operations.StatusRemedy;
import io.upm.operations.StatusView.Concern;
import io.upm.operations.advice.ProblemFinder.Subject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Says what the defaults that a set has adopted still wait for. It does no I/O. */
public record PendingDefaults(UnitSet set) {
  /** Returns the one step with which all of them take effect. */
  public Optional<String> advice() {
    return stopAndStart().or(() -> hint(Hint.RESTART_FOR_DEFAULTS, LackingDefault.RESTART));
  }

  /** Returns the operation that begins the step of {@link #advice}. */
  public List<StatusRemedy> remedies() {
    return advice()
        .map(_ -> StatusRemedy.run(stopAndStart().isPresent() ? "stop" : "restart"))
        .stream()
        .toList();
  }

  /** Returns the advice if one of them needs an outage, which also does what a restart would. */
  public Optional<String> stopAndStart() {
    return hint(Hint.STOP_AND_START, LackingDefault.STOP_AND_START);
  }

  /** A unit reports such a default like any parameter that needs a restart, or that it refuses. */
  public Concern withStopAndStart(Concern concern) {
    return concern.condition().equals(ConditionTypes.CONFIG_APPLIED + "=False")
            && Set.of(Reasons.RESTART_NEEDED, "Refused").contains(concern.reason())
        ? stopAndStart()
            .map(advice -> concern.withAdvice(advice).withRemedies(remedies()))
            .orElse(concern)
        : concern;
  }

  private Optional<String> hint(Hint hint, String step) {
    List<String> names =
        DefaultsAdoption.rows(set).stream()
            .filter(row -> row.awaits(step))
            .map(LackingDefault::name)
            .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(hint.render(Subject.of(set), Map.of("NAME", String.join(", ", names))));
  }
}
