package io.upm.runtime.admission;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.upm.api.Conditions;
import io.upm.api.DefaultsStatus;
import io.upm.api.Names;
import io.upm.api.SizeLimits;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetStatus;
import io.upm.api.UpgradeStatus;
import io.upm.api.UpgradeStatus.Phase;
import io.upm.runtime.backup.SetBackupRules;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.engine.SetRef;
import io.upm.runtime.kube.LegacyOperator;
import io.upm.runtime.unit.MinimumMemory;
import io.upm.runtime.unitset.AmbiguousValues;
import io.upm.runtime.unitset.DefaultsTable;
import io.upm.runtime.unitset.JoiningSet;
import io.upm.runtime.unitset.OriginalSet;
import io.upm.runtime.unitset.ProxyPlan;
import io.upm.runtime.unitset.SafetyDefaults;
import io.upm.runtime.unitset.SetDefaulting;
import io.upm.runtime.unitset.SetLimits;
import io.upm.runtime.unitset.SetPlan;
import io.upm.runtime.unitset.SetValidation;
import io.upm.runtime.validation.EndOfLife;
import io.upm.runtime.validation.IgnoredSettings;
import io.upm.runtime.validation.IndependentUnits;
import io.upm.runtime.validation.SetSubject;
import io.upm.runtime.validation.SetSubject.Surroundings;
import io.upm.spi.Problem;
import io.upm.spi.engine.EngineVersion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The admission webhook's rules and warnings for UnitSets and their scale subresource. */
final class UnitSetAdmission {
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
  private final SetLookup sets;

  UnitSetAdmission(KubernetesSerialization serialization, EngineRegistry engines, SetLookup sets) {
    this.serialization = serialization;
    this.engines = engines;
    this.sets = sets;
  }

  AdmissionValidator.Verdict reviewDeletion(JsonNode request) {
    UnitSet set = effective(request, request.path("oldObject"));
    return sets.reviewDeletion(
        new SetRef(set.getMetadata().getNamespace(), set.getMetadata().getName()),
        joining(set).isPresent());
  }

  /** Warns of unknown names in a changed annotation that adopts defaults. */
  Optional<String> adoptionWarning(JsonNode request) {
    Function<String, JsonNode> annotation =
        object ->
            request
                .at("/" + object + "/metadata/annotations")
                .path(Names.ANNOTATION_ADOPT_DEFAULTS);
    JsonNode object = request.path("object");
    if (!annotation.apply("object").isTextual()
        || annotation.apply("object").equals(annotation.apply("oldObject"))
        || !object.path("spec").isObject()
        || !UnknownFieldRules.unreadableValues(serialization, "UnitSet", object).isEmpty()) {
      return Optional.empty();
    }
    UnitSet written = serialization.convertValue(object, UnitSet.class);
    DefaultsStatus recorded = defaults(request, written);
    Optional<Engine> engine = engineOf(written);
    DefaultsStatus defaults =
        SafetyDefaults.choose(written, recorded, engine, engines.all(), List.of(), Optional::empty);
    return engine.flatMap(
        _ -> new DefaultsTable(written, engine, List.of(), defaults).unknownNamesNote());
  }

  List<Problem> checkUnitSet(JsonNode request, JsonNode object, JsonNode old) {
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
          SetDefaulting.asWritten(wrong.problems(), defaults).stream()
              .map(problem -> withBackupBeforeUpgrade(problem, written))
              .toList();
      case SetValidation.Verdict.Valid fine ->
          SetDefaulting.asWritten(checkValidSet(request, set, fine.plan()), defaults);
    };
  }

  /** A revert that is refused names the way back that remains. */
  private static Problem withBackupBeforeUpgrade(Problem problem, UnitSet set) {
    return Optional.ofNullable(set.getStatus())
        .map(UnitSetStatus::upgrade)
        .filter(
            upgrade -> problem.field().equals("spec.version") && upgrade.phase() == Phase.PASSED)
        .filter(upgrade -> EngineVersion.isOlder(problem.value(), upgrade.version()))
        .map(UpgradeStatus::backup)
        .map(backup ->
            new Problem(
                problem.field(),
                problem.value(),
                "%s. %s"
                    .formatted(
                        Conditions.withoutPeriod(problem.allowed()),
                        UpgradeStatus.describeBackup(backup, set))))
        .orElse(problem);
  }

  /** Returns the problems of the first group of rules that finds any. */
  private List<Problem> checkValidSet(JsonNode request, UnitSet set, SetPlan plan) {
    JsonNode old = request.path("oldObject");
    Optional<Problem> excess = checkLimits(request, plan);
    if (excess.isPresent()) {
      return List.of(excess.get());
    }
    List<Problem> ambiguous = checkAmbiguousValues(request, set, plan);
    if (!ambiguous.isEmpty()) {
      return ambiguous;
    }
    List<Problem> backup = SetBackupRules.check(set.getSpec(), plan.engine());
    if (!backup.isEmpty()) {
      return backup;
    }
    List<Problem> units = checkIndependentUnits(set, set.getSpec().units(), old.at("/spec/units"));
    if (!units.isEmpty()) {
      return units;
    }
    Optional<Problem> restore = reviewRestore(request, set).flatMap(RestoreFromReview::problem);
    if (restore.isPresent()) {
      return List.of(restore.get());
    }
    return old.isObject()
        ? JoiningSet.changeOfCluster(effective(request, old), set, plan.engine()).stream().toList()
        : Stream.concat(
                SetValidation.problemsOfNewSet(plan).stream(),
                joining(set).flatMap(this::joinProblem).stream())
            .toList();
  }

  private List<Problem> checkAmbiguousValues(JsonNode request, UnitSet set, SetPlan plan) {
    JsonNode old = request.path("oldObject");
    Optional<UnitSet> previous =
        old.isObject() ? Optional.of(effective(request, old)) : Optional.empty();
    var problems = new ArrayList<>(AmbiguousValues.added(set, previous, plan.engine()));
    if (set.getSpec().proxy() != null
        && !request.at("/object/spec/proxy/parameters").equals(old.at("/spec/proxy/parameters"))
        && ProxyPlan.plan(set, engines, findProxy(set))
            instanceof SetValidation.Verdict.Valid proxy) {
      problems.addAll(AmbiguousValues.addedToProxy(set, previous, proxy.plan()));
    }
    return problems;
  }

  private Optional<UnitSet> findProxy(UnitSet set) {
    return sets.find(new SetRef(set.getMetadata().getNamespace(), ProxyPlan.nameFor(set)));
  }

  /**
   * Units inherit a set's labels and annotations, so their growth is checked without a new spec.
   */
  Optional<Problem> checkGrownMetadata(JsonNode request) {
    JsonNode object = request.path("object");
    JsonNode old = request.path("oldObject");
    return request.at("/kind/kind").asText().equals("UnitSet")
            && object.path("spec").isObject()
            && SizeLimits.metadataBytes(object)
                > SizeLimits.metadataBytes(old) + SizeLimits.SMALL_EDIT_BYTES
            && validateSet(request, effective(request, object), old)
                instanceof SetValidation.Verdict.Valid fine
        ? checkLimits(request, fine.plan())
        : Optional.empty();
  }

  /** A stored set that is over a limit may shrink in steps. */
  private Optional<Problem> checkLimits(JsonNode request, SetPlan plan) {
    JsonNode object = request.path("object");
    JsonNode old = request.path("oldObject");
    ToLongFunction<JsonNode> size =
        one -> SizeLimits.bytes(one.path("spec")) + SizeLimits.metadataBytes(one);
    boolean grows =
        size.applyAsLong(object) > size.applyAsLong(old)
            || object.at("/spec/units").asInt() > old.at("/spec/units").asInt();
    ObjectMeta metadata = plan.set().getMetadata();
    return grows
        ? SetLimits.check(
            plan, () -> sets.units(new SetRef(metadata.getNamespace(), metadata.getName())))
        : Optional.empty();
  }

  /** Only a request that sets or changes {@code restoreFrom} reads the Backups. */
  private Optional<RestoreFromReview> reviewRestore(JsonNode request, UnitSet set) {
    var ref = new SetRef(set.getMetadata().getNamespace(), set.getMetadata().getName());
    return Optional.ofNullable(set.getSpec().restoreFrom())
        .filter(_ ->
            !request
                .at("/object/spec/restoreFrom")
                .equals(request.at("/oldObject/spec/restoreFrom")))
        .map(from -> new RestoreFromReview(ref, from, sets.backups(ref.namespace())));
  }

  List<Problem> checkScale(JsonNode request, JsonNode object, JsonNode old) {
    var ref = new SetRef(request.path("namespace").asText(), request.path("name").asText());
    int units = object.at("/spec/replicas").asInt();
    Optional<Problem> excess =
        units > old.at("/spec/replicas").asInt()
            ? SetLimits.checkScale(units, sets.units(ref))
            : Optional.empty();
    return excess
        .map(List::of)
        .or(() ->
            findEffective(ref)
                .map(set -> checkIndependentUnits(set, units, old.at("/spec/replicas"))))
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

  List<String> setWarnings(JsonNode request) {
    UnitSet set = effective(request, request.path("object"));
    var warnings = new ArrayList<>(IgnoredSettings.of(set));
    if (set.getSpec().restoreFrom() != null
        && request.at("/oldObject/spec/restoreFrom").isMissingNode()
        && sets.hasVolumes(
            new SetRef(set.getMetadata().getNamespace(), set.getMetadata().getName()))) {
      warnings.add(
          "spec.restoreFrom restores only empty volumes, and this set has PVCs already, whose data stay: to restore, use another name");
    } else if (!request.path("oldObject").isObject()) {
      reviewRestore(request, set).flatMap(RestoreFromReview::warning).ifPresent(warnings::add);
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
  List<String> scaleWarnings(JsonNode request) {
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
    AdmissionValidator.fillNameAndNamespace(set.getMetadata(), request);
    return SetDefaulting.choose(set, engineOf(set), List.of(), Optional.empty(), Optional::empty);
  }

  private Optional<UnitSet> findEffective(SetRef ref) {
    return sets.find(ref).map(set -> SetDefaulting.effective(set, engineOf(set)));
  }

  Optional<Engine> engineOf(UnitSet set) {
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
}
