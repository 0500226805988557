package io.upm.runtime.unitset;

import io.upm.api.RestoreFromSpec;
import io.upm.api.Unit;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import java.util.Optional;

/**
 * Decides whether the Units of a set still get its {@code restoreFrom}. Has no side effects.
 *
 * <p>Once a topology serves the restored data, the backup is outdated. The Units then lose the
 * field, so that one with an empty volume is cloned from the primary, as in any other set. They
 * never get it back, also not while the topology is unavailable. A Unit without the field is the
 * record of that, because {@code restoreFrom} can't be added to an existing set.
 */
final class InitialRestore {
  private InitialRestore() {}

  static Optional<RestoreFromSpec> forUnits(ObservedSet view) {
    return Optional.ofNullable(view.set().getSpec().restoreFrom())
        .filter(_ -> view.set().getSpec().standbyOf() == null && !isComplete(view));
  }

  private static boolean isComplete(ObservedSet view) {
    Optional<TopologyState> topology = view.topology().state();
    return view.set().getSpec().topology() != null
        && view.units().stream()
            .anyMatch(unit ->
                unit.getSpec().restoreFrom() == null
                    || topology.filter(state -> serves(unit, state)).isPresent());
  }

  /** The name of a primary is no proof: the topology may be that of a deleted set of this name. */
  private static boolean serves(Unit unit, TopologyState state) {
    String name = unit.getMetadata().getName();
    return UnitState.isReady(unit)
        && state.nodes().contains(name)
        && !state.pending().contains(name)
        && (state.ready() || state.source().equals(name));
  }
}
