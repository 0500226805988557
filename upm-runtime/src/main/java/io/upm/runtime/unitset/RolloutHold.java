package io.upm.runtime.unitset;

import io.upm.api.Names;
import io.upm.api.UnitLabels;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Keeps units from getting a template that may not start. No unit is created meanwhile either,
 * because it would get that template.
 *
 * @param units the names of the units that keep their template
 * @param message what they wait for, or the whole problem if there is a {@code failure}
 * @param failure the reason of the condition {@code Degraded}, if the user has to act
 */
record RolloutHold(Set<String> units, String message, Optional<String> failure) {
  static RolloutHold awaiting(Set<String> units, String awaited) {
    return new RolloutHold(units, awaited, Optional.empty());
  }

  static RolloutHold failed(Set<String> units, String reason, String message) {
    return new RolloutHold(units, message, Optional.of(reason));
  }

  RollingOrder.Rollout applyTo(RollingOrder.Rollout rollout, ObservedSet view) {
    String set = view.set().getMetadata().getName();
    var updateNow = new TreeSet<>(rollout.updateNow());
    updateNow.removeIf(ordinal -> units.contains(Names.unit(set, ordinal)));
    Stream<String> postponed =
        view.units().stream()
            .filter(unit -> rollout.updateNow().contains(UnitLabels.ordinal(unit)))
            .map(unit -> unit.getMetadata().getName())
            .filter(units::contains);
    List<String> remaining = Stream.concat(postponed, rollout.remaining().stream()).toList();
    return rollout.deferred()
        ? rollout
        : new RollingOrder.Rollout(
            updateNow,
            remaining,
            message,
            rollout.steppingDown().filter(primary -> !units.contains(primary)));
  }
}
