package io.upm.runtime.validation;

import io.upm.runtime.api.ServiceSpec;
import io.upm.runtime.api.UnitSetSpec;
import io.upm.spi.engine.EngineDescriptor;
import java.util.Optional;

/**
 * Warns about a UnitSet that is exposed outside of Kubernetes and can't be used from there. An
 * engine with a port named {@code outside} advertises each unit's external address at that port,
 * and only a topology is given these addresses. The set stays valid, as it serves clients inside.
 */
public final class OutsideAccess {
  private static final String PORT = "outside";

  private OutsideAccess() {}

  /** The warning; empty if the set has a topology, isn't exposed, or the engine needs none. */
  public static Optional<String> warning(UnitSetSpec spec, EngineDescriptor engine) {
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
        .map(mode ->
            ("Clients outside of Kubernetes can't use spec.unitService, because %s advertises"
                    + " external addresses only with a topology. Set spec.topology.mode to %s")
                .formatted(engine.displayName(), mode.name()));
  }
}
