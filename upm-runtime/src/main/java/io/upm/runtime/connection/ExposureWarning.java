package io.upm.runtime.connection;

import io.upm.api.ServiceSpec;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.runtime.engine.Engine;
import io.upm.spi.engine.ConnectionProfile;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Warns about a UnitSet that accepts clients from outside the cluster without a login or without
 * TLS. Has no side effects.
 */
public final class ExposureWarning {
  private ExposureWarning() {}

  /**
   * @param set the set, with the defaults in its spec
   */
  public static Optional<String> of(UnitSet set, Engine engine) {
    return exposedField(set.getSpec())
        .flatMap(field ->
            new ClientEndpoint(set, engine, Map.of())
                .profile(/* user= */ "", /* database= */ "")
                .flatMap(profile -> describe(field, profile, engine)));
  }

  private static Optional<String> describe(String field, ConnectionProfile profile, Engine engine) {
    String exposed =
        "%s exposes %s outside the cluster".formatted(field, engine.descriptor().displayName());
    if (!profile.requiresLogin()) {
      return Optional.of(
          exposed
              + ", and clients need no login; \"upm explain %s\" lists the parameters that require one"
                  .formatted(engine.descriptor().engine()));
    }
    return profile.requiresTls()
        ? Optional.empty()
        : Optional.of(
            exposed
                + ", and clients may connect without TLS; set spec.parameters.require_tls to true");
  }

  private static Optional<String> exposedField(UnitSetSpec spec) {
    if (spec.topology() != null && isExposed(spec.topology().service())) {
      return Optional.of("spec.topology.service");
    }
    if (isExposed(spec.externalService())) {
      return Optional.of("spec.externalService");
    }
    return isExposed(spec.unitService()) ? Optional.of("spec.unitService") : Optional.empty();
  }

  private static boolean isExposed(@Nullable ServiceSpec service) {
    return service != null && service.typeOrDefault() != ServiceSpec.Type.CLUSTER_IP;
  }
}
