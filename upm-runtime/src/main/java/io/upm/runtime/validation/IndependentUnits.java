package io.upm.runtime.validation;

import io.upm.api.EngineContainer;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.runtime.engine.Engine;
import io.upm.spi.Problem;
import io.upm.spi.engine.Mode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The rules for a UnitSet with several units and no mode. Users of other operators expect replicas,
 * and would get empty, writable servers behind their application's address.
 */
public final class IndependentUnits {

  private IndependentUnits() {}

  /**
   * Returns the warning; empty if the user chose a mode, or the engine has no data to replicate.
   *
   * @param units the desired number of units
   */
  public static Optional<String> warning(UnitSet set, int units, Engine engine) {
    List<String> modes = replicatedModes(engine);
    if (units < 2 || modes.isEmpty() || engine.proxy().isPresent() || choosesMode(set)) {
      return Optional.empty();
    }
    String name = set.getMetadata().getName();
    return Optional.of(
        ("UnitSet %s has %d units and no spec.topology, so they are independent servers: nothing is"
                + " replicated, new units start empty, and Service %s-headless-svc leads to all of"
                + " them. For replication, set spec.topology.mode to one of: %s")
            .formatted(name, units, name, String.join(", ", modes)));
  }

  /** Returns why a set that has no independent units yet can't get this number of units. */
  public static Optional<Problem> refusal(UnitSet set, int units, Engine engine) {
    return warning(set, units, engine)
        .map(_ ->
            new Problem(
                "spec.topology.mode",
                "",
                ("use one of %s, because %d units without a mode would be independent, writable servers."
                        + " For those, or for a topology object of your own, set the variable %s in spec.env to a mode, such as %s")
                    .formatted(
                        String.join(", ", replicatedModes(engine)),
                        units,
                        Names.MODE_VARIABLE,
                        engine.descriptor().modes().getFirst().name())));
  }

  /**
   * Whether a unit shares its data with no other one, in any mode that the user has chosen.
   *
   * @param isInTopology whether a topology reports a unit's name. It is asked only if the mode has
   *     none
   */
  public static boolean includes(Unit unit, Engine engine, Predicate<String> isInTopology) {
    return modeOf(unit, engine).filter(mode -> !mode.topologyKind().isEmpty()).isEmpty()
        && !isInTopology.test(unit.getMetadata().getName());
  }

  /** Whether no topology object will ever name the unit, because of its mode or its engine. */
  public static boolean isChosenFor(Unit unit, Engine engine) {
    return replicatedModes(engine).isEmpty()
        || modeOf(unit, engine).filter(mode -> mode.topologyKind().isEmpty()).isPresent();
  }

  private static Optional<Mode> modeOf(Unit unit, Engine engine) {
    return EngineContainer.of(unit)
        .map(container -> container.modeIn(unit))
        .flatMap(engine.descriptor()::mode);
  }

  private static List<String> replicatedModes(Engine engine) {
    return engine.descriptor().modes().stream()
        .filter(mode -> !mode.topologyKind().isEmpty())
        .map(Mode::name)
        .toList();
  }

  private static boolean choosesMode(UnitSet set) {
    Map<String, String> labels = set.getMetadata().getLabels();
    return set.getSpec().topology() != null
        || set.getSpec().env().stream().anyMatch(one -> Names.MODE_VARIABLE.equals(one.getName()))
        || (labels != null && labels.containsKey(Names.LABEL_MODE));
  }
}
