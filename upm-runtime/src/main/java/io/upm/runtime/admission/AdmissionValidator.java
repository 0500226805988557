package io.upm.runtime.admission;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.BackupScheduleSpec;
import io.upm.api.BackupSpec;
import io.upm.api.Database;
import io.upm.api.DatabaseUser;
import io.upm.api.DefaultsStatus;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.Names;
import io.upm.api.ObjectLimits;
import io.upm.api.Plugin;
import io.upm.api.Project;
import io.upm.api.SharedPodTemplate;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.runtime.backup.BackupRules;
import io.upm.runtime.backup.ScheduleRules;
import io.upm.runtime.backup.SetBackupRules;
import io.upm.runtime.call.CallRules;
import io.upm.runtime.call.StoreCalls;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.engine.SetRef;
import io.upm.runtime.kube.LegacyOperator;
import io.upm.runtime.plugin.PluginRules;
import io.upm.runtime.project.ProjectRules;
import io.upm.runtime.provision.ProvisionRules;
import io.upm.runtime.unit.MinimumMemory;
import io.upm.runtime.unit.UnitRules;
import io.upm.runtime.unitset.DefaultsTable;
import io.upm.runtime.unitset.JoiningSet;
import io.upm.runtime.unitset.OriginalSet;
import io.upm.runtime.unitset.ProxyPlan;
import io.upm.runtime.unitset.SafetyDefaults;
import io.upm.runtime.unitset.SetDefaulting;
import io.upm.runtime.unitset.SetValidation;
import io.upm.runtime.validation.EndOfLife;
import io.upm.runtime.validation.IgnoredSettings;
import io.upm.runtime.validation.IndependentUnits;
import io.upm.runtime.validation.PodRules;
import io.upm.runtime.validation.SetSubject;
import io.upm.runtime.validation.SetSubject.Surroundings;
import io.upm.spi.Problem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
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
  /** The UnitSet fields whose allowed values depend on the units' existing data. */
  private static final List<String> DATA_DEPENDENT_FIELDS =
      List.of(
          "version",
          "edition",
          "storages",
          "storageSize",
          "storageClassName",
          "parameters",
          "topology");

  private final KubernetesSerialization serialization;
  private final EngineRegistry engines;
  private final BiFunction<String, Map<String, Object>, Optional<List<Problem>>> topologies;
  private final Supplier<Set<String>> catchUp;
  private final SetLookup sets;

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
      UnitSet set = effective(request, request.path("oldObject"));
      return sets.reviewDeletion(
          new SetRef(set.getMetadata().getNamespace(), set.getMetadata().getName()),
          joining(set).isPresent());
    }
    Optional<ObjectLimits.Excess> excess =
        ObjectLimits.firstExcess(request.path("object"))
            .filter(one -> one.field().startsWith("spec"));
    if (excess.isPresent() && needsValidation(request)) {
      return new Verdict(
          List.of(new Problem(excess.get().field(), "...", excess.get().limit())), List.of());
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
    if (!needsValidation(request)) {
      return List.of();
    }
    return switch (request.path("kind").path("kind").asText()) {
      case "UnitSet" -> setWarnings(request);
      case "Scale" -> scaleWarnings(request);
      default -> List.of();
    };
  }

  private List<String> setWarnings(JsonNode request) {
    UnitSet set = effective(request, request.path("object"));
    var warnings = new ArrayList<>(IgnoredSettings.of(set));
    if (set.getSpec().restoreFrom() != null
        && request.at("/oldObject/spec/restoreFrom").isMissingNode()
        && sets.hasVolumes(
            new SetRef(set.getMetadata().getNamespace(), set.getMetadata().getName()))) {
      warnings.add(
          "spec.restoreFrom restores only empty volumes, and this set has PVCs already, whose data stay: to restore, use another name");
    }
    if (!LegacyOperator.manages(set, List.of())
        && validateSet(request, set, request.path("oldObject"))
            instanceof SetValidation.Verdict.Valid fine) {
      warnings.addAll(SetValidation.warnings(fine.plan()));
      EndOfLife.warning(set.getSpec(), fine.plan().engine(), Instant.now())
          .ifPresent(warnings::add);
      joining(set)
          .flatMap(one -> one.warning(findEffective(one.bootstrapSet())))
          .ifPresent(warnings::add);
    }
    if (request.path("oldObject").isObject()
        && !request.at("/object/spec/resources").equals(request.at("/oldObject/spec/resources"))) {
      var ref = new SetRef(set.getMetadata().getNamespace(), set.getMetadata().getName());
      MinimumMemory.check(set.getSpec(), sets.units(ref))
          .map(Problem::toString)
          .ifPresent(warnings::add);
    }
    independentUnits(set, set.getSpec().units()).forEach(warnings::add);
    return warnings;
  }

  /** {@code kubectl scale} sends only the number of units, so the set is read. */
  private List<String> scaleWarnings(JsonNode request) {
    int units = request.path("object").path("spec").path("replicas").asInt();
    return findEffective(
            new SetRef(request.path("namespace").asText(), request.path("name").asText()))
        .stream()
        .flatMap(set -> independentUnits(set, units))
        .toList();
  }

  private Stream<String> independentUnits(UnitSet set, int units) {
    return engines
        .find(set.getSpec().type())
        .flatMap(engine -> IndependentUnits.warning(set, units, engine))
        .stream();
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
      case "UnitSet" -> checkUnitSet(request, object, old);
      case "Scale" -> checkScale(request, object, old);
      case "Unit" -> checkUnit(request, object);
      case "Project" -> checkProject(request, object);
      case "GrpcCall" -> checkCall(request, object, old);
      case "Backup" -> checkBackup(request, object, old);
      case "BackupSchedule" -> checkSchedule(request, object, old);
      case "Database" -> checkProvisioned(request, Database.class, old, ProvisionRules::check);
      case "DatabaseUser" ->
          checkProvisioned(request, DatabaseUser.class, old, ProvisionRules::check);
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

  private List<Problem> checkUnitSet(JsonNode request, JsonNode object, JsonNode old) {
    UnitSet written = serialization.convertValue(object, UnitSet.class);
    if (LegacyOperator.manages(written, List.of())) {
      return List.of();
    }
    List<Problem> masked = MaskedValueRules.check(object, old);
    if (!masked.isEmpty()) {
      return masked;
    }
    List<Problem> typos = UnknownFieldRules.typosInStorage(written, old);
    if (!typos.isEmpty()) {
      return typos;
    }
    DefaultsStatus defaults = defaults(request, written);
    UnitSet set = withDefaults(request, written, defaults);
    return switch (validateSet(request, set, old)) {
      case SetValidation.Verdict.Invalid wrong ->
          SetDefaulting.asWritten(wrong.problems(), defaults);
      case SetValidation.Verdict.Valid fine
          when !SetBackupRules.check(set.getSpec(), fine.plan().engine()).isEmpty() ->
          SetBackupRules.check(set.getSpec(), fine.plan().engine());
      case SetValidation.Verdict.Valid _
          when !checkIndependentUnits(set, set.getSpec().units(), old.at("/spec/units"))
              .isEmpty() ->
          checkIndependentUnits(set, set.getSpec().units(), old.at("/spec/units"));
      case SetValidation.Verdict.Valid fine ->
          old.isObject()
              ? JoiningSet.changeOfCluster(effective(request, old), set, fine.plan().engine())
                  .stream()
                  .toList()
              : Stream.concat(
                      SetValidation.problemsOfNewSet(fine.plan()).stream(),
                      joining(set).flatMap(this::joinProblem).stream())
                  .toList();
    };
  }

  private List<Problem> checkScale(JsonNode request, JsonNode object, JsonNode old) {
    return findEffective(
            new SetRef(request.path("namespace").asText(), request.path("name").asText()))
        .map(set ->
            checkIndependentUnits(
                set, object.at("/spec/replicas").asInt(), old.at("/spec/replicas")))
        .orElse(List.of());
  }

  /**
   * A set that has such units already keeps them, also on retained volumes.
   *
   * @param before the previous number of units; missing for a new set
   */
  private List<Problem> checkIndependentUnits(UnitSet set, int units, JsonNode before) {
    var ref = new SetRef(set.getMetadata().getNamespace(), set.getMetadata().getName());
    return engineOf(set)
        .flatMap(engine -> IndependentUnits.refusal(set, units, engine))
        .filter(_ -> before.isMissingNode() ? !sets.hasVolumes(ref) : before.asInt() < 2)
        .stream()
        .toList();
  }

  private UnitSet effective(JsonNode request, JsonNode object) {
    UnitSet written = serialization.convertValue(object, UnitSet.class);
    return withDefaults(request, written, defaults(request, written));
  }

  /**
   * Only the reconciler finds a new set's original, so such a set is checked without its choices.
   */
  private UnitSet withDefaults(JsonNode request, UnitSet written, DefaultsStatus defaults) {
    UnitSet set = SetDefaulting.apply(written, defaults);
    Optional<Engine> engine = engineOf(written);
    var ref = new SetRef(written.getMetadata().getNamespace(), written.getMetadata().getName());
    Supplier<Optional<OriginalSet>> original =
        () ->
            OriginalSet.namedBy(written)
                .or(() ->
                    Optional.of(OriginalSet.UNKNOWN)
                        .filter(_ ->
                            request.path("oldObject").isObject()
                                || continuesBackup(written)
                                || sets.hasVolumes(ref)));
    return engine
        .map(one ->
            DefaultsTable.withSafetyParameters(
                set,
                one,
                SafetyDefaults.choose(written, defaults, engine, List.of(), List.of(), original)))
        .orElse(set);
  }

  private static boolean continuesBackup(UnitSet set) {
    return set.getSpec().restoreFrom() != null || set.getSpec().standbyOf() != null;
  }

  /** The object of an update has the stored status, and so the recorded defaults. */
  private DefaultsStatus defaults(JsonNode request, UnitSet set) {
    fillNameAndNamespace(set.getMetadata(), request);
    return SetDefaulting.choose(set, engineOf(set), List.of(), Optional.empty(), Optional::empty);
  }

  private Optional<UnitSet> findEffective(SetRef ref) {
    return sets.find(ref).map(set -> SetDefaulting.effective(set, engineOf(set)));
  }

  private Optional<Engine> engineOf(UnitSet set) {
    return engines.findOrActive(
        set.getSpec().type(),
        set.getSpec().pluginVersion(),
        new SetRef(set.getMetadata().getNamespace(), set.getMetadata().getName()));
  }

  private Optional<JoiningSet> joining(UnitSet set) {
    return engines.find(set.getSpec().type()).flatMap(engine -> JoiningSet.of(set, engine));
  }

  private Optional<Problem> joinProblem(JoiningSet set) {
    return findEffective(set.bootstrapSet())
        .flatMap(founder ->
            engines.find(founder.getSpec().type()).flatMap(engine -> set.problem(founder, engine)));
  }

  private SetValidation.Verdict validateSet(JsonNode request, UnitSet set, JsonNode old) {
    Map<String, String> annotations = set.getMetadata().getAnnotations();
    var ref = new SetRef(set.getMetadata().getNamespace(), set.getMetadata().getName());
    JsonNode spec = request.path("object").path("spec");
    boolean changes =
        old.isObject()
            && DATA_DEPENDENT_FIELDS.stream()
                .anyMatch(one -> !spec.path(one).equals(old.path("spec").path(one)));
    var subject =
        new SetSubject(
            set.getMetadata().getName(),
            annotations == null ? Map.of() : annotations,
            set.getSpec(),
            engines.all().stream().map(engine -> engine.descriptor().engine()).sorted().toList(),
            engineOf(set),
            changes ? sets.existingState(ref) : Surroundings.UNKNOWN);
    SetValidation.Verdict verdict = SetValidation.validate(set, subject, new TreeMap<>());
    // An unchanged proxy whose plugin was removed must not block changes of the database.
    if (verdict instanceof SetValidation.Verdict.Valid
        && set.getSpec().proxy() != null
        && Stream.of("proxy", "topology")
            .anyMatch(one -> !spec.path(one).equals(old.path("spec").path(one)))
        && ProxyPlan.plan(
                set, engines, sets.find(new SetRef(ref.namespace(), ProxyPlan.nameFor(set))))
            instanceof SetValidation.Verdict.Invalid wrong) {
      return wrong;
    }
    return verdict;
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
    return old.isObject()
        ? BackupRules.checkChange(
            serialization.convertValue(old, Backup.class).getSpec(), spec, engines)
        : orUnstatedEncryption(
            BackupRules.check(spec, engines), request, "spec", BackupRules.call(spec));
  }

  /** An existing schedule can always be suspended, even if its plugin has changed or is gone. */
  private List<Problem> checkSchedule(JsonNode request, JsonNode object, JsonNode old) {
    BackupScheduleSpec spec = serialization.convertValue(object, BackupSchedule.class).getSpec();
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
      JsonNode request, Class<T> type, JsonNode old, BiFunction<T, Engine, List<Problem>> rules) {
    return referencedSet(request)
        .flatMap(this::engineOf)
        .map(engine ->
            newProblems(
                request.path("object"),
                old,
                type,
                one -> {
                  fillNameAndNamespace(one.getMetadata(), request);
                  return rules.apply(one, engine).stream();
                }))
        .orElse(List.of());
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
  private static void fillNameAndNamespace(ObjectMeta metadata, JsonNode request) {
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
