package io.upm.runtime.plan;

import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.api.UnitStatus;
import io.upm.host.plugin.PluginFault;
import io.upm.operations.Fields;
import io.upm.operations.plan.PlanView.Fate;
import io.upm.operations.plan.PlanView.FieldChange;
import io.upm.operations.plan.PlanView.FileChange;
import io.upm.operations.plan.PlanView.ObjectPlan;
import io.upm.operations.plan.PlanView.UnitPlan;
import io.upm.operations.plan.PlanView.Verb;
import io.upm.operations.plan.Redaction;
import io.upm.runtime.engine.AgentCompatibility;
import io.upm.runtime.engine.Engine;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.EngineVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Predicts the effect of another plugin build on a UnitSet, using both builds and the reconcilers'
 * own decision functions. It does no I/O.
 */
public final class PluginForecast {
  private final UnitSet set;
  private final Optional<Engine> current;
  private final Engine next;

  /**
   * @param current the engine of the active build; empty if no build is active
   */
  public PluginForecast(UnitSet set, Optional<Engine> current, Engine next) {
    this.set = set;
    this.current = current;
    this.next = next;
  }

  /**
   * @param input the cluster state, with the engine of the new build
   */
  public ObjectPlan plan(PlanInput input) {
    var forecast = new SetForecast(input);
    List<FieldChange> parameters = parameters();
    List<String> problems = forecast.problems();
    List<UnitPlan> units = forecast.units();
    List<FileChange> files = forecast.files();
    List<String> withheld =
        input.units().stream().flatMap(unit -> describeOldAgent(unit).stream()).toList();
    boolean unchanged =
        parameters.isEmpty()
            && withheld.isEmpty()
            && problems.isEmpty()
            && files.isEmpty()
            && units.stream().allMatch(unit -> unit.fate() == Fate.KEPT);
    return new ObjectPlan(
        set.getKind(),
        set.getMetadata().getNamespace(),
        set.getMetadata().getName(),
        unchanged ? Verb.NOTHING : Verb.CHANGE,
        parameters,
        problems,
        unchanged
            ? List.of()
            : Stream.concat(withheld.stream(), forecast.notes().stream()).toList(),
        units,
        files);
  }

  Optional<String> describeOldAgent(Unit unit) {
    return Optional.ofNullable(unit.getStatus())
        .map(UnitStatus::agent)
        .flatMap(agent ->
            AgentCompatibility.obstacle(
                next, Fields.text(agent.version()), Fields.text(agent.spi())))
        .map(obstacle ->
            "unit %s keeps its plugin until its agent is upgraded, because %s"
                .formatted(unit.getMetadata().getName(), obstacle));
  }

  /** Returns changed defaults, and added and removed parameters. */
  List<FieldChange> parameters() {
    Optional<EngineVersion> version = version();
    if (version.isEmpty() || current.isEmpty()) {
      return List.of();
    }
    ParameterCatalog before = current.get().parameters(version.get());
    ParameterCatalog after = next.parameters(version.get());
    var names = new TreeSet<String>();
    before.all().forEach(parameter -> names.add(parameter.name()));
    after.all().forEach(parameter -> names.add(parameter.name()));
    var changes = new ArrayList<FieldChange>();
    for (String name : names) {
      compare(name, before.find(name), after.find(name), configuredValue(before, name))
          .ifPresent(changes::add);
    }
    return changes;
  }

  /** Returns the set's value for a parameter, under any accepted spelling of its name. */
  private Optional<String> configuredValue(ParameterCatalog catalog, String name) {
    return set.getSpec().parameters().entrySet().stream()
        .filter(one -> catalog.find(one.getKey()).filter(is -> is.name().equals(name)).isPresent())
        .findFirst()
        .map(one -> one.getValue().asText());
  }

  private static Optional<FieldChange> compare(
      String name,
      Optional<Parameter> before,
      Optional<Parameter> after,
      Optional<String> configured) {
    if (before.isPresent() && after.isEmpty()) {
      String use =
          configured
              .map(value -> Redaction.isSecret(name) ? "set" : "set to " + Redaction.inValue(value))
              .orElse("known");
      return Optional.of(new FieldChange("parameter " + name, use, "dropped"));
    }
    if (before.isEmpty()) {
      return Optional.of(new FieldChange("parameter " + name, "", "new"));
    }
    if (configured.isPresent()) {
      return Optional.empty();
    }
    String oldDefault = before.get().defaultValue();
    String newDefault = after.orElseThrow().defaultValue();
    return oldDefault.equals(newDefault)
        ? Optional.empty()
        : Optional.of(new FieldChange("default of " + name, oldDefault, newDefault));
  }

  /**
   * Returns the set's engine version if both builds support it. Otherwise the parameters can't be
   * compared.
   */
  private Optional<EngineVersion> version() {
    try {
      UnitSetSpec spec = set.effectiveSpec();
      return current
          .flatMap(engine -> engine.supportedVersion(spec))
          .flatMap(_ -> next.supportedVersion(spec));
    } catch (PluginFault e) {
      return Optional.empty();
    }
  }
}
