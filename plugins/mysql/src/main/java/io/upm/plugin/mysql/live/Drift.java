package io.upm.plugin.mysql.live;

import io.upm.plugin.mysql.config.DefaultTimeZone;
import io.upm.plugin.mysql.config.OptionValue;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds variables of a running server that differ from its option file. */
final class Drift {
  /**
   * Lists variables that were set at runtime. That includes those set only for this session, as the
   * driver does (<a
   * href="https://dev.mysql.com/doc/refman/8.4/en/performance-schema-variables-info-table.html">manual,
   * 29.12.14.2</a>).
   */
  static final String CHANGED =
      """
      SELECT i.variable_name AS name, g.variable_value AS value, i.set_user AS user, i.set_host AS host
      FROM performance_schema.variables_info i
      JOIN performance_schema.global_variables g USING (variable_name)
      WHERE i.variable_source = 'DYNAMIC'\
      """;

  /** Lists persisted variables, which override the option file. */
  static final String PERSISTED =
      "SELECT variable_name, variable_value FROM performance_schema.persisted_variables";

  private final ParameterCatalog catalog;
  private final OptionFile file;
  private final AppliedValues applied;

  Drift(ParameterCatalog catalog, OptionFile file, AppliedValues applied) {
    this.catalog = catalog;
    this.file = file;
    this.applied = applied;
  }

  /**
   * @param changed the rows of {@link #CHANGED}
   * @param persisted the rows of {@link #PERSISTED}, by name
   * @return messages sorted by name; only for parameters, because UPM manages all other variables
   */
  List<String> describe(List<Map<String, String>> changed, Map<String, String> persisted) {
    var messages = new TreeMap<String, String>();
    for (Map<String, String> row : changed) {
      String name = VariableValues.parameter(row.getOrDefault("name", "").toLowerCase(Locale.ROOT));
      catalog
          .find(name)
          .flatMap(known -> describeChange(known, row))
          .ifPresent(message -> messages.put(name, message));
    }
    persisted.forEach((name, value) -> {
      if (catalog.find(VariableValues.parameter(name)).isPresent()) {
        messages.put(
            VariableValues.parameter(name),
            ("%s is set to \"%s\" by SET PERSIST, which overrides spec.parameters: RESET"
                    + " PERSIST %s")
                .formatted(name, value, name));
      }
    });
    return new ArrayList<>(messages.values());
  }

  private Optional<String> describeChange(Parameter parameter, Map<String, String> row) {
    String name = parameter.name();
    String value = row.getOrDefault("value", "");
    Optional<String> configured = file.find(name);
    String expected = configured.map(OptionValue::read).orElse(parameter.defaultValue());
    // Only the server knows some defaults.
    boolean known = configured.isPresent() || parameter.check(expected).isEmpty();
    if (!known
        || VariableValues.same(parameter, expected, value)
        || applied.isRoundedFrom(name, configured.orElse(""), value)) {
      return Optional.empty();
    }
    if (name.equals(DefaultTimeZone.PARAMETER) && value.equals(DefaultTimeZone.SYSTEM)) {
      // The server started with this fallback because it lacks the zone (see StartupTimeZone).
      return Optional.of(
          ("%s is \"%s\" until the next start, instead of \"%s\"; if the server lacks"
                  + " that zone, run load-time-zones")
              .formatted(name, value, expected));
    }
    String by = "%s@%s".formatted(row.getOrDefault("user", ""), row.getOrDefault("host", ""));
    return Optional.of(
        "%s is \"%s\" until the next start, set by %s, instead of \"%s\""
            .formatted(name, value, by, expected));
  }
}
