package io.upm.runtime.validation;

import io.upm.api.ServiceSpec;
import io.upm.api.UnitSetSpec;
import io.upm.spi.Problem;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.Mode;
import java.util.Optional;

/**
 * Detects a UnitSet that is exposed outside of Kubernetes but can't be used from there. An engine
 * with a port named {@code outside} advertises each unit's external address on that port, and only
 * a topology receives these addresses. A new set is rejected. An existing set only gets a warning,
 * because it still serves internal clients.
 */
public final class OutsideAccess {
  private static final String PORT = "outside";

  private OutsideAccess() {}

  /**
   * Returns the warning; empty if the set has a topology, isn't exposed, or the engine needs no
   * topology.
   */
  public static Optional<String> warning(UnitSetSpec spec, EngineDescriptor engine) {
    return missingMode(spec, engine)
        .map(mode ->
            ("Clients outside of Kubernetes can't use spec.unitService, because %s advertises"
                    + " external addresses only with a topology. Set spec.topology.mode to %s")
                .formatted(engine.displayName(), mode));
  }

  /** Returns the problem for a new set, in the same cases as {@link #warning}. */
  public static Optional<Problem> problem(UnitSetSpec spec, EngineDescriptor engine) {
    return missingMode(spec, engine)
        .map(mode ->
            new Problem(
                "spec.topology.mode",
                "",
                ("set it to %s, because %s advertises the addresses of spec.unitService only"
                        + " with a topology")
                    .formatted(mode, engine.displayName())));
  }

  private static Optional<String> missingMode(UnitSetSpec spec, EngineDescriptor engine) {
    ServiceSpec service = spec.unitService();
    if (spec.topology() != null
        || service == null
        || service.typeOrDefault() == ServiceSpec.Type.CLUSTER_IP
        || engine.ports().stream().noneMatch(port -> port.name().equals(PORT))) {
      return Optional.empty();
    }
    return engine.modes().stream()
        .filter(mode -> !mode.topologyKind().isEmpty())
        .findFirst()
        .map(Mode::name);
  }
}
