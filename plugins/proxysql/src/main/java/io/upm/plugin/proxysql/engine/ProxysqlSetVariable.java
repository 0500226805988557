package io.upm.plugin.proxysql.engine;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.action.VariableParameters;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.FormField;
import io.upm.spi.config.Impact;
import io.upm.spi.config.ParameterCatalog;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The action {@code set-variable}. */
public final class ProxysqlSetVariable implements AgentAction<ProxysqlSetVariable.Parameters> {

  /** As {@link VariableParameters}, with the section that unit-operator's calls have. */
  public record Parameters(
      @JsonPropertyDescription("Variables and their new values.") @FormField(text = true)
          Map<String, Object> variables,
      @JsonPropertyDescription("Name of a single variable, instead of variables.")
          @FormField(hidden = true)
          @Nullable String key,
      @JsonPropertyDescription("Value of that variable.") @FormField(hidden = true)
          @Nullable Object value,
      @JsonPropertyDescription("The prefix of names that have none: mysql (the default) or admin.")
          @FormField(
              advanced = true,
              choices = {"mysql", "admin"})
          @Nullable String section,
      @JsonPropertyDescription("Not used: the agent has a login of its own.")
          @FormField(hidden = true)
          @Nullable String username) {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        "set-variable", Parameters.class, false, ActionDescriptor.Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Changes variables of one running unit until its next start.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    Map<String, String> values =
        validate(parameters, ProxysqlConfig.catalog(context.instance().version()));
    try (var local = new LocalAdmin()) {
      new ProxysqlVariables(local).setAllOrNone(context.instance(), values);
    }
    return new ActionResult(
        "ProxySQL uses the new value of %s until its next start."
            .formatted(String.join(", ", values.keySet())),
        values);
  }

  static Map<String, String> validate(Parameters parameters, ParameterCatalog catalog) {
    String section =
        Objects.requireNonNullElse(parameters.section(), "mysql").strip().toLowerCase(Locale.ROOT);
    if (!section.matches("mysql|admin")) {
      throw PluginException.user(
          new Problem("spec.parameters.section", section, "mysql or admin").sentence());
    }
    var given = new TreeMap<String, String>();
    new VariableParameters(parameters.variables(), parameters.key(), parameters.value(), null)
        .texts("true", "false")
        .forEach((name, value) ->
            given.put(
                name.strip().matches("(?i)(mysql|admin)-.*")
                    ? name.strip()
                    : section + "-" + name.strip(),
                value));
    Stream<Problem> needRestart =
        given.keySet().stream()
            .filter(name ->
                catalog.find(name).filter(one -> one.impact() != Impact.DYNAMIC).isPresent())
            .map(name ->
                new Problem(
                    "spec.parameters",
                    name,
                    "it needs a restart, so set it in the UnitSet's parameters"));
    Optional<Problem> problem =
        Stream.concat(
                Stream.of(ProxysqlConfig.ownedAmong(given), catalog.check(given))
                    .flatMap(List::stream),
                needRestart)
            .findFirst();
    if (problem.isPresent()) {
      Problem first = problem.get();
      String field = first.field().replace("spec.parameters", "spec.parameters.variables");
      throw PluginException.user(new Problem(field, first.value(), first.allowed()).sentence());
    }
    return ProxysqlConfig.spell(catalog, given);
  }
}
