package io.upm.plugin.mysql.action;

import static java.util.Locale.ROOT;

import io.upm.plugin.mysql.config.MysqlConfig;
import io.upm.plugin.mysql.config.MysqlParameters;
import io.upm.plugin.mysql.live.VariableChange;
import io.upm.plugin.mysql.live.VariableValues;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.instance.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Splits requested variable values into changes for a running server and problems. Only parameters
 * in the catalog are ever changed.
 */
final class LiveChanges {
  private static final String PATH = "spec.parameters.";

  private final List<VariableChange> changes = new ArrayList<>();
  private final List<Problem> problems = new ArrayList<>();

  /**
   * @param current the server's variables, with lower-case names
   * @param requested the requested values, with names as in {@code spec.parameters}
   */
  LiveChanges(Instance instance, Map<String, String> current, Map<String, String> requested) {
    ParameterCatalog catalog = MysqlParameters.of(instance.version());
    var dynamic = new TreeMap<String, String>();
    Map<String, String> values = catalog.normalize(requested);
    if (values.size() < requested.size()) {
      problems.add(
          new Problem(
              PATH + "variables", String.join(", ", requested.keySet()), "each variable once"));
    }
    values.forEach((name, value) -> {
      Optional<Parameter> parameter = catalog.find(name);
      String before =
          current.get(
              VariableValues.variable(
                  parameter.map(Parameter::name).orElse(name.toLowerCase(ROOT).replace('-', '_'))));
      if (parameter.isPresent()
          && before != null
          && VariableValues.impact(parameter.get(), before, value) == Impact.DYNAMIC) {
        dynamic.put(name, value);
        if (!VariableValues.same(parameter.get(), before, value)) {
          changes.add(new VariableChange(parameter.get(), before, value));
        }
      } else if (before == null || !before.equalsIgnoreCase(value)) {
        problems.add(new Problem(field(name), value, allowed(instance, parameter, before)));
      }
    });
    for (Problem one : new MysqlConfig().check(new ConfigInput(instance, dynamic))) {
      problems.add(new Problem(toVariableField(one.field()), one.value(), one.allowed()));
    }
  }

  private static String field(String variable) {
    return PATH + "variables." + variable;
  }

  /** Returns the changes sorted by name, without variables that already have their value. */
  List<VariableChange> changes() {
    return List.copyOf(changes);
  }

  List<Problem> problems() {
    return List.copyOf(problems);
  }

  private static String toVariableField(String field) {
    return field.startsWith(PATH) ? field(field.substring(PATH.length())) : field;
  }

  private static String allowed(
      Instance instance, Optional<Parameter> parameter, @Nullable String before) {
    if (before == null) {
      return "there is no such variable in " + instance.version();
    }
    return parameter.isPresent()
        ? "only \"%s\" until a restart: set it in spec.parameters of the UnitSet".formatted(before)
        : "only \"%s\": it is not a parameter on the engine's reference page".formatted(before);
  }
}
