package io.upm.runtime.validation;

import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.runtime.engine.Engine;
import io.upm.spi.engine.Mode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Warns about a UnitSet with several units and no topology. That is valid, but users of other
 * operators expect replicas, and get empty servers behind their application's address.
 */
public final class IndependentUnits {

  private IndependentUnits() {}

  /**
   * Returns the warning; empty if the user chose a mode, or the engine can't replicate.
   *
   * @param units the desired number of units
   */
  public static Optional<String> warning(UnitSet set, int units, Engine engine) {
    List<String> modes =
        engine.descriptor().modes().stream()
            .filter(mode -> !mode.topologyKind().isEmpty())
            .map(Mode::name)
            .toList();
    if (units < 2 || modes.isEmpty() || choosesMode(set)) {
      return Optional.empty();
    }
    String name = set.getMetadata().getName();
    return Optional.of(
        ("UnitSet %s has %d units and no spec.topology, so they are independent servers: nothing is"
                + " replicated, new units start empty, and Service %s-headless-svc leads to all of"
                + " them. For replication, set spec.topology.mode to one of: %s")
            .formatted(name, units, name, String.join(", ", modes)));
  }

  private static boolean choosesMode(UnitSet set) {
    Map<String, String> labels = set.getMetadata().getLabels();
    return set.getSpec().topology() != null
        || set.getSpec().env().stream()
            .anyMatch(one -> EngineRules.MODE_VARIABLE.equals(one.getName()))
        || (labels != null && labels.containsKey(Names.LABEL_MODE));
  }
}
