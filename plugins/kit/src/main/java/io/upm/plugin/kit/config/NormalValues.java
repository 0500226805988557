package io.upm.plugin.kit.config;

import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterType;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Calls the SPI's {@code normalize} and {@code same}, with a fallback for agents of SPI 0.1.0,
 * which has neither. Those agents accept values only in the engine's own notation, so the fallback
 * is simple.
 */
public final class NormalValues {
  private static final Set<String> TRUE = Set.of("on", "1", "true");

  private NormalValues() {}

  /** Returns the names and values in the engine's notation. */
  public static Map<String, String> normalize(
      ParameterCatalog catalog, Map<String, String> values) {
    try {
      return catalog.normalize(values);
    } catch (NoSuchMethodError olderAgent) {
      return new TreeMap<>(values);
    }
  }

  /** Returns a value in the engine's notation. */
  public static String normalize(Parameter parameter, String value) {
    try {
      return parameter.normalize(value);
    } catch (NoSuchMethodError olderAgent) {
      return parameter.type() == ParameterType.STRING ? value : value.strip();
    }
  }

  /** Whether two values mean the same, such as {@code 1M} and {@code 1048576}. */
  public static boolean same(Parameter parameter, String one, String other) {
    try {
      return parameter.same(one, other);
    } catch (NoSuchMethodError olderAgent) {
      return one.equals(other)
          || (parameter.check(one).isEmpty()
              && parameter.check(other).isEmpty()
              && canonicalValue(parameter.type(), one)
                  .equals(canonicalValue(parameter.type(), other)));
    }
  }

  private static Object canonicalValue(ParameterType type, String value) {
    String lower = value.toLowerCase(Locale.ROOT);
    return switch (type) {
      case INTEGER, DECIMAL -> new BigDecimal(value).stripTrailingZeros();
      case SIZE -> Parameter.bytes(value).orElseThrow().stripTrailingZeros();
      case BOOLEAN -> TRUE.contains(lower);
      case ENUMERATION -> lower;
      case SET -> Set.copyOf(List.of(lower.split(",", -1)));
      case STRING -> value;
    };
  }
}
