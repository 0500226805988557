package io.upm.plugin.redis.sentinel;

import io.upm.plugin.kit.ParameterTable;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import java.util.Map;
import java.util.stream.Collectors;

/** The parameters that users may set. Most are per-source options. */
public final class SentinelParameters {
  public static final String DOWN_AFTER = "down-after-milliseconds";

  public static final ParameterCatalog ALL =
      ParameterCatalog.of(ParameterTable.read(SentinelParameters.class));

  private SentinelParameters() {}

  /** Whether a parameter is for {@code SENTINEL SET}. */
  static boolean isOption(String name) {
    return ALL.find(name).filter(parameter -> parameter.impact() == Impact.DYNAMIC).isPresent();
  }

  /** All options for {@code SENTINEL SET}, in the form that a Sentinel reports them. */
  public static Map<String, String> options(Map<String, String> given) {
    Map<String, String> values = ALL.normalize(given);
    return ALL.all().stream()
        .filter(parameter -> isOption(parameter.name()))
        .collect(
            Collectors.toMap(
                Parameter::name,
                parameter ->
                    String.valueOf(
                        Long.parseLong(
                            values.getOrDefault(parameter.name(), parameter.defaultValue())))));
  }
}
