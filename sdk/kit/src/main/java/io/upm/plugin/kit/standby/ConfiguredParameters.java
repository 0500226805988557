package io.upm.plugin.kit.standby;

import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import java.util.Map;

/**
 * The parameters in a unit's configuration that a user can change, for comparing two sets.
 *
 * @param values by the engine's names; an absent parameter has the catalog's default
 */
public record ConfiguredParameters(
    ParameterCatalog catalog, Map<String, String> values, Equivalence equivalence) {

  /** Decides whether two spellings mean the same value. */
  @FunctionalInterface
  public interface Equivalence {
    boolean same(Parameter parameter, String one, String other);
  }

  /** Omits the values, which may be secret. */
  @Override
  public String toString() {
    return values.keySet().toString();
  }
}
