package io.upm.runtime.admission;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.upm.api.BackupScheduleSpec;
import io.upm.api.BackupSpec;
import io.upm.api.Database;
import io.upm.api.DatabaseUser;
import io.upm.api.GrpcCallSpec;
import io.upm.api.Names;
import io.upm.api.Plugin;
import io.upm.api.Project;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.runtime.backup.BackupRules;
import io.upm.runtime.backup.ScheduleRules;
import io.upm.runtime.call.CallRules;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.engine.SetRef;
import io.upm.runtime.kube.FormerOperator;
import io.upm.runtime.plugin.PluginRules;
import io.upm.runtime.project.ProjectRules;
import io.upm.runtime.provision.ProvisionRules;
import io.upm.runtime.unit.UnitRules;
import io.upm.runtime.unitset.JoiningSet;
import io.upm.runtime.unitset.ProxyPlan;
import io.upm.runtime.unitset.SetValidation;
import io.upm.runtime.validation.IndependentUnits;
import io.upm.runtime.validation.SetNotes;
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
 * Judges what is about to be stored. Secrets and ConfigMaps may still come, so they are left to the
 * reconcilers. An object whose spec doesn't change is never refused: metadata of an object that a
 * newer rule forbids must still be editable.
 */
public final class Review {
  /** Fields of a UnitSet's spec that can't become anything once its units have data. */
  private static final List<String> BOUND =
      List.of("version", "storages", "parameters", "topology");

  private final KubernetesSerialization serialization;
  private final EngineRegistry engines;
  private final BiFunction<String, Map<String, Object>, Optional<List<Problem>>> topologies;
  private final Supplier<Set<String>> catchUp;
  private final SetLookup sets;

  /**
   * What is said of an object.
   *
   * @param problems why it is refused; empty when it isn't
   * @param warnings what its user is told though it isn't
   */
  public record Verdict(List<Problem> problems, List<String> warnings) {}

  /**
   * A review with the rules of the installed plugins.
   *
   * @param topologies problems of the spec of a topology kind; empty when it is none
   * @param catchUp returns when the plugins here are those of the other replicas, or else the names
   *     of those that aren't yet; asked before anything is refused
   */
  public Review(
      KubernetesSerialization serialization,
      EngineRegistry engines,
      BiFunction<String, Map<String, Object>, Optional<List<Problem>>> topologies,
      Supplier<Set<String>> catchUp) {
    this(serialization, engines, topologies, catchUp, set -> Surroundings.UNKNOWN);
  }

  /** The same, with what is stored of UnitSets; asked for only when something depends on it. */
  public Review(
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
   * Judges the object of a request. What a plugin allows that another replica has just said to
   * serve is not refused because this one follows later.
   *
   * @param request {@code request} of an AdmissionReview
   */
  public Verdict judge(JsonNode request) {
    if (problems(request).isEmpty()) {
      return new Verdict(List.of(), notes(request));
    }
    Set<String> late = catchUp.get();
    List<Problem> problems = problems(request);
    return problems.isEmpty() || !isOf(late, type(request))
        ? new Verdict(problems, List.of())
        : new Verdict(
            List.of(),
            List.of(
                "this object is judged when plugin %s is loaded: look at its conditions"
                    .formatted(String.join(", ", new TreeSet<>(late)))));
  }

  /** The engine that an object is about; empty when that isn't known. */
  private String type(JsonNode request) {
    JsonNode spec = request.path("object").path("spec");
    JsonNode backup = spec.path("backup").path("type");
    JsonNode type = backup.isTextual() ? backup : spec.path("type");
    return type.isTextual()
        ? type.asText()
        : setOf(request).map(set -> set.getSpec().type()).orElse("");
  }

  /** The UnitSet that an object names. */
  private Optional<UnitSet> setOf(JsonNode request) {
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

  /** Whether one of these plugins may be what serves an engine; one that nothing serves may. */
  private boolean isOf(Set<String> plugins, String engine) {
    return !engine.isEmpty()
        && engines
            .find(engine)
            .map(known -> plugins.contains(known.plugin().id()))
            .orElse(!plugins.isEmpty());
  }

  private List<String> notes(JsonNode request) {
    if (!isJudged(request)) {
      return List.of();
    }
    return switch (request.path("kind").path("kind").asText()) {
      case "UnitSet" -> setNotes(request);
      case "Scale" -> scaleNotes(request);
      default -> List.of();
    };
  }

  private List<String> setNotes(JsonNode request) {
    UnitSet set = serialization.convertValue(request.path("object"), UnitSet.class);
    named(set.getMetadata(), request);
    var notes = new ArrayList<>(SetNotes.of(set));
    if (!FormerOperator.runs(set, List.of())
        && judgeSet(request, set, request.path("oldObject"))
            instanceof SetValidation.Verdict.Fine fine) {
      notes.addAll(SetValidation.warnings(fine.plan()));
      joining(set).flatMap(one -> one.warning(sets.find(one.founder()))).ifPresent(notes::add);
    }
    independentUnits(set, set.getSpec().units()).forEach(notes::add);
    return notes;
  }

  /** {@code kubectl scale} sends only the number of units, so the set is read. */
  private List<String> scaleNotes(JsonNode request) {
    int units = request.path("object").path("spec").path("replicas").asInt();
    return sets
        .find(new SetRef(request.path("namespace").asText(), request.path("name").asText()))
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

  private static boolean isJudged(JsonNode request) {
    JsonNode object = request.path("object");
    JsonNode old = request.path("oldObject");
    return object.path("spec").isObject()
        && !object.path("metadata").hasNonNull("deletionTimestamp")
        && !(old.isObject() && unchanged(object, old));
  }

  private List<Problem> problems(JsonNode request) {
    JsonNode object = request.path("object");
    JsonNode old = request.path("oldObject");
    if (!isJudged(request)) {
      return List.of();
    }
    String kind = request.path("kind").path("kind").asText();
    return switch (kind) {
      case "UnitSet" -> unitSet(request, object, old);
      case "Unit" -> unit(request, object);
      case "Project" -> project(request, object);
      case "GrpcCall" -> call(object, old);
      case "Backup" -> backup(object, old);
      case "BackupSchedule" -> schedule(object, old);
      case "Database" -> declared(request, Database.class, old, ProvisionRules::check);
      case "DatabaseUser" -> declared(request, DatabaseUser.class, old, ProvisionRules::check);
      case "Plugin" -> fresh(object, old, Plugin.class, one -> PluginRules.check(one).stream());
      default -> topologies.apply(kind, map(object.path("spec"))).orElse(List.of());
    };
  }

  private static boolean unchanged(JsonNode object, JsonNode old) {
    return object.path("spec").equals(old.path("spec")) && nodes(object).equals(nodes(old));
  }

  private static JsonNode nodes(JsonNode object) {
    return object.path("metadata").path("annotations").path(Names.ANNOTATION_NODE_MAP);
  }

  private List<Problem> unitSet(JsonNode request, JsonNode object, JsonNode old) {
    UnitSet set = serialization.convertValue(object, UnitSet.class);
    if (FormerOperator.runs(set, List.of())) {
      return List.of();
    }
    return switch (judgeSet(request, set, old)) {
      case SetValidation.Verdict.Wrong wrong -> wrong.problems();
      case SetValidation.Verdict.Fine fine ->
          old.isObject()
              ? JoiningSet.changeOfCluster(
                      serialization.convertValue(old, UnitSet.class), set, fine.plan().engine())
                  .stream()
                  .toList()
              : Stream.concat(
                      SetValidation.problemsOfNewSet(fine.plan()).stream(),
                      joining(set).flatMap(this::joinProblem).stream())
                  .toList();
    };
  }

  private Optional<JoiningSet> joining(UnitSet set) {
    return engines.find(set.getSpec().type()).flatMap(engine -> JoiningSet.of(set, engine));
  }

  private Optional<Problem> joinProblem(JoiningSet set) {
    return sets.find(set.founder())
        .flatMap(founder ->
            engines.find(founder.getSpec().type()).flatMap(engine -> set.problem(founder, engine)));
  }

  private SetValidation.Verdict judgeSet(JsonNode request, UnitSet set, JsonNode old) {
    named(set.getMetadata(), request);
    Map<String, String> annotations = set.getMetadata().getAnnotations();
    var ref = new SetRef(set.getMetadata().getNamespace(), set.getMetadata().getName());
    JsonNode spec = request.path("object").path("spec");
    boolean changes =
        old.isObject()
            && BOUND.stream().anyMatch(one -> !spec.path(one).equals(old.path("spec").path(one)));
    var subject =
        new SetSubject(
            set.getMetadata().getName(),
            annotations == null ? Map.of() : annotations,
            set.getSpec(),
            engines.all().stream().map(engine -> engine.descriptor().engine()).sorted().toList(),
            engines.findOrServing(set.getSpec().type(), set.getSpec().pluginVersion(), ref),
            changes ? sets.holdings(ref) : Surroundings.UNKNOWN);
    SetValidation.Verdict verdict = SetValidation.judge(set, subject, new TreeMap<>());
    // An unchanged proxy whose plugin was removed must not block changes of the database.
    if (verdict instanceof SetValidation.Verdict.Fine
        && set.getSpec().proxy() != null
        && Stream.of("proxy", "topology")
            .anyMatch(one -> !spec.path(one).equals(old.path("spec").path(one)))
        && ProxyPlan.judge(
                set, engines, sets.find(new SetRef(ref.namespace(), ProxyPlan.nameFor(set))))
            instanceof SetValidation.Verdict.Wrong wrong) {
      return wrong;
    }
    return verdict;
  }

  private List<Problem> unit(JsonNode request, JsonNode object) {
    Unit unit = serialization.convertValue(object, Unit.class);
    if (FormerOperator.runs(unit)) {
      return List.of();
    }
    named(unit.getMetadata(), request);
    return UnitRules.check(unit, engines);
  }

  /** What is there already can be cancelled whatever became of its plugin. */
  private List<Problem> call(JsonNode object, JsonNode old) {
    GrpcCallSpec spec = serialization.convertValue(object.path("spec"), GrpcCallSpec.class);
    return old.isObject()
        ? CallRules.checkChange(
            serialization.convertValue(old.path("spec"), GrpcCallSpec.class), spec)
        : CallRules.check(spec, engines);
  }

  /** As with a call: what is there already can be discarded whatever became of its plugin. */
  private List<Problem> backup(JsonNode object, JsonNode old) {
    BackupSpec spec = serialization.convertValue(object.path("spec"), BackupSpec.class);
    return old.isObject()
        ? BackupRules.checkChange(
            serialization.convertValue(old.path("spec"), BackupSpec.class), spec, engines)
        : BackupRules.check(spec, engines);
  }

  /** One that is there already can be suspended whatever became of its plugin. */
  private List<Problem> schedule(JsonNode object, JsonNode old) {
    BackupScheduleSpec spec =
        serialization.convertValue(object.path("spec"), BackupScheduleSpec.class);
    return object.path("spec").path("backup").equals(old.path("spec").path("backup"))
        ? ScheduleRules.checkTimes(spec, Instant.now())
        : ScheduleRules.check(spec, engines, Instant.now());
  }

  /** One of a UnitSet that isn't there yet is left to the reconciler. */
  private <T extends HasMetadata> List<Problem> declared(
      JsonNode request, Class<T> type, JsonNode old, BiFunction<T, Engine, List<Problem>> rules) {
    return setOf(request)
        .flatMap(set ->
            engines.findOrServing(
                set.getSpec().type(),
                set.getSpec().pluginVersion(),
                new SetRef(set.getMetadata().getNamespace(), set.getMetadata().getName())))
        .map(engine ->
            fresh(
                request.path("object"),
                old,
                type,
                one -> {
                  named(one.getMetadata(), request);
                  return rules.apply(one, engine).stream();
                }))
        .orElse(List.of());
  }

  /** What was wrong before keeps no other field from being changed. */
  private <T> List<Problem> fresh(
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

  private List<Problem> project(JsonNode request, JsonNode object) {
    Project project = serialization.convertValue(object, Project.class);
    named(project.getMetadata(), request);
    return ProjectRules.check(project.getMetadata().getName(), project.getSpec());
  }

  /** A name that the API server makes from {@code generateName} is not in the object yet. */
  private static void named(ObjectMeta metadata, JsonNode request) {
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
