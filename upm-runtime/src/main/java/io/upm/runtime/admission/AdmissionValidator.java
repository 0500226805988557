package io.upm.runtime.admission;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.BackupScheduleSpec;
import io.upm.api.BackupSpec;
import io.upm.api.Clone;
import io.upm.api.Database;
import io.upm.api.DatabaseUser;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.Names;
import io.upm.api.ObjectLimits;
import io.upm.api.Plugin;
import io.upm.api.Project;
import io.upm.api.SharedPodTemplate;
import io.upm.api.SizeLimits;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.runtime.backup.BackupRules;
import io.upm.runtime.backup.ScheduleRules;
import io.upm.runtime.call.CallRules;
import io.upm.runtime.call.StoreCalls;
import io.upm.runtime.clone.CloneSpecRules;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.engine.SetRef;
import io.upm.runtime.kube.CacheBudget;
import io.upm.runtime.kube.LegacyOperator;
import io.upm.runtime.plugin.PluginRules;
import io.upm.runtime.project.ProjectRules;
import io.upm.runtime.provision.ProvisionRules;
import io.upm.runtime.unit.UnitRules;
import io.upm.runtime.unitset.AmbiguousValues;
import io.upm.runtime.validation.AccountUsers;
import io.upm.runtime.validation.PodRules;
import io.upm.runtime.validation.SetSubject.Surroundings;
import io.upm.spi.Problem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Validates objects for the admission webhook. References to Secrets and ConfigMaps are left to the
 * reconcilers, because those may be created later. An update that doesn't change the spec is never
 * rejected, so that the metadata of an object that violates a newer rule can still be edited.
 */
public final class AdmissionValidator {

  private final KubernetesSerialization serialization;
  private final EngineRegistry engines;
  private final BiFunction<String, Map<String, Object>, Optional<List<Problem>>> topologies;
  private final Supplier<Set<String>> catchUp;
  private final SetLookup sets;
  private final UnitSetAdmission unitSets;

  /**
   * The result of validating an object.
   *
   * @param problems why it is rejected; empty if it is accepted
   * @param warnings warnings for the user about an accepted object
   */
  public record Verdict(List<Problem> problems, List<String> warnings) {}

  /**
   * Creates a validator with the rules of the installed plugins.
   *
   * @param topologies returns the problems of a topology's spec; empty if the kind is not a
   *     topology
   * @param catchUp waits until this replica has the same plugins as the others, and returns the
   *     names of those that are still missing; it is called before anything is rejected
   */
  public AdmissionValidator(
      KubernetesSerialization serialization,
      EngineRegistry engines,
      BiFunction<String, Map<String, Object>, Optional<List<Problem>>> topologies,
      Supplier<Set<String>> catchUp) {
    this(serialization, engines, topologies, catchUp, set -> Surroundings.UNKNOWN);
  }

  /**
   * Creates a validator that can also look up stored UnitSets. It does so only when a rule needs
   * them.
   */
  public AdmissionValidator(
      KubernetesSerialization serialization,
      EngineRegistry engines,
      BiFunction<String, Map<String, Object>, Optional<List<Problem>>> topologies,
      Supplier<Set<String>> catchUp,
      SetLookup sets) {
    this.sets = sets;
    this.unitSets = new UnitSetAdmission(serialization, engines, sets);
    this.serialization = serialization;
    this.engines = engines;
    this.topologies = topologies;
    this.catchUp = catchUp;
  }

  /**
   * Validates the object of a request. An object is not rejected just because this replica has not
   * yet loaded a plugin that another replica has already reported as active.
   *
   * @param request the {@code request} of an AdmissionReview
   */
  public Verdict validate(JsonNode request) {
    if (request.path("operation").asText().equals("DELETE")
        && request.at("/kind/kind").asText().equals("UnitSet")
        && request.at("/oldObject/spec").isObject()) {
      return unitSets.reviewDeletion(request);
    }
    Optional<Problem> excess = exceededLimit(request);
    if (excess.isPresent()) {
      return new Verdict(List.of(excess.get()), List.of());
    }
    if (problems(request).isEmpty()) {
      return new Verdict(List.of(), warnings(request));
    }
    Set<String> pendingPlugins = catchUp.get();
    List<Problem> problems = problems(request);
    return problems.isEmpty() || !mayProvideEngine(pendingPlugins, engineType(request))
        ? new Verdict(problems, List.of())
        : new Verdict(
            List.of(),
            List.of(
                ("this object will be validated once plugin %s is loaded: check its"
                        + " conditions then")
                    .formatted(String.join(", ", new TreeSet<>(pendingPlugins)))));
  }

  /** These checks come first, because they are quick whatever the object's size. */
  private Optional<Problem> exceededLimit(JsonNode request) {
    JsonNode object = request.path("object");
    JsonNode old = request.path("oldObject");
    if (object.path("metadata").hasNonNull("deletionTimestamp")) {
      return Optional.empty();
    }
    return ObjectLimits.firstExcess(object)
        .filter(one -> one.field().startsWith("spec") && needsValidation(request))
        .or(() -> SizeLimits.firstExcess(object, old))
        .or(() -> CacheBudget.OF_PROCESS.check(request.path("namespace").asText(), object, old))
        .map(excess -> new Problem(excess.field(), "...", excess.limit()))
        .or(() ->
            needsValidation(request) ? Optional.empty() : unitSets.checkGrownMetadata(request));
  }

  /** Returns the engine type that an object refers to; empty if it is unknown. */
  private String engineType(JsonNode request) {
    JsonNode spec = request.path("object").path("spec");
    JsonNode backup = spec.path("backup").path("type");
    JsonNode type = backup.isTextual() ? backup : spec.path("type");
    return type.isTextual()
        ? type.asText()
        : referencedSet(request).map(set -> set.getSpec().type()).orElse("");
  }

  /** Returns the UnitSet that an object refers to. */
  private Optional<UnitSet> referencedSet(JsonNode request) {
    JsonNode object = request.path("object");
    JsonNode name = object.path("spec").path("unitSet");
    JsonNode namespace = object.path("metadata").path("namespace");
    return name.isTextual()
        ? sets.find(
            new SetRef(
                (namespace.isTextual() ? namespace : request.path("namespace")).asText(),
                name.asText()))
        : Optional.empty();
  }

  /**
   * Whether one of these plugins may provide the engine. Any plugin may provide an engine that is
   * not known yet.
   */
  private boolean mayProvideEngine(Set<String> plugins, String engine) {
    return !engine.isEmpty()
        && engines
            .find(engine)
            .map(known -> plugins.contains(known.plugin().id()))
            .orElse(!plugins.isEmpty());
  }

  private List<String> warnings(JsonNode request) {
    String kind = request.at("/kind/kind").asText();
    var warnings = new ArrayList<String>();
    if (kind.equals("UnitSet")) {
      unitSets.adoptionWarning(request).ifPresent(warnings::add);
    }
    if (needsValidation(request)) {
      switch (kind) {
        case "UnitSet" -> warnings.addAll(unitSets.setWarnings(request));
        case "Scale" -> warnings.addAll(unitSets.scaleWarnings(request));
        default -> {}
      }
    }
    return warnings;
  }

  private static boolean needsValidation(JsonNode request) {
    JsonNode object = request.path("object");
    JsonNode old = request.path("oldObject");
    return object.path("spec").isObject()
        && !object.path("metadata").hasNonNull("deletionTimestamp")
        && !(old.isObject() && unchanged(object, old));
  }

  private List<Problem> problems(JsonNode request) {
    JsonNode object = request.path("object");
    JsonNode old = request.path("oldObject");
    if (!needsValidation(request)) {
      return List.of();
    }
    String kind = request.path("kind").path("kind").asText();
    List<Problem> unreadable = UnknownFieldRules.unreadableValues(serialization, kind, object);
    if (!unreadable.isEmpty()) {
      return unreadable;
    }
    return switch (kind) {
      case "UnitSet" -> unitSets.checkUnitSet(request, object, old);
      case "Scale" -> unitSets.checkScale(request, object, old);
      case "Unit" -> checkUnit(request, object);
      case "Project" -> checkProject(request, object);
      case "GrpcCall" -> checkCall(request, object, old);
      case "Backup" -> checkBackup(request, object, old);
      case "BackupSchedule" -> checkSchedule(request, object, old);
      case "Database" -> checkProvisioned(request, Database.class, old, ProvisionRules::check);
      case "DatabaseUser" ->
          checkProvisioned(request, DatabaseUser.class, old, ProvisionRules::check);
      case "Clone" ->
          newProblems(
              object,
              old,
              Clone.class,
              one -> {
                fillNameAndNamespace(one.getMetadata(), request);
                return new CloneSpecRules(one).check(Instant.now()).stream();
              });
      case "SharedPodTemplate" ->
          PodRules.check(serialization.convertValue(object, SharedPodTemplate.class).getSpec());
      case "Plugin" ->
          newProblems(object, old, Plugin.class, one -> PluginRules.check(one).stream());
      default ->
          UnknownFieldRules.checkTopology(
              spec -> topologies.apply(kind, map(spec)).orElse(List.of()),
              object.path("spec"),
              old.path("spec"));
    };
  }

  private static boolean unchanged(JsonNode object, JsonNode old) {
    return object.path("spec").equals(old.path("spec")) && nodeMap(object).equals(nodeMap(old));
  }

  private static JsonNode nodeMap(JsonNode object) {
    return object.path("metadata").path("annotations").path(Names.ANNOTATION_NODE_MAP);
  }

  private List<Problem> checkUnit(JsonNode request, JsonNode object) {
    Unit unit = serialization.convertValue(object, Unit.class);
    if (LegacyOperator.manages(unit)) {
      return List.of();
    }
    fillNameAndNamespace(unit.getMetadata(), request);
    return UnitRules.check(unit, engines);
  }

  /** An existing call can always be cancelled, even if its plugin has changed or is gone. */
  private List<Problem> checkCall(JsonNode request, JsonNode object, JsonNode old) {
    GrpcCallSpec spec = serialization.convertValue(object, GrpcCall.class).getSpec();
    return old.isObject()
        ? CallRules.checkChange(serialization.convertValue(old, GrpcCall.class).getSpec(), spec)
        : orUnstatedEncryption(CallRules.check(spec, engines), request, "spec", spec);
  }

  /** An existing backup can always be discarded, even if its plugin has changed or is gone. */
  private List<Problem> checkBackup(JsonNode request, JsonNode object, JsonNode old) {
    BackupSpec spec = serialization.convertValue(object, Backup.class).getSpec();
    List<Problem> sizes =
        newProblems(
            object,
            old,
            Backup.class,
            one -> AmbiguousValues.inTestRestore("spec.verify", one.getSpec().verify()));
    if (!sizes.isEmpty() && !isCreatedBySchedule(object, old)) {
      return sizes;
    }
    return old.isObject()
        ? BackupRules.checkChange(
            serialization.convertValue(old, Backup.class).getSpec(), spec, engines)
        : orUnstatedEncryption(
            BackupRules.check(spec, engines), request, "spec", BackupRules.call(spec));
  }

  /** An existing schedule keeps taking backups, whatever the sizes of their test restores. */
  private static boolean isCreatedBySchedule(JsonNode backup, JsonNode old) {
    return !old.isObject() && backup.at("/metadata/labels").has(Names.LABEL_BACKUP_SCHEDULE);
  }

  /** An existing schedule can always be suspended, even if its plugin has changed or is gone. */
  private List<Problem> checkSchedule(JsonNode request, JsonNode object, JsonNode old) {
    BackupScheduleSpec spec = serialization.convertValue(object, BackupSchedule.class).getSpec();
    List<Problem> sizes =
        newProblems(
            object,
            old,
            BackupSchedule.class,
            one ->
                AmbiguousValues.inTestRestore(
                    "spec.backup.verify", one.getSpec().backup().verify()));
    if (!sizes.isEmpty()) {
      return sizes;
    }
    return object.path("spec").path("backup").equals(old.path("spec").path("backup"))
        ? ScheduleRules.checkTimes(spec, Instant.now())
        : orUnstatedEncryption(
            ScheduleRules.check(spec, engines, Instant.now()),
            request,
            "spec.backup",
            BackupRules.call(spec.backup()));
  }

  /** Returns the problems, or without any, that the call must say whether to encrypt. */
  private List<Problem> orUnstatedEncryption(
      List<Problem> problems, JsonNode request, String field, GrpcCallSpec call) {
    return problems.isEmpty()
        ? StoreCalls.checkEncryptionIsStated(
                field,
                call,
                engines,
                name -> sets.secretKeys(request.path("namespace").asText(), name))
            .stream()
            .toList()
        : problems;
  }

  /** If the object's UnitSet doesn't exist yet, validation is left to the reconciler. */
  private <T extends HasMetadata> List<Problem> checkProvisioned(
      JsonNode request, Class<T> type, JsonNode old, DeclarationRules<T> rules) {
    Optional<UnitSet> set = referencedSet(request);
    return set.flatMap(unitSets::engineOf)
        .map(engine ->
            newProblems(
                request.path("object"),
                old,
                type,
                one -> {
                  fillNameAndNamespace(one.getMetadata(), request);
                  return rules
                      .check(
                          one,
                          engine,
                          AccountUsers.all(engine.descriptor(), set.orElseThrow().getSpec()))
                      .stream();
                }))
        .orElse(List.of());
  }

  private interface DeclarationRules<T> {
    List<Problem> check(T declared, Engine engine, List<String> systemUsers);
  }

  /**
   * Returns only the problems that the update introduces, so that an existing problem doesn't block
   * changes to other fields.
   */
  private <T> List<Problem> newProblems(
      JsonNode object, JsonNode old, Class<T> type, Function<T, Stream<Problem>> rules) {
    Set<Problem> known =
        old.isObject()
            ? rules.apply(serialization.convertValue(old, type)).collect(Collectors.toSet())
            : Set.of();
    return rules
        .apply(serialization.convertValue(object, type))
        .filter(problem -> !known.contains(problem))
        .toList();
  }

  private List<Problem> checkProject(JsonNode request, JsonNode object) {
    Project project = serialization.convertValue(object, Project.class);
    fillNameAndNamespace(project.getMetadata(), request);
    return ProjectRules.check(project.getMetadata().getName(), project.getSpec());
  }

  /** A name that the API server derives from {@code generateName} is not in the object yet. */
  static void fillNameAndNamespace(ObjectMeta metadata, JsonNode request) {
    if (metadata.getName() == null) {
      String name = request.path("name").asText();
      String generate = metadata.getGenerateName();
      metadata.setName(name.isEmpty() ? (generate == null ? "" : generate) + "xxxxx" : name);
    }
    if (metadata.getNamespace() == null) {
      metadata.setNamespace(request.path("namespace").asText());
    }
  }

  private Map<String, Object> map(JsonNode spec) {
    @SuppressWarnings("unchecked")
    Map<String, Object> map = serialization.convertValue(spec, Map.class);
    return map;
  }
}
