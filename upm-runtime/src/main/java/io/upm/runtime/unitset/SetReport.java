package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.DefaultsStatus;
import io.upm.api.EngineContainer;
import io.upm.api.Names;
import io.upm.api.StorageSpec;
import io.upm.api.SyncState;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UnitSetSpec;
import io.upm.api.UnitSetStatus;
import io.upm.api.UnitStatus;
import io.upm.operations.unit.EngineReport;
import io.upm.runtime.validation.ResourceRules;
import io.upm.runtime.validation.Sizes;
import io.upm.spi.engine.EngineVersion;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Derives the status of a UnitSet. Has no side effects. */
final class SetReport {
  private final ObservedSet view;
  private final SetDecision decision;
  private final UnitSetSpec spec;

  private SetReport(ObservedSet view, SetDecision decision) {
    this.view = view;
    this.decision = decision;
    this.spec = view.set().getSpec();
  }

  /**
   * Returns the UnitSet's status.
   *
   * @param failures a message for each write that was refused
   */
  static UnitSetStatus status(ObservedSet view, SetDecision decision, List<String> failures) {
    return new SetReport(view, decision).status(failures);
  }

  /** Returns the status with one more condition, or with another of the same type. */
  static UnitSetStatus withCondition(
      ObservedSet view, UnitSetStatus status, DesiredCondition condition) {
    UnitSetStatus last = view.set().getStatus();
    return status.withCondition(
        Conditions.merge(
                last == null ? null : last.conditions(),
                List.of(condition),
                view.set().getMetadata().getGeneration(),
                view.now())
            .getFirst());
  }

  private UnitSetStatus status(List<String> failures) {
    ObjectMeta metadata = view.set().getMetadata();
    UnitSetStatus last = view.set().getStatus();
    String name = metadata.getName();
    List<Condition> conditions =
        Conditions.merge(
            last == null ? null : last.conditions(),
            new SetConditions(view, decision).desired(failures),
            metadata.getGeneration(),
            view.now());
    String primary = Hibernation.primary(view);
    return new UnitSetStatus(
        metadata.getGeneration(),
        view.units().size(),
        (int) view.units().stream().filter(UnitState::isReady).count(),
        inUpdate(),
        sync(this::hasClaims),
        sync(unit -> spec.hasVersion(UnitObjects.version(unit))),
        sync(this::hasResources),
        Names.LABEL_SET + "=" + name,
        hasService(Names.service(name))
            ? new UnitSetStatus.ExternalService(Names.service(name))
            : null,
        unitServices(),
        view.engines().engine().map(engine -> engine.plugin().id()).orElse(null),
        SetState.of(view, decision, conditions),
        versions(),
        primary.isEmpty() ? null : primary,
        defaults(),
        last == null ? null : last.binding(),
        RememberedData.next(view, decision),
        last == null ? null : last.upgrade(),
        last == null ? null : last.upgradeCheck(),
        /* lackingDefaults= */ List.of(),
        last == null ? null : last.coverage(),
        conditions);
  }

  private @Nullable String versions() {
    List<String> running =
        view.units().stream().flatMap(unit -> runningVersion(unit).stream()).toList();
    String versions =
        (running.isEmpty() ? view.units().stream().map(UnitObjects::version) : running.stream())
            .distinct()
            .sorted()
            .collect(Collectors.joining(","));
    return versions.isEmpty() ? null : versions;
  }

  /** Adds the qualifier that names the Unit's edition, which a server doesn't report. */
  private static Optional<String> runningVersion(Unit unit) {
    String qualifier =
        EngineVersion.tryParse(UnitObjects.version(unit)).map(EngineVersion::qualifier).orElse("");
    return EngineReport.of(unit)
        .runningVersion()
        .map(version -> qualifier.isEmpty() ? version : version + "+" + qualifier);
  }

  /** Defaults are recorded only once Units are built from them. */
  private @Nullable DefaultsStatus defaults() {
    if (decision.units().isEmpty()) {
      return view.set().recordedDefaults().orElse(null);
    }
    return view.defaults().equals(DefaultsStatus.NONE) ? null : view.defaults();
  }

  /** Lists the units that get a new template now, or whose Pod isn't updated to it yet. */
  private String inUpdate() {
    String names =
        view.units().stream()
            .filter(unit -> isUpdating(unit))
            .map(unit -> unit.getMetadata().getName())
            .collect(Collectors.joining(","));
    return names.isEmpty() ? "false" : names;
  }

  private boolean isUpdating(Unit unit) {
    boolean chosen = decision.rollout().updateNow().contains(UnitLabels.ordinal(unit));
    boolean replacing =
        unit.getStatus() != null && !UnitState.isUpdated(unit) && unit.getSpec().replacesPod();
    return chosen || (replacing && hadPod(unit));
  }

  /** A unit without a node never had a Pod, so it is being created and not updated. */
  private static boolean hadPod(Unit unit) {
    return unit.getStatus().nodeName() != null;
  }

  private SyncState sync(Predicate<Unit> synced) {
    if (view.units().size() >= spec.units()
        && view.units().stream().allMatch(unit -> synced.test(unit) && upToDate(unit))) {
      return SyncState.SYNCED;
    }
    boolean halted = !decision.haltReason().isEmpty() || !decision.problems().isEmpty();
    return halted ? SyncState.NOT_SYNCED : SyncState.SYNCING;
  }

  private static boolean upToDate(Unit unit) {
    return UnitState.isUpdated(unit) || unit.getStatus() == null;
  }

  private boolean hasClaims(Unit unit) {
    Map<String, UnitStatus.ClaimStatus> claims =
        unit.getStatus() == null
            ? Map.of()
            : unit.getStatus().persistentVolumeClaim().stream()
                .collect(Collectors.toMap(UnitStatus.ClaimStatus::name, claim -> claim));
    return spec.storages().stream()
        .allMatch(storage ->
            hasCapacity(
                claims.get(Names.claim(unit.getMetadata().getName(), storage.name())), storage));
  }

  private static boolean hasCapacity(UnitStatus.@Nullable ClaimStatus claim, StorageSpec storage) {
    if (claim == null || !"Bound".equals(claim.phase()) || claim.capacity() == null) {
      return false;
    }
    Optional<BigDecimal> capacity = Sizes.parse(Sizes.text(claim.capacity().storage()));
    Optional<BigDecimal> desired = Sizes.parse(storage.size());
    return capacity.isPresent()
        && desired.isPresent()
        && capacity.get().compareTo(desired.get()) >= 0;
  }

  private boolean hasResources(Unit unit) {
    ResourceRequirements resources =
        EngineContainer.of(unit).map(engine -> engine.container().getResources()).orElse(null);
    Map<String, Quantity> limits = resources == null ? null : resources.getLimits();
    Map<String, Quantity> requests = resources == null ? null : resources.getRequests();
    return same(limits, spec.resources() == null ? Map.of() : spec.resources().limits())
        && same(requests, spec.resources() == null ? Map.of() : spec.resources().requests());
  }

  private static boolean same(
      @Nullable Map<String, Quantity> actual, Map<String, Quantity> desired) {
    return ResourceRules.amounts(actual == null ? Map.of() : actual)
        .equals(ResourceRules.amounts(desired));
  }

  private UnitSetStatus.@Nullable UnitServices unitServices() {
    if (spec.unitService() == null) {
      return null;
    }
    var names = new TreeMap<String, String>();
    view.units().stream()
        .map(unit -> unit.getMetadata().getName())
        .filter(unit -> hasService(Names.service(unit)))
        .forEach(unit -> names.put(unit, Names.service(unit)));
    return names.isEmpty() ? null : new UnitSetStatus.UnitServices(names);
  }

  private boolean hasService(String service) {
    return view.services().stream().anyMatch(one -> service.equals(one.getMetadata().getName()));
  }
}
