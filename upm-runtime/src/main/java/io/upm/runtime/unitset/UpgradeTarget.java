package io.upm.runtime.unitset;

import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UpgradeStatus;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.ImageName;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.spi.action.UpgradeActions;
import io.upm.spi.engine.EngineVersion;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A version or image that some units of a set don't have yet. Has no side effects.
 *
 * @param view the set with the spec that has the target
 * @param units the units that would change, in the order of their ordinals
 */
record UpgradeTarget(ObservedSet view, SetPlan plan, List<Unit> units) {
  /**
   * Finds the units that have something to lose. So a set that has never run has none, and neither
   * has a unit that returns to what it last served with.
   *
   * @param isInRollout whether the unit of this name is to be updated
   */
  static UpgradeTarget of(ObservedSet view, SetPlan plan, Predicate<String> isInRollout) {
    boolean hasRun =
        view.units().stream()
            .anyMatch(unit ->
                UnitState.isReady(unit)
                    || !unit.getSpec().running()
                    || UnitState.dataVersion(unit).isPresent());
    return new UpgradeTarget(
        view,
        plan,
        view.units().stream()
            .filter(unit -> hasRun && isInRollout.test(unit.getMetadata().getName()))
            .filter(unit -> !isTarget(plan, UnitObjects.version(unit), UnitObjects.image(unit)))
            .filter(unit ->
                Rollback.Previous.of(unit)
                    .filter(previous -> isTarget(plan, previous.version(), previous.image()))
                    .isEmpty())
            .toList());
  }

  private static boolean isTarget(SetPlan plan, String version, String image) {
    return plan.version().toString().equals(version)
        && (ImageName.isSame(image, plan.image()) || image.equals(plan.previousImageName()));
  }

  /** Identifies all that decides whether a unit starts: its template and its parameters. */
  static String inputs(SetPlan plan) {
    return CanonicalJson.hash(
        List.of(
            plan.inputsHash(Names.unit(plan.name(), 0)),
            ParameterRestart.serializeParameters(plan)));
  }

  /** A downgrade is accepted only if the data allow it, so it takes nothing away. */
  static boolean isIrreversible(Engine engine, EngineVersion from, EngineVersion to) {
    boolean isDowngrade = from.qualifier().equals(to.qualifier()) && to.compareTo(from) <= 0;
    return !isDowngrade
        && engine.descriptor().serves(from)
        && engine.isIrreversibleUpgrade(from, to);
  }

  /** Whether the engine can check an upgrade against its live data. */
  boolean hasLiveCheck() {
    return plan.engine().actions().stream()
        .anyMatch(one -> one.name().equals(UpgradeActions.CHECK));
  }

  Set<String> unitNames() {
    return units.stream().map(unit -> unit.getMetadata().getName()).collect(Collectors.toSet());
  }

  /** Whether a unit has the target version already, while others don't. */
  boolean hasBegun() {
    return view.units().stream()
        .anyMatch(unit -> isTarget(plan, UnitObjects.version(unit), UnitObjects.image(unit)));
  }

  /** Whether this annotation of the set names the target version. */
  boolean isNamedBy(String annotation) {
    Map<String, String> annotations =
        Objects.requireNonNullElse(view.set().getMetadata().getAnnotations(), Map.of());
    return plan.spec().hasVersion(annotations.getOrDefault(annotation, "").strip());
  }

  /** Returns the command that sets such an annotation. */
  String annotateCommand(String annotation) {
    return "kubectl annotate --overwrite -n %s unitset %s %s=%s"
        .formatted(plan.namespace(), plan.name(), annotation, plan.spec().version());
  }

  /** Returns the status at the start of a check. */
  UpgradeStatus newStatus(@Nullable String request) {
    return new UpgradeStatus(
        plan.spec().version(),
        plan.image(),
        inputs(plan),
        request,
        UpgradeStatus.Phase.CHECKING,
        /* message= */ null,
        /* checkedAt= */ null,
        units.stream()
            .flatMap(unit -> EngineVersion.tryParse(UnitObjects.version(unit)).stream())
            .anyMatch(from -> isIrreversible(plan.engine(), from, plan.version())),
        /* backup= */ null);
  }
}
