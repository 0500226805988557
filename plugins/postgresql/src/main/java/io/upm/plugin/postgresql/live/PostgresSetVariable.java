package io.upm.plugin.postgresql.live;

import io.upm.plugin.kit.action.VariableParameters;
import io.upm.plugin.kit.config.OpenParameters;
import io.upm.plugin.kit.metric.CustomMetrics;
import io.upm.plugin.postgresql.config.MisreadSettings;
import io.upm.plugin.postgresql.config.PostgresConfig;
import io.upm.plugin.postgresql.config.PostgresParameters;
import io.upm.plugin.postgresql.config.PostgresValues;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.Impact;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.instance.Instance;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The action {@code set-variable}. Permanent changes belong in {@code spec.parameters}. */
public final class PostgresSetVariable implements AgentAction<VariableParameters> {
  @Override
  public ActionDescriptor<VariableParameters> descriptor() {
    return new ActionDescriptor<>(
        "set-variable", VariableParameters.class, false, ActionDescriptor.Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Changes settings of the running server until its next start. It skips and names those that need a restart. Of the others, either all are changed, or none.";
  }

  @Override
  public ActionResult run(VariableParameters parameters, ActionContext context) {
    Instance instance = context.instance();
    ParameterCatalog catalog = PostgresParameters.of(instance.version());
    Map<String, String> requested = new LinkedHashMap<>(parameters.texts("on", "off"));
    var problems =
        new ArrayList<>(new PostgresConfig().check(new ConfigInput(instance, requested)));
    // The check saw the default instead of the UnitSet's value, which is higher in a large set.
    problems.removeIf(item -> item.field().endsWith(".max_replication_slots"));
    problems.addAll(MisreadSettings.find(requested, instance.version()));
    List<String> needRestart =
        requested.keySet().stream().filter(name -> needsRestart(catalog, name)).toList();
    if (needRestart.size() == requested.size()) {
      needRestart.forEach(name ->
          problems.add(
              new Problem(
                  "spec.parameters",
                  name,
                  "a setting that can be changed without a restart; put this one in the UnitSet's parameters")));
    }
    if (!problems.isEmpty()) {
      throw PluginException.user(
          problems.stream()
              .map(item ->
                  new Problem(
                          item.field().replace("spec.parameters", "spec.parameters.variables"),
                          item.value(),
                          item.allowed())
                      .sentence())
              .collect(Collectors.joining("; ")));
    }
    String advice = restartAdvice(instance, needRestart, requested);
    needRestart.forEach(requested::remove);
    Map<String, String> values = PostgresValues.normalize(catalog, requested);
    new PostgresLiveSettings(context.accounts(), context.processes()).applyAll(instance, values);
    return new ActionResult(
        values.entrySet().stream()
            .map(item -> item.getKey() + " is " + item.getValue())
            .collect(Collectors.joining(", ", "", ", until the server's next start" + advice)),
        values);
  }

  private static boolean needsRestart(ParameterCatalog catalog, String name) {
    return OpenParameters.findListed(catalog, name)
        .filter(parameter ->
            parameter.impact() != Impact.DYNAMIC
                || parameter.name().equals(PostgresParameters.INIT_SQL)
                || parameter.name().equals(CustomMetrics.PARAMETER))
        .isPresent();
  }

  private static String restartAdvice(
      Instance instance, List<String> names, Map<String, String> requested) {
    return names.isEmpty()
        ? ""
        : ". The others need a restart, and were not changed. To change them, run: upm set %s -n %s %s"
            .formatted(
                instance.identity().set(),
                instance.identity().namespace(),
                names.stream()
                    .map(name ->
                        "'%s'".formatted((name + "=" + requested.get(name)).replace("'", "'\\''")))
                    .collect(Collectors.joining(" ")));
  }
}
