package io.upm.plugin.redis.sentinel;

import io.upm.plugin.kit.ParameterTable;
import io.upm.plugin.kit.config.NormalValues;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import java.util.Map;
import java.util.stream.Collectors;

/** The parameters that users may set. The dynamic ones are per-source options. */
public final class SentinelParameters {
  public static final String DOWN_AFTER = "down-after-milliseconds";

  public static final ParameterCatalog ALL =
      ParameterCatalog.of(ParameterTable.read(SentinelParameters.class));

  private SentinelParameters() {}

  /** All options for {@code SENTINEL SET}, in the form that a Sentinel reports them. */
  public static Map<String, String> options(Map<String, String> given) {
    Map<String, String> values = NormalValues.normalize(ALL, given);
    return ALL.all().stream()
        .filter(parameter -> parameter.impact() == Impact.DYNAMIC)
        .collect(
            Collectors.toMap(
                Parameter::name,
                parameter ->
                    String.valueOf(
                        Long.parseLong(
                            values.getOrDefault(parameter.name(), parameter.defaultValue())))));
  }
}
