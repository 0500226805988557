package io.upm.spi.engine;

import java.util.Map;
import java.util.Objects;

/**
 * Parameter values that new UnitSets get, and that existing ones may adopt. The host records the
 * values with each set, so another value needs an entry with another name.
 *
 * @param name letters and digits in upper camel case, such as {@code SlowQueryLog}
 * @param description complete sentences that say what adopting it changes
 * @param parameters the values, which {@code spec.parameters} overrides. The host omits those that
 *     a version's catalog lacks. None may be immutable
 */
public record RevisedDefault(String name, String description, Map<String, String> parameters) {
  public RevisedDefault {
    if (!name.matches("[A-Z][A-Za-z0-9]*")) {
      throw new IllegalArgumentException(
          "The name \"%s\" is not in upper camel case.".formatted(name));
    }
    Objects.requireNonNull(description, "description");
    parameters = Map.copyOf(parameters);
  }
}
