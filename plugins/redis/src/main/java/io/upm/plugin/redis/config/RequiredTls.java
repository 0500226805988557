package io.upm.plugin.redis.config;

import java.util.Map;

/** The parameter {@code require_tls}, which closes the plain port by rendering {@code port 0}. */
public final class RequiredTls {
  public static final String PARAMETER = "require_tls";

  private RequiredTls() {}

  static boolean isRequested(Map<String, String> parameters) {
    return isOn(parameters, PARAMETER);
  }

  public static boolean isOn(Map<String, String> parameters, String name) {
    return parameters.getOrDefault(name, "").strip().matches("(?i)on|yes|true|1");
  }

  public static boolean isIn(ConfFile file) {
    return file.find("port").filter("0"::equals).isPresent();
  }
}
