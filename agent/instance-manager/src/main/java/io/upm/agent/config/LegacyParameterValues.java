package io.upm.agent.config;

import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterType;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reproduces how older versions interpreted parameters. A running engine keeps such values, because
 * an upgrade must neither restart it nor reduce its memory.
 */
final class LegacyParameterValues {
  private LegacyParameterValues() {}

  /**
   * Returns the older interpretations that differ from the current one: no value normalized, or all
   * but sizes.
   */
  static List<Map<String, String>> of(ParameterCatalog catalog, Map<String, String> given) {
    Map<String, String> normalized = catalog.normalize(given);
    var sizes = new TreeMap<>(normalized);
    given.forEach((name, value) ->
        catalog
            .find(name)
            .filter(parameter -> parameter.type() == ParameterType.SIZE)
            .ifPresent(parameter -> sizes.put(parameter.name(), value)));
    return Stream.of(given, sizes).filter(one -> !one.equals(normalized)).distinct().toList();
  }
}
