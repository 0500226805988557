package io.upm.spi.config;

import io.upm.spi.instance.Instance;
import java.util.Map;

/**
 * Everything that a configuration depends on. The same input must render the same bytes.
 *
 * @param instance the instance, with its version, mode, limits, directories and peers
 * @param parameters the values that the user set, already validated against the catalog
 */
public record ConfigInput(Instance instance, Map<String, String> parameters) {
  public ConfigInput {
    parameters = Map.copyOf(parameters);
  }
}
