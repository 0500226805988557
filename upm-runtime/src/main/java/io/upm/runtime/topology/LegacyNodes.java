package io.upm.runtime.topology;

import java.util.Collection;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Detects a topology object that refers to databases of the legacy unit-operator. The raw spec is
 * searched, because it may be invalid or be for servers that the plugin doesn't support. Has no
 * side effects.
 */
final class LegacyNodes {
  private LegacyNodes() {}

  /**
   * Whether the spec names a legacy Unit anywhere.
   *
   * @param spec the object's spec, or a part of it
   * @param isLegacyUnit whether a name is that of a legacy Unit
   */
  static boolean isNamedIn(Object spec, Predicate<String> isLegacyUnit) {
    return switch (spec) {
      case Map<?, ?> fields ->
          fields.get("name") instanceof String name && isLegacyUnit.test(name)
              || fields.values().stream().anyMatch(value -> isNamedIn(value, isLegacyUnit));
      case Collection<?> items -> items.stream().anyMatch(item -> isNamedIn(item, isLegacyUnit));
      case null, default -> false;
    };
  }
}
