package io.upm.operations.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.DefaultsAdoption;
import io.upm.api.Reasons;
import io.upm.api.UnitSet;
import io.upm.operations.Fields;
import io.upm.operations.Snapshot;
import io.upm.operations.StatusRemedy;
import io.upm.operations.StatusRemedy.Page;
import io.upm.operations.StatusView.Concern;
import io.upm.operations.advice.Hint;
import io.upm.operations.advice.PendingDefaults;
import io.upm.operations.advice.ProblemFinder.Subject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The problems of a set that keeps an unsafe default of an older version. They explain no other.
 */
final class UnsafeDefaultConcerns {
  private UnsafeDefaultConcerns() {}

  static Stream<Concern> of(Snapshot snapshot) {
    return snapshot.set().stream()
        .flatMap(set ->
            Stream.concat(
                lackingDefaults(set),
                // A topology object of the user's own may replicate the units.
                snapshot.topologies().isEmpty() ? independentUnits(set) : Stream.empty()));
  }

  private static Stream<Concern> lackingDefaults(UnitSet set) {
    Set<String> adoptable = DefaultsAdoption.unsafe(set);
    adoptable.removeAll(DefaultsAdoption.pending(set));
    String advice =
        adoptable.isEmpty()
            ? new PendingDefaults(set)
                .advice()
                .orElseGet(() -> Hint.PARAMETERS.render(Subject.of(set)))
            : Hint.ADOPT_SAFE_DEFAULTS.render(
                Subject.of(set), Map.of("NAME", String.join(" ", adoptable)));
    List<StatusRemedy> pending = new PendingDefaults(set).remedies();
    List<StatusRemedy> remedies =
        adoptable.isEmpty() && !pending.isEmpty()
            ? pending
            : List.of(StatusRemedy.open(Page.PARAMETERS));
    return DefaultsAdoption.condition(set, ConditionTypes.UNSAFE_DEFAULTS).stream()
        .map(condition -> concern(set, condition, advice).withRemedies(remedies));
  }

  private static Stream<Concern> independentUnits(UnitSet set) {
    return DefaultsAdoption.condition(set, ConditionTypes.INDEPENDENT_UNITS).stream()
        .map(condition -> concern(set, condition, Hint.KEEP_INDEPENDENT.render(Subject.of(set))));
  }

  private static Concern concern(UnitSet set, Condition condition, String advice) {
    return new Concern(
        Subject.of(set).displayName(),
        condition.getType() + "=" + condition.getStatus(),
        Reasons.NOT_CHOSEN,
        Fields.text(condition.getMessage()),
        Fields.time(condition.getLastTransitionTime()),
        null,
        advice);
  }
}
