package io.upm.hub.engines.database;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.Database;
import io.upm.api.EngineEdition;
import io.upm.api.EngineSpec;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.backup.BackupRoutes;
import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.fleet.EngineCatalog;
import io.upm.hub.fleet.KubernetesErrors;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.fleet.ShellCommand;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.ViewException;
import io.upm.operations.operation.Patches;
import io.upm.operations.operation.QuantityText;
import io.upm.operations.plan.Redaction;
import io.upm.operations.planner.CreatePlanner;
import io.upm.operations.planner.KnownEngine;
import io.upm.operations.planner.OperationPlan;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the create wizard's fields into a short manifest, as {@code upm create} does. */
public final class NewSetRequest {
  static final int MAX_UNITS = 999;

  /** The fields that {@code upm create} has no option for. */
  private static final List<String> ONLY_IN_MANIFESTS =
      List.of("nodeSelector", "antiAffinity", "serviceType", "backup", "proxy", "settings", "spec");

  private static final Map<String, String> FIELD_OF_MANIFEST =
      Map.ofEntries(
          Map.entry("metadata.name", "name"),
          Map.entry("spec.", ""),
          Map.entry("spec.type", "engine"),
          Map.entry("spec.topology", "mode"),
          Map.entry("spec.topology.service", "serviceType"),
          Map.entry("spec.storages", "storageSize"),
          Map.entry("spec.storageClassName", "storageClass"),
          Map.entry("spec.resources", "memory"),
          Map.entry("spec.resources.requests.cpu", "cpu"),
          Map.entry("spec.resources.limits.cpu", "cpu"),
          Map.entry("spec.name", "database"));

  private final UserCluster cluster;
  private final String project;
  private final RequestFields fields;
  private final String name;
  private final EngineSpec engine;
  private final List<EngineEdition> editions;
  private final KnownEngine known;
  private final RequiredSettings settings;
  private final ObjectNode spec = HubJson.object();
  private final ShellCommand command;

  NewSetRequest(UserCluster cluster, String project, ApiCall call, EngineCatalog engines) {
    this.cluster = cluster;
    this.project = project;
    this.fields =
        call.fields(
            "name",
            "engine",
            "edition",
            "version",
            "mode",
            "units",
            "storageSize",
            "storageClass",
            "memory",
            "cpu",
            "parameters",
            "nodeSelector",
            "antiAffinity",
            "serviceType",
            "backup",
            "database",
            "owner",
            CreatePlanner.REUSE_FIELD,
            "proxy",
            "settings",
            "spec");
    this.name = ResourcePath.newName(fields, "name", ResourcePath.MAX_NAME_LENGTH);
    String type = fields.requiredText("engine");
    this.engine =
        engines
            .find(cluster, type, "")
            .filter(one -> one.proxyFor() == null)
            .orElseThrow(() ->
                ApiProblem.notAllowed(
                    "engine",
                    type,
                    "one of "
                        + engines.active(cluster).stream()
                            .filter(one -> one.proxyFor() == null)
                            .map(EngineSpec::type)
                            .collect(Collectors.joining(", "))));
    this.known = engines.describe(cluster, engine.type(), engine.plugin().version()).orElseThrow();
    this.editions = known.editions();
    this.settings =
        new RequiredSettings(cluster, project, engines, known, fields.object("settings"));
    this.command = ShellCommand.upm("create", engine.type(), name);
  }

  PlannedChange plan() {
    addChoices();
    addPlacement();
    if (fields.has("backup")) {
      RequestFields backup = fields.object("backup");
      spec.set(
          "backup",
          BackupRoutes.policy(backup)
              .put("store", BackupRoutes.existingStore(cluster, project, backup)));
    }
    fields
        .text("proxy")
        .ifPresent(type -> spec.putObject("proxy").put("type", type.toLowerCase(Locale.ROOT)));
    // A merge replaces a list, and so would remove the variable with the mode.
    Optional<String> modeVariable = CreatePlanner.variable(spec, Names.MODE_VARIABLE);
    Patches.mergeInto(spec, fields.object("spec").tree());
    if (spec.has("env") && !spec.path("env").isArray()) {
      throw ApiProblem.invalid("spec.env", "It must be a list.");
    }
    modeVariable.ifPresent(mode -> CreatePlanner.addVariable(spec, Names.MODE_VARIABLE, mode));
    List<ClusterWrite> ofRelated =
        settings.addTo(spec, name, mode().map(EngineSpec.Mode::name).orElse(""));
    var change = new PlannedChange(cluster, "unitset.create", project, name).takingTime();
    ObjectNode set = ResourcePath.of(UnitSet.class).manifest(project, name).set("spec", spec);
    change.following(planCreation(set));
    ofRelated.forEach(change::write);
    FIELD_OF_MANIFEST.forEach(change::blame);
    fields
        .textMap("settings")
        .keySet()
        .forEach(variable -> change.blame("spec.env." + variable, "settings." + variable));

    return change.describe(
        "Create the %s database %s in project %s."
            .formatted(
                declaredEdition().map(EngineEdition::displayName).orElse(engine.displayName()),
                name,
                project),
        ONLY_IN_MANIFESTS.stream().anyMatch(fields::has)
            ? ShellCommand.applyManifest()
            : command.in(project));
  }

  private OperationPlan planCreation(ObjectNode set) {
    boolean reuse = fields.flag(CreatePlanner.REUSE_FIELD).orElse(false);
    Optional<ObjectNode> database = database();
    command.flag("--reuse-declarations", reuse);
    try {
      return CreatePlanner.plan(
          cluster.reader(project),
          set,
          database,
          reuse ? CreatePlanner.Leftovers.REUSE : CreatePlanner.Leftovers.REFUSE);
    } catch (ViewException e) {
      ViewException.Remedy remedy =
          e.remedy()
              .filter(one -> one.parameters().containsKey(CreatePlanner.REUSE_FIELD))
              .orElseThrow(() -> e);
      throw ApiProblem.invalid(
          CreatePlanner.REUSE_FIELD,
          remedy.cause() + "\nIf they are meant for the new database, choose to reuse them.");
    }
  }

  /** For an engine that declares no editions, any edition is a suffix of the image's tag. */
  private Optional<String> edition() {
    return editions.isEmpty()
        ? fields.text("edition").map(text -> text.toLowerCase(Locale.ROOT))
        : fields.choice(
            "edition",
            Stream.concat(Stream.of("community"), editions.stream().map(EngineEdition::name))
                .toList());
  }

  private Optional<EngineEdition> declaredEdition() {
    return edition()
        .flatMap(chosen -> editions.stream().filter(one -> one.name().equals(chosen)).findFirst());
  }

  private void addChoices() {
    Optional<String> version = fields.version("version");
    if (version.isEmpty() && engine.defaults() == null && declaredEdition().isEmpty()) {
      throw fields.missing("version");
    }
    var tuning =
        new CreatePlanner.Tuning(
            size(fields, "memory"), cpu(fields, "cpu"), fields.textMap("parameters"));
    var request =
        new CreatePlanner.Request(
            engine.type(),
            edition(),
            version,
            fields.choice("mode", engine.modes().stream().map(EngineSpec.Mode::name).toList()),
            fields.integer("units", 1, MAX_UNITS),
            size(fields, "storageSize"),
            fields.text("storageClass"),
            /* image= */ Optional.empty(),
            tuning);
    spec.setAll(
        CreatePlanner.spec(
            request, Optional.of(new KnownEngine(engine.with(editions, /* otherTraits= */ null)))));
    command
        .option("--edition", edition())
        .option("--version", version)
        .option("--mode", request.mode())
        .add("--units", spec.path("units").asText())
        .option("--storage-size", Optional.ofNullable(spec.path("storageSize").textValue()))
        .option("--storage-class", request.storageClass())
        .option("--memory", tuning.memory())
        .option("--cpu", tuning.cpu());
    tuning
        .parameters()
        .forEach((key, value) -> command.add("-p", key + "=" + Redaction.inValue(value)));
  }

  /** Returns the mode that the spec names, or else the one that a single unit gets. */
  private Optional<EngineSpec.Mode> mode() {
    return known.mode(
        Optional.ofNullable(spec.at("/topology/mode").textValue())
            .or(() -> CreatePlanner.variable(spec, Names.MODE_VARIABLE))
            .or(() ->
                Optional.ofNullable(engine.defaults()).map(EngineSpec.Defaults::singleUnitMode))
            .orElse(""));
  }

  private void addPlacement() {
    fields
        .textMap("nodeSelector")
        .forEach((key, value) -> spec.withObjectProperty("nodeSelector").put(key, value));
    fields
        .choice("antiAffinity", List.of("soft", "hard"))
        .ifPresent(value -> spec.put("podAntiAffinityPreset", value));
    boolean hasTopology = mode().map(EngineSpec.Mode::topologyKind).isPresent();
    fields
        .choice("serviceType", List.of("ClusterIP", "NodePort", "LoadBalancer"))
        .filter(type -> !hasTopology || !type.equals("ClusterIP"))
        .ifPresent(type ->
            spec.withObject(hasTopology ? "/topology/service" : "/externalService")
                .put("type", type));
  }

  private Optional<ObjectNode> database() {
    Optional<String> database = fields.text("database");
    if (database.isEmpty()) {
      if (fields.text("owner").isPresent()) {
        throw ApiProblem.invalid("owner", "An owner needs a database.");
      }
      return Optional.empty();
    }
    EngineSpec.Provisioning support =
        Optional.ofNullable(engine.databases())
            .orElseThrow(() ->
                ApiProblem.invalid(
                    "database",
                    "%s has no declared databases. Omit this field."
                        .formatted(engine.displayName())));
    ObjectNode manifest =
        ProvisionRoutes.manifest(
            Database.class,
            project,
            name,
            KubernetesErrors.forField(
                "database", () -> CreatePlanner.requireDatabaseName(database.get(), known)));
    fields
        .text("owner")
        .or(() -> database.filter(_ -> support.owner()))
        .map(owner ->
            KubernetesErrors.forField(
                "owner", () -> CreatePlanner.requireOwnerName(owner, spec, known)))
        .ifPresent(owner -> manifest.withObjectProperty("spec").put("owner", owner));
    command.option("--database", database).option("--owner", fields.text("owner"));
    return Optional.of(manifest);
  }

  static Optional<String> size(RequestFields fields, String name) {
    return fields
        .text(name)
        .map(text -> KubernetesErrors.forField(fields.path(name), () -> QuantityText.size(text)));
  }

  static Optional<String> cpu(RequestFields fields, String name) {
    return fields
        .text(name)
        .map(text -> KubernetesErrors.forField(fields.path(name), () -> QuantityText.cpu(text)));
  }
}
