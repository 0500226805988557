package io.upm.plugin.mysql.live;

import io.upm.plugin.mysql.config.DefaultTimeZone;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Compares values of variables, which can be written in several ways. */
public final class VariableValues {
  private static final String SQL_MODE = "sql_mode";
  private static final String TIME_ZONE = "time_zone";

  /** For these, DEFAULT means the value at startup ({@code &} in sql/sys_vars.cc). */
  private static final Set<String> AS_STARTED =
      Set.of(
          DefaultTimeZone.PARAMETER,
          "character_set_server",
          "collation_server",
          "default_storage_engine");

  /** These values can be set or left only by a restart. */
  private static final Map<String, String> FIXED = Map.of("event_scheduler", "DISABLED");

  /**
   * Combination modes, which the server shows together with the modes that they stand for (<a
   * href="https://dev.mysql.com/doc/refman/8.4/en/sql-mode.html#sql-mode-combo">manual,
   * 7.1.11</a>).
   */
  private static final Map<String, Set<String>> COMBINATIONS =
      Map.of(
          "ANSI",
          Set.of(
              "REAL_AS_FLOAT",
              "PIPES_AS_CONCAT",
              "ANSI_QUOTES",
              "IGNORE_SPACE",
              "ONLY_FULL_GROUP_BY"),
          "TRADITIONAL",
          Set.of(
              "STRICT_TRANS_TABLES",
              "STRICT_ALL_TABLES",
              "NO_ZERO_IN_DATE",
              "NO_ZERO_DATE",
              "ERROR_FOR_DIVISION_BY_ZERO",
              "NO_ENGINE_SUBSTITUTION"));

  private VariableValues() {}

  /** Whether two values mean the same to the server. */
  public static boolean same(Parameter parameter, String one, String other) {
    return parameter.same(one, other)
        || parameter.name().equals(SQL_MODE)
            && modes(parameter, one).equals(modes(parameter, other))
        || parameter.name().equals(DefaultTimeZone.PARAMETER) && one.equalsIgnoreCase(other);
  }

  private static Set<String> modes(Parameter parameter, String value) {
    var modes = new TreeSet<String>();
    for (String mode : parameter.normalize(value).toUpperCase(Locale.ROOT).split(",", -1)) {
      modes.add(mode);
      modes.addAll(COMBINATIONS.getOrDefault(mode, Set.of()));
    }
    return modes;
  }

  /** Returns the impact of changing one value to another. */
  public static Impact impact(Parameter parameter, String one, String other) {
    return isFixed(parameter, one) || isFixed(parameter, other)
        ? Impact.RESTART
        : parameter.impact();
  }

  /** Whether a value stays until the server's next start. */
  static boolean isFixed(Parameter parameter, String value) {
    return value.strip().equalsIgnoreCase(FIXED.get(parameter.name()));
  }

  /** Returns the name of the variable that a parameter sets. */
  public static String variable(String parameter) {
    return parameter.equals(DefaultTimeZone.PARAMETER) ? TIME_ZONE : parameter;
  }

  /** Returns the name of the parameter that sets a variable. */
  static String parameter(String variable) {
    return variable.equals(TIME_ZONE) ? DefaultTimeZone.PARAMETER : variable;
  }

  /** Returns a parameter's value when it is unset, or null for the server's DEFAULT. */
  static @Nullable String defaultValue(Parameter parameter) {
    return AS_STARTED.contains(parameter.name()) ? parameter.defaultValue() : null;
  }
}
