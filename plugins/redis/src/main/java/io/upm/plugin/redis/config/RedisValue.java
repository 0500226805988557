package io.upm.plugin.redis.config;

import io.upm.spi.config.Parameter;
import java.math.BigDecimal;
import java.util.Locale;

/** Normalizes values to the form that Redis reports, so that they can be compared. */
public final class RedisValue {
  private RedisValue() {}

  /**
   * Normalizes a value.
   *
   * @param text a value that {@link Parameter#check(String)} accepts
   */
  public static String of(Parameter parameter, String text) {
    return switch (parameter.type()) {
      // Normally in bytes already. A value from an older plugin version may have a suffix, which is
      // binary.
      case SIZE -> Parameter.bytes(text).map(BigDecimal::toPlainString).orElse(text);
      case ENUMERATION -> parameter.normalize(text).toLowerCase(Locale.ROOT);
      // A percentage of maxmemory or a size. Size suffixes have always been binary here.
      case STRING ->
          parameter.name().equals(StringParameterRules.MAXMEMORY_CLIENTS)
              ? Parameter.bytes(text).map(BigDecimal::toPlainString).orElse(normalizeSpaces(text))
              : normalizeSpaces(text);
      case INTEGER, DECIMAL, BOOLEAN, SET -> normalizeSpaces(text);
    };
  }

  /** A manifest's boolean arrives as true or false, but Redis knows only yes and no. */
  static String ofUnlisted(String text) {
    String value = text.strip();
    if (value.matches("(?i)true|on")) {
      return "yes";
    }
    return value.matches("(?i)false|off") ? "no" : value;
  }

  /** Separates arguments by single spaces. In {@code redis.conf}, {@code ""} means no arguments. */
  static String normalizeSpaces(String text) {
    String words = text.strip().replaceAll("\\s+", " ");
    return words.equals("\"\"") ? "" : words;
  }
}
