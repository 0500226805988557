package io.upm.hub.engines.database;

import static io.upm.operations.operation.SetEdit.parameterKey;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.EngineSpec;
import io.upm.api.Names;
import io.upm.api.Reasons;
import io.upm.api.Unit;
import io.upm.api.UnitSetStatus;
import io.upm.api.UnitStatus;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.engines.telemetry.ActivityRoutes;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.fleet.ShellCommand;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.Fields;
import io.upm.operations.plan.Redaction;
import io.upm.operations.planner.OperationPlan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A UnitSet's parameters: what the engine's version has, what the spec asks for, and what is in
 * effect.
 */
public record ParameterRoutes(RequestedSet.Finder sets) {
  private static final String PARAMETERS = ClusterRoutes.UNIT_SET + "/parameters";

  private record ParameterItem(
      String name,
      EngineSpec.@Nullable Parameter definition,
      @Nullable String desired,
      @Nullable String effective,
      List<String> pendingRestart,
      List<String> drifted) {}

  private record ParameterList(List<ParameterItem> items, boolean open) {}

  public void addTo(ClusterRoutes routes) {
    routes.get(PARAMETERS, this::list);
    routes.patch(PARAMETERS, this::change);
  }

  private ApiReply list(ApiCall call) {
    RequestedSet set = sets.of(call);
    List<EngineSpec.Parameter> catalog = catalog(set);
    List<Unit> units =
        set
            .cluster()
            .listJson(
                ResourcePath.of(Unit.class)
                    .labelled(set.project(), Names.LABEL_SET + "=" + set.name()))
            .stream()
            .map(json -> UserCluster.convert(json, Unit.class))
            .toList();
    var desired = new HashMap<String, String>();
    var definitions = new HashMap<String, EngineSpec.Parameter>();
    var names = new TreeMap<String, String>();
    catalog.stream()
        .filter(one -> !one.name().contains("*"))
        .forEach(one -> {
          definitions.putIfAbsent(parameterKey(one.name()), one);
          names.putIfAbsent(parameterKey(one.name()), one.name());
        });
    RequestedSet.withoutSecrets(
            set.cluster(), set.project(), HubJson.MAPPER.valueToTree(set.spec().parameters()))
        .forEachEntry((name, value) -> {
          desired.put(parameterKey(name), value.isValueNode() ? value.asText() : value.toString());
          names.putIfAbsent(parameterKey(name), name);
        });
    units.stream()
        .flatMap(ParameterRoutes::sync)
        .flatMap(sync -> Stream.concat(sync.pendingRestart().stream(), sync.drifted().stream()))
        .forEach(name -> names.putIfAbsent(parameterKey(name), name));
    Map<String, String> running = runningValues(set);
    return ApiReply.ok(
        new ParameterList(
            names.values().stream()
                .map(name ->
                    item(
                        name,
                        definitions.get(parameterKey(name)),
                        desired.get(parameterKey(name)),
                        running.get(parameterKey(name)),
                        units))
                .toList(),
            catalog.stream().anyMatch(one -> one.name().contains("*"))));
  }

  /**
   * A desired value counts as effective once every unit has applied its configuration and none
   * reports another value.
   */
  private static ParameterItem item(
      String name,
      EngineSpec.@Nullable Parameter definition,
      @Nullable String desired,
      @Nullable String running,
      List<Unit> units) {
    List<String> pending = unitsListing(name, units, UnitStatus.ConfigSyncStatus::pendingRestart);
    List<String> drifted = unitsListing(name, units, UnitStatus.ConfigSyncStatus::drifted);
    String effective =
        pending.isEmpty() && drifted.isEmpty()
            ? Optional.ofNullable(desired)
                .filter(
                    _ -> !units.isEmpty() && units.stream().allMatch(ParameterRoutes::hasApplied))
                .orElse(null)
            : units.stream()
                .flatMap(ParameterRoutes::sync)
                .flatMap(sync -> sync.effective().entrySet().stream())
                .filter(entry -> parameterKey(entry.getKey()).equals(parameterKey(name)))
                .map(entry -> Redaction.inValue(entry.getValue()))
                .findFirst()
                .orElse(null);
    return new ParameterItem(
        name,
        definition,
        desired,
        running == null || !pending.isEmpty() || !drifted.isEmpty() ? effective : running,
        pending,
        drifted);
  }

  private static boolean hasApplied(Unit unit) {
    return Optional.ofNullable(unit.getStatus())
        .filter(status ->
            Objects.equals(status.observedGeneration(), unit.getMetadata().getGeneration()))
        .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.CONFIG_APPLIED))
        .filter(condition ->
            List.of(Reasons.APPLIED, Reasons.DRIFTED, Reasons.RESTART_NEEDED)
                .contains(Fields.text(condition.getReason())))
        .isPresent();
  }

  private static List<String> unitsListing(
      String name, List<Unit> units, Function<UnitStatus.ConfigSyncStatus, List<String>> list) {
    return units.stream()
        .filter(unit ->
            sync(unit)
                .flatMap(sync -> list.apply(sync).stream())
                .anyMatch(other -> parameterKey(other).equals(parameterKey(name))))
        .map(unit -> unit.getMetadata().getName())
        .toList();
  }

  private static Stream<UnitStatus.ConfigSyncStatus> sync(Unit unit) {
    return Optional.ofNullable(unit.getStatus()).map(UnitStatus::configSyncStatus).stream();
  }

  private static List<EngineSpec.Parameter> catalog(RequestedSet set) {
    return set.knownEngine().map(engine -> engine.parametersOf(set.spec())).orElse(List.of());
  }

  private PlannedChange change(ApiCall call) {
    RequestFields fields = call.fields("parameters").object("parameters").forSpec();
    if (fields.tree().isEmpty()) {
      throw ApiProblem.invalid("parameters", "Name at least one parameter.");
    }
    RequestedSet set = sets.of(call);
    ShellCommand command = ShellCommand.upm("set", set.name());
    var names = new TreeSet<String>();
    OperationPlan plan =
        set.planner()
            .edit(edit ->
                fields
                    .tree()
                    .propertyStream()
                    .map(Map.Entry::getKey)
                    .forEach(typed -> {
                      String name = typed.strip();
                      names.add(name);
                      if (fields.has(typed)) {
                        edit.parameter(name, fields.text(typed).orElse(""));
                        command.add(name + "=" + Redaction.inValue(fields.text(typed).orElse("")));
                      } else {
                        SetOperation.refusalOf(() -> edit.removeParameter(name))
                            .ifPresent(reason -> {
                              throw ApiProblem.invalid(fields.path(name), reason);
                            });
                        command.add("--unset", name);
                      }
                    }));
    return set.change("parameters.change")
        .following(plan)
        .takingTime()
        .blame("spec.", "")
        .blame("spec.proxy.", "")
        .describe(
            "Change %s of %s.".formatted(String.join(", ", names), set.name()),
            command.in(set.project()));
  }

  /** Returns the values of the primary, or else of the first unit. */
  private static Map<String, String> runningValues(RequestedSet set) {
    String unit =
        Optional.ofNullable(set.set().getStatus())
            .map(UnitSetStatus::primary)
            .filter(set::hasUnit)
            .orElse(Names.unit(set.name(), 0));

    var values = new HashMap<String, String>();
    ActivityRoutes.runningParameters(set, unit)
        .forEachEntry(
            (name, value) -> values.put(parameterKey(name), Redaction.inValue(value.asText())));
    return values;
  }
}
