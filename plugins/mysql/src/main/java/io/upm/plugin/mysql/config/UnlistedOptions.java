package io.upm.plugin.mysql.config;

import io.upm.spi.Problem;
import io.upm.spi.engine.EngineVersion;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The rules for options that the catalog doesn't list, and that the server checks instead. */
public final class UnlistedOptions {
  private static final String TLS_VERSION = "tls_version";

  /** Variables of loadable plugins, and those of components, whose names have a dot. */
  private static final List<String> PLUGIN_PREFIXES =
      List.of(
          "clone_",
          "connection_control_",
          "group_replication_",
          "rpl_semi_sync_",
          "validate_password_");

  private UnlistedOptions() {}

  /** Whether a name in the rendered file is a user's option that only the server can check. */
  public static boolean isUnlisted(String name, EngineVersion version) {
    return MysqlParameters.of(version).find(name).isEmpty() && !isReserved(name, version);
  }

  /** Whether users can't set this name, unless the catalog lists it. */
  public static boolean isReserved(String name, EngineVersion version) {
    return UnsupportedOptions.advice(name, version).isPresent();
  }

  /** Whether the variable exists only once its plugin or component is loaded. */
  public static boolean isOfPlugin(String name) {
    return name.contains(".") || PLUGIN_PREFIXES.stream().anyMatch(name::startsWith);
  }

  /** Whether the server accepts a new value while it runs, but doesn't use it yet. */
  public static boolean needsRestart(String name) {
    return name.equals(TLS_VERSION);
  }

  /** Returns the name as the server shows it. */
  static String variableName(String parameter) {
    return parameter.toLowerCase(Locale.ROOT).replace('-', '_');
  }

  /** A manifest's ON arrives as true, which the server doesn't accept for an enumeration. */
  static String value(String text) {
    String value = text.strip();
    if (value.equalsIgnoreCase("true")) {
      return "ON";
    }
    return value.equalsIgnoreCase("false") ? "OFF" : value;
  }

  /** Refuses values that pass the server's check, and then break TLS or the start. */
  static List<Problem> check(Map<String, String> parameters) {
    return parameters.entrySet().stream()
        .filter(one -> variableName(one.getKey()).equals(TLS_VERSION))
        .filter(one -> !one.getValue().strip().matches("TLSv1\\.[23](,TLSv1\\.[23])?"))
        .map(one ->
            new Problem(
                "spec.parameters." + one.getKey(), one.getValue(), "TLSv1.3, or TLSv1.2,TLSv1.3"))
        .toList();
  }
}
