package io.upm.hub.engines.database;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.EngineSpec;
import io.upm.api.EngineTraits;
import io.upm.api.Names;
import io.upm.api.SecretSpec;
import io.upm.api.UnitSet;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.fleet.EngineCatalog;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.operation.Patches;
import io.upm.operations.planner.CreatePlanner;
import io.upm.operations.planner.KnownEngine;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The environment variables that a new set's mode requires, and what follows from those that name a
 * related database.
 *
 * @param given the request's field {@code settings}
 */
record RequiredSettings(
    UserCluster cluster,
    String project,
    EngineCatalog engines,
    KnownEngine engine,
    RequestFields given) {
  /**
   * Completes the spec of a new set, and returns the writes to the related databases.
   *
   * @param mode empty for an engine without modes
   */
  List<ClusterWrite> addTo(ObjectNode spec, String name, String mode) {
    List<EngineTraits.Setting> required =
        engine.traits().stream()
            .flatMap(traits -> traits.requiredSettings().stream())
            .filter(setting -> setting.mode().equals(mode))
            .toList();
    given.only(required.stream().map(EngineTraits.Setting::variable).toArray(String[]::new));
    var writes = new ArrayList<ClusterWrite>();
    for (EngineTraits.Setting setting : required) {
      // A request that has the variable in its own spec states the rest there too.
      if (CreatePlanner.variable(spec, setting.variable()).isPresent()) {
        continue;
      }
      String value = given.requiredText(setting.variable());
      if (setting.relatedEngine().isEmpty()) {
        CreatePlanner.addVariable(spec, setting.variable(), value);
        continue;
      }
      RequestedSet related = findRelated(setting, value.toLowerCase(Locale.ROOT));
      CreatePlanner.addVariable(spec, setting.variable(), related.name());
      if (setting.sharesAccounts()) {
        shareAccounts(related, setting, spec);
      }
      if (!setting.listedIn().isEmpty()) {
        writes.add(listUnits(related, setting, name, spec.path("units").asInt()));
      }
    }
    return writes;
  }

  private RequestedSet findRelated(EngineTraits.Setting setting, String name) {
    return cluster.list(UnitSet.class, project).stream()
        .map(set -> new RequestedSet(cluster, set, engines))
        .filter(set -> set.name().equals(name) && set.spec().type().equals(setting.relatedEngine()))
        .filter(set ->
            setting.relatedModes().isEmpty()
                || set.mode()
                    .filter(mode -> setting.relatedModes().contains(mode.name()))
                    .isPresent())
        .findFirst()
        .orElseThrow(() ->
            ApiProblem.notAllowed(
                given.path(setting.variable()),
                name,
                "the name of a database in project %s with the engine %s%s"
                    .formatted(
                        project,
                        setting.relatedEngine(),
                        setting.relatedModes().isEmpty()
                            ? ""
                            : " and the mode " + String.join(" or ", setting.relatedModes()))));
  }

  private void shareAccounts(RequestedSet related, EngineTraits.Setting setting, ObjectNode spec) {
    SecretSpec secret = related.spec().secret();
    if (secret == null) {
      throw notCreatedYet(related, setting);
    }
    spec.putIfAbsent("secret", UserCluster.toJson(secret));
    for (String variable : engine.traits().orElseThrow().accounts().keySet()) {
      related
          .spec()
          .variable(variable)
          .ifPresent(user -> CreatePlanner.addVariable(spec, variable, user));
    }
  }

  private ClusterWrite listUnits(
      RequestedSet related, EngineTraits.Setting setting, String name, int units) {
    String kind = related.mode().map(EngineSpec.Mode::topologyKind).orElse("");
    ResourcePath resource =
        related.requireEngine().topologies().stream()
            .filter(topology -> topology.kind().equals(kind))
            .map(topology -> new ResourcePath(topology.apiVersion(), kind, topology.plural()))
            .findFirst()
            .orElseThrow(() -> notCreatedYet(related, setting));
    JsonNode listed =
        cluster
            .findJson(resource.object(project, related.name()))
            .orElseThrow(() -> notCreatedYet(related, setting))
            .path("spec")
            .path(setting.listedIn());
    JsonNode names =
        HubJson.MAPPER.valueToTree(
            IntStream.range(0, units).mapToObj(ordinal -> Names.unit(name, ordinal)).toList());
    if (!listed.isEmpty() && !listed.equals(names)) {
      throw ApiProblem.invalid(
          given.path(setting.variable()),
          "%s %s already lists %s in spec.%s. Choose another database, or empty that list first."
              .formatted(kind, related.name(), listed, setting.listedIn()));
    }
    return new ClusterWrite(
        ClusterWrite.Verb.MERGE,
        resource,
        project,
        related.name(),
        Patches.specField(setting.listedIn(), names));
  }

  private ApiProblem notCreatedYet(RequestedSet related, EngineTraits.Setting setting) {
    return ApiProblem.invalid(
        given.path(setting.variable()),
        "%s has not been set up yet. Try again when it is ready.".formatted(related.name()));
  }
}
