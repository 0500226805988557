package io.upm.runtime.unitset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.FailedTemplateSpec;
import io.upm.api.Names;
import io.upm.api.PodTemplate;
import io.upm.api.Reasons;
import io.upm.api.SizeLimits;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UnitSpec;
import io.upm.api.UnitStatus;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.runtime.kube.JsonAnnotations;
import io.upm.runtime.unit.pod.PodObjects;
import io.upm.spi.engine.EngineVersion;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives a unit that can't start its previous template back. Has no side effects.
 *
 * <p>All state is in the Unit, so it changes together with the template. A serving Unit that gets a
 * new template records its {@link Previous} one until it is ready again. If its start fails and its
 * data are unchanged, it goes back, and records a {@link FailedTemplateSpec}. So do the units that
 * wait with the new template. The failure stops the rollout until the spec changes.
 */
final class Rollback {
  /** All annotations of an object are limited to 256 KiB. */
  private static final int MAX_RECORD_BYTES = 100_000;

  /** The annotations that describe a Unit's template. */
  private static final Set<String> TEMPLATE_ANNOTATIONS =
      Set.of(Names.ANNOTATION_ENGINE_VERSION, Names.ANNOTATION_INPUTS, Names.ANNOTATION_PARAMETERS);

  /**
   * What a Unit last served with.
   *
   * @param omitted the parameters that are too long for the record, and so are not rolled back
   */
  record Previous(
      PodTemplate template,
      Map<String, JsonNode> parameters,
      Map<String, String> annotations,
      String image,
      @Nullable String dataVersion,
      List<String> omitted) {
    /** The annotation omits empty maps and lists. */
    Previous {
      omitted = Objects.requireNonNullElse(omitted, List.of());
      parameters = Objects.requireNonNullElse(parameters, Map.of());
      annotations = Objects.requireNonNullElse(annotations, Map.of());
    }

    static Optional<Previous> of(Unit unit) {
      return JsonAnnotations.read(unit, Names.ANNOTATION_PREVIOUS_TEMPLATE, Previous.class)
          .filter(one -> one.template != null && one.image != null);
    }

    String version() {
      return annotations.getOrDefault(Names.ANNOTATION_ENGINE_VERSION, "");
    }
  }

  private final ObservedSet view;
  private final SetPlan plan;
  private final Set<Integer> updateNow;
  private final Optional<Unit> failed;

  /**
   * @param updateNow the units that get a newer template anyway
   */
  Rollback(ObservedSet view, SetPlan plan, Set<Integer> updateNow) {
    this.view = view;
    this.plan = plan;
    this.updateNow = updateNow;
    this.failed =
        view.units().stream()
            .filter(unit -> !getsNewerTemplate(unit))
            .filter(unit -> Previous.of(unit).isPresent() && startFailure(unit).isPresent())
            .findFirst();
  }

  /** Returns what stops the rollout, if a unit could not start with the current spec. */
  Optional<RolloutHold> hold() {
    Set<String> all = view.units().stream().map(Rollback::nameOf).collect(Collectors.toSet());
    Optional<Unit> current = failed.filter(this::hasCurrentTemplate);
    if (current.isPresent() && !canGoBack(current.get())) {
      return Optional.of(
          RolloutHold.failed(Set.of(), Reasons.START_FAILED, describeStuck(current.get())));
    }
    return current
        .map(unit -> newFailure(unit, unit))
        .or(() -> view.units().stream().flatMap(unit -> standingFailure(unit).stream()).findFirst())
        .map(failure ->
            RolloutHold.failed(all, Reasons.ROLLED_BACK, describe(failure, plan.name())));
  }

  /** Returns the failure of the spec's version, for a set whose spec has become invalid since. */
  static Optional<String> describeFailureOfVersion(ObservedSet view) {
    return view.units().stream()
        .flatMap(unit -> failureOf(unit).stream())
        .filter(failure -> view.set().getSpec().hasVersion(failure.version()))
        .findFirst()
        .map(failure -> describe(failure, view.set().getMetadata().getName()));
  }

  /** Changes the desired Units: rolls back those that have to, and keeps the records of all. */
  void applyTo(List<Unit> desired) {
    for (Unit unit : desired) {
      view.unit(UnitLabels.ordinal(unit)).ifPresent(live -> apply(live, unit));
    }
  }

  /** Adds the engine's last errors to the failures that this decision records. */
  static void addLogExcerpts(
      ObservedSet view, List<Unit> desired, Function<Unit, Optional<String>> excerptOf) {
    for (Unit live : view.units()) {
      if (failureOf(live).isPresent()
          || startFailure(live).filter(one -> Reasons.CRASHED.equals(one.getReason())).isEmpty()) {
        continue;
      }
      for (Unit unit : desired) {
        failureOf(unit)
            .filter(failure -> failure.unit().equals(nameOf(live)))
            .flatMap(failure ->
                excerptOf
                    .apply(live)
                    .map(log ->
                        new FailedTemplateSpec(
                            failure.inputs(),
                            failure.version(),
                            failure.unit(),
                            "%s. Engine log: %s".formatted(failure.cause(), log),
                            failure.dataVersion(),
                            failure.restart())))
            .ifPresent(failure -> recordFailure(unit, failure));
      }
    }
  }

  private void apply(Unit live, Unit desired) {
    Optional<Previous> previous = Previous.of(live);
    if (previous.isPresent() && goesBack(live)) {
      restore(desired, previous.get(), live);
      recordFailure(desired, newFailure(failed.orElseThrow(), live));
      return;
    }
    Optional<FailedTemplateSpec> standing = standingFailure(live);
    if (standing.isPresent()) {
      // The parameters may be what has failed.
      setTemplate(desired, live.getSpec().template(), live.getSpec().parameters());
      recordFailure(desired, standing.get());
      return;
    }
    boolean hasStarted = UnitState.isUpdated(live) && UnitState.isReady(live);
    boolean changes = !hasTemplate(desired, live.getSpec().template());
    previous
        .filter(_ -> !hasStarted)
        .or(() -> Optional.of(live).filter(_ -> changes && canServe(live)).map(Rollback::snapshot))
        .filter(one -> !hasTemplate(desired, one.template()))
        .filter(Rollback::fits)
        .map(JsonAnnotations::write)
        .ifPresent(json ->
            desired.getMetadata().getAnnotations().put(Names.ANNOTATION_PREVIOUS_TEMPLATE, json));
  }

  private static boolean hasTemplate(Unit unit, PodTemplate template) {
    return PodObjects.templateHash(unit).equals(CanonicalJson.hash(template));
  }

  private static boolean canServe(Unit unit) {
    return UnitState.isReady(unit) || !unit.getSpec().running();
  }

  private boolean goesBack(Unit unit) {
    return failed.filter(this::canGoBack).isPresent()
        && !getsNewerTemplate(unit)
        && UnitState.isObserved(unit)
        && !(UnitState.isUpdated(unit) && UnitState.isReady(unit))
        && canGoBack(unit);
  }

  private boolean getsNewerTemplate(Unit unit) {
    return updateNow.contains(UnitLabels.ordinal(unit)) && !hasCurrentTemplate(unit);
  }

  private boolean hasCurrentTemplate(Unit unit) {
    return plan.inputsHash(nameOf(unit)).equals(UnitObjects.inputsHash(unit));
  }

  private boolean canGoBack(Unit unit) {
    Previous previous = Previous.of(unit).orElseThrow();
    Optional<EngineVersion> from = EngineVersion.tryParse(previous.version());
    Optional<EngineVersion> to = EngineVersion.tryParse(UnitObjects.version(unit));
    if (from.isEmpty() || to.isEmpty() || from.equals(to)) {
      return from.isPresent();
    }
    boolean irreversible = UpgradeTarget.isIrreversible(plan.engine(), from.get(), to.get());
    // The previous version could not follow a primary that has the new one.
    if (irreversible && followsUpgradedPrimary(unit)) {
      return false;
    }
    return UnitState.dataVersion(unit).isPresent()
        ? !isConverted(unit, previous.version(), previous.dataVersion())
        : !irreversible || Objects.requireNonNullElse(unit.getStatus().engineStarts(), 0) == 0;
  }

  private boolean followsUpgradedPrimary(Unit unit) {
    return view.units().stream()
        .filter(other -> nameOf(other).equals(view.primary()) && !other.equals(unit))
        .filter(primary -> UnitState.isUpdated(primary) && UnitState.isReady(primary))
        .anyMatch(primary -> UnitObjects.version(primary).equals(UnitObjects.version(unit)));
  }

  /** Whether the data are newer than they were, and too new for the version that they had then. */
  private static boolean isConverted(Unit unit, String version, @Nullable String dataVersion) {
    return UnitState.dataVersion(unit)
        .filter(now ->
            Stream.concat(Stream.of(version), Stream.ofNullable(dataVersion))
                .flatMap(text -> EngineVersion.tryParse(text).stream())
                .allMatch(before -> before.compareTo(now) < 0))
        .isPresent();
  }

  /** One more attempt may have converted the data meanwhile. The unit can then only go forward. */
  private Optional<FailedTemplateSpec> standingFailure(Unit unit) {
    return failureOf(unit)
        .filter(failure -> UpgradeTarget.inputs(plan).equals(failure.inputs()))
        .filter(failure -> !isConverted(unit, UnitObjects.version(unit), failure.dataVersion()));
  }

  private FailedTemplateSpec newFailure(Unit cause, Unit rolledBack) {
    return new FailedTemplateSpec(
        hasCurrentTemplate(cause) ? UpgradeTarget.inputs(plan) : UnitObjects.inputsHash(cause),
        UnitObjects.version(cause),
        nameOf(cause),
        startFailure(cause).orElseThrow().getMessage(),
        rolledBack.getStatus().dataVersion(),
        plan.restartRequestedAt());
  }

  private String describeStuck(Unit unit) {
    return ("%s can't start: %s. It is not rolled back, because its data or its primary have version"
            + " %s already. Fix the cause, which this shows: upm logs %1$s")
        .formatted(
            nameOf(unit),
            Conditions.withoutPeriod(startFailure(unit).orElseThrow().getMessage()),
            UnitObjects.version(unit));
  }

  private static Optional<Condition> startFailure(Unit unit) {
    return Optional.of(unit)
        .filter(UnitState::isObserved)
        .flatMap(one -> Conditions.find(one.getStatus().conditions(), ConditionTypes.START_FAILED))
        .filter(condition -> Conditions.TRUE.equals(condition.getStatus()));
  }

  /** Omits the longest parameters until the record fits. */
  private static Previous snapshot(Unit unit) {
    Map<String, JsonNode> parameters = runningParameters(unit);
    List<String> longestFirst =
        parameters.keySet().stream()
            .sorted(Comparator.comparingInt(name -> -String.valueOf(parameters.get(name)).length()))
            .toList();
    Previous previous = snapshot(unit, List.of());
    for (int count = 1; !fits(previous) && count < 2 * longestFirst.size(); count *= 2) {
      previous = snapshot(unit, longestFirst.subList(0, Math.min(count, longestFirst.size())));
    }
    return previous;
  }

  private static Previous snapshot(Unit unit, List<String> omitted) {
    var annotations = new TreeMap<>(unit.getMetadata().getAnnotations());
    annotations.keySet().retainAll(TEMPLATE_ANNOTATIONS);
    Map<String, JsonNode> parameters = runningParameters(unit);
    if (!omitted.isEmpty()) {
      Map<String, String> startedWith = ParameterRestart.recordedParameters(unit);
      omitted.forEach(startedWith::remove);
      omitted.forEach(parameters::remove);
      annotations.put(Names.ANNOTATION_PARAMETERS, CanonicalJson.tree(startedWith).toString());
    }
    return new Previous(
        unit.getSpec().template(),
        parameters,
        annotations,
        UnitObjects.image(unit),
        UnitState.dataVersion(unit).map(EngineVersion::toString).orElse(null),
        omitted);
  }

  private static boolean fits(Previous previous) {
    return SizeLimits.bytes(CanonicalJson.tree(previous)) <= MAX_RECORD_BYTES;
  }

  /** The spec already has the parameters that wait for this restart. */
  private static Map<String, JsonNode> runningParameters(Unit unit) {
    var parameters = new TreeMap<>(unit.getSpec().parameters());
    Map<String, String> startedWith = ParameterRestart.recordedParameters(unit);
    Optional.ofNullable(unit.getStatus())
        .map(UnitStatus::configSyncStatus)
        .map(UnitStatus.ConfigSyncStatus::pendingRestart)
        .orElse(List.of())
        .forEach(
            name -> parameters.compute(name, (_, _) -> TextNode.valueOf(startedWith.get(name))));
    return parameters;
  }

  private static void restore(Unit desired, Previous previous, Unit live) {
    var parameters = new TreeMap<>(live.getSpec().parameters());
    parameters.keySet().retainAll(Set.copyOf(previous.omitted()));
    parameters.putAll(previous.parameters());
    setTemplate(desired, previous.template(), parameters);
    Map<String, String> annotations = desired.getMetadata().getAnnotations();
    annotations.keySet().removeAll(TEMPLATE_ANNOTATIONS);
    annotations.putAll(previous.annotations());
    if (!previous.omitted().isEmpty()) {
      Map<String, String> startedWith = ParameterRestart.recordedParameters(live);
      startedWith.keySet().retainAll(Set.copyOf(previous.omitted()));
      startedWith.putAll(ParameterRestart.recordedParameters(desired));
      annotations.put(Names.ANNOTATION_PARAMETERS, CanonicalJson.tree(startedWith).toString());
    }
  }

  /** The failed Pod is replaced whatever the update strategy is, because it serves nothing. */
  private static void setTemplate(
      Unit desired, PodTemplate template, Map<String, JsonNode> parameters) {
    UnitSpec spec = desired.getSpec();
    desired.setSpec(
        new UnitSpec(
            spec.unbindNode(),
            spec.startup(),
            spec.sharedConfigName(),
            spec.configTemplateName(),
            spec.configValueName(),
            spec.mode(),
            parameters,
            template,
            spec.volumeClaimTemplates(),
            UnitSpec.PodUpdate.AUTOMATIC,
            spec.volumeClaimRetention(),
            spec.maintenance(),
            spec.failedPodRecoveryPolicy(),
            spec.restoreFrom(),
            spec.hibernate(),
            spec.standbyOf(),
            spec.storagePolicy(),
            spec.revisedDefaults(),
            spec.failedTemplate(),
            spec.checkedUnit()));
  }

  private static Optional<FailedTemplateSpec> failureOf(Unit unit) {
    return Optional.ofNullable(unit.getSpec().failedTemplate());
  }

  private static void recordFailure(Unit desired, FailedTemplateSpec failure) {
    desired.setSpec(desired.getSpec().withFailedTemplate(failure));
  }

  private static String describe(FailedTemplateSpec failure, String set) {
    return ("%s could not start, and was rolled back with its data unchanged: %s. Revert or fix"
            + " the spec. To try it again as it is, run: upm restart %s")
        .formatted(failure.unit(), Conditions.withoutPeriod(failure.cause()), set);
  }

  private static String nameOf(Unit unit) {
    return unit.getMetadata().getName();
  }
}
