package io.upm.plugin.redis.action;

import io.upm.plugin.kit.action.VariableParameters;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.redis.config.RedisConfig;
import io.upm.plugin.redis.config.RedisParameters;
import io.upm.plugin.redis.config.RedisValue;
import io.upm.plugin.redis.live.LiveSettings;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.instance.Instance;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Changes settings of the running server atomically. The changes last until the next restart.
 * Permanent settings belong in the UnitSet's {@code spec.parameters}.
 */
public final class RedisSetVariable implements AgentAction<VariableParameters> {
  private static final String PATH = "spec.parameters.";
  private static final String MAXMEMORY = "maxmemory";
  private static final String BACKLOG = "repl-backlog-size";

  /** The settings that share the server's memory limit. */
  private static final Set<String> MEMORY_SETTINGS = Set.of(MAXMEMORY, BACKLOG);

  @Override
  public ActionDescriptor<VariableParameters> descriptor() {
    return new ActionDescriptor<>(
        "set-variable", VariableParameters.class, false, Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Changes settings of the running server until its next restart. Either all"
        + " changes apply, or none.";
  }

  @Override
  public ActionResult run(VariableParameters parameters, ActionContext context) {
    Map<String, String> requested = parameters.texts("yes", "no");
    var live = new LiveSettings(context.accounts());
    Map<String, String> current = live.currentValues(context.instance(), MEMORY_SETTINGS);
    List<ParameterChange> changes = changes(context.instance(), requested, current);
    live.apply(context.instance(), changes);
    var all = new TreeMap<String, String>();
    changes.forEach(change -> all.put(change.name(), change.after()));
    return new ActionResult(
        "%s, until the server's next start".formatted(all.toString().replaceAll("[{}]", "")), all);
  }

  /**
   * Validates the request and computes the changes. Has no side effects.
   *
   * @param requested the values by name, written as in {@code spec.parameters}
   * @param current the server's values of {@link #MEMORY_SETTINGS}
   */
  static List<ParameterChange> changes(
      Instance instance, Map<String, String> requested, Map<String, String> current) {
    ParameterCatalog catalog = RedisParameters.of(instance.version());
    Map<String, String> all = catalog.normalize(requested);
    if (all.size() < requested.size()) {
      throw Place.wrong("variables", String.join(", ", requested.keySet()), "each setting once");
    }
    var changes = new ArrayList<ParameterChange>();
    all.forEach((name, value) -> changes.add(change(catalog, name, value)));
    // Without a memory limit, there is nothing to check against.
    if (instance.limits().memoryBytes() > 0) {
      new RedisConfig()
          .check(new ConfigInput(instance, valuesToCheck(catalog, all, current))).stream()
              .filter(problem -> problem.field().startsWith(PATH))
              .findFirst()
              .ifPresent(problem -> {
                throw rejection(problem, all);
              });
    }
    return changes;
  }

  /**
   * An increase is checked together with the other memory setting's current value. A decrease is
   * always allowed.
   */
  private static Map<String, String> valuesToCheck(
      ParameterCatalog catalog, Map<String, String> all, Map<String, String> current) {
    var valuesToCheck = new TreeMap<>(all);
    if (MEMORY_SETTINGS.stream()
        .anyMatch(name -> bytes(all, name).compareTo(bytes(current, name)) > 0)) {
      // The server may have a value that UPM would not allow, such as no limit.
      current.forEach((name, value) ->
          catalog
              .find(name)
              .filter(parameter -> parameter.check(value).isEmpty())
              .ifPresent(parameter -> valuesToCheck.putIfAbsent(name, value)));
    } else {
      valuesToCheck.keySet().removeAll(MEMORY_SETTINGS);
    }
    return valuesToCheck;
  }

  private static BigDecimal bytes(Map<String, String> values, String name) {
    return Parameter.bytes(values.getOrDefault(name, "")).orElse(BigDecimal.ZERO);
  }

  private static PluginException rejection(Problem problem, Map<String, String> all) {
    String name = problem.field().substring(PATH.length());
    return name.equals(MAXMEMORY) && !all.containsKey(MAXMEMORY)
        ? Place.wrong(
            "variables." + BACKLOG,
            all.getOrDefault(BACKLOG, ""),
            "a smaller value, or set it together with a maxmemory of " + problem.allowed())
        : Place.wrong("variables." + name, problem.value(), problem.allowed());
  }

  private static ParameterChange change(ParameterCatalog catalog, String name, String value) {
    Parameter parameter =
        catalog
            .find(name)
            .orElseThrow(() ->
                Place.wrong(
                    "variables",
                    name,
                    "a listed setting of this version; set any other in spec.parameters"));
    parameter
        .check(value)
        .ifPresent(problem -> {
          throw Place.wrong("variables." + name, value, problem.allowed());
        });
    if (parameter.impact() != Impact.DYNAMIC) {
      throw Place.wrong(
          "variables." + name,
          value,
          "a change in spec.parameters, because this setting requires a restart");
    }
    return new ParameterChange(name, "", RedisValue.of(parameter, value), Impact.DYNAMIC);
  }
}
