package io.upm.runtime.unitset;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.RestoreFromSpec;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import io.upm.spi.action.BackupDescriptor;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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

  static Optional<RestoreFromSpec> forUnits(ObservedSet view, Engine engine) {
    return Optional.ofNullable(view.set().getSpec().restoreFrom())
        .filter(_ -> view.set().getSpec().standbyOf() == null && !isComplete(view))
        .map(from -> withSetCreation(from, view.set(), engine));
  }

  private static RestoreFromSpec withSetCreation(RestoreFromSpec from, UnitSet set, Engine engine) {
    Map<String, Set<String>> restorers = engine.restorers();
    if (set.effectiveSpec().units() < 2
        || !restorers
            .getOrDefault(from.actionName(restorers.keySet()), Set.of())
            .contains(BackupDescriptor.SET_CREATED)
        || !(from.parameterTree().deepCopy() instanceof ObjectNode parameters)) {
      return from;
    }
    parameters.put(BackupDescriptor.SET_CREATED, set.getMetadata().getCreationTimestamp());
    return new RestoreFromSpec(
        from.backup(), from.action(), parameters, from.secretRef(), from.store(), from.snapshot());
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
