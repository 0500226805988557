package io.upm.plugin.mysql.config;

import io.upm.spi.Problem;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Validates the time zone parameter, which the server itself checks only late in its start. */
public final class DefaultTimeZone {
  public static final String PARAMETER = "default_time_zone";

  /** The container's time zone. */
  public static final String SYSTEM = "SYSTEM";

  /** From -13:59 to +14:00 (manual, 7.1.15). */
  private static final Pattern OFFSET = Pattern.compile("[+-](0\\d|1[0-3]):[0-5]\\d|\\+14:00");

  private DefaultTimeZone() {}

  static List<Problem> check(Map<String, String> parameters) {
    String value = parameters.getOrDefault(PARAMETER, SYSTEM);
    String allowed = "SYSTEM, an offset from -13:59 to +14:00, or a name such as Europe/Berlin";
    return isAllowed(value.strip())
        ? List.of()
        : List.of(new Problem("spec.parameters." + PARAMETER, value, allowed));
  }

  /** Accepts the names that UPM loads into the time zone tables, in any case. */
  private static boolean isAllowed(String value) {
    return !isName(value)
        || ZoneId.getAvailableZoneIds().stream().anyMatch(value::equalsIgnoreCase);
  }

  /** Whether the value is a named zone, which the server looks up in its tables. */
  public static boolean isName(String value) {
    return !value.equalsIgnoreCase(SYSTEM) && !OFFSET.matcher(value).matches();
  }
}
