package io.upm.operations.operation;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.CustomResource;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Names;
import io.upm.api.ProvisionStatus;
import io.upm.api.Reasons;
import io.upm.api.SetTopologySpec;
import io.upm.api.StorageSpec;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.api.UnitSetStatus;
import io.upm.api.UnitStatus;
import io.upm.api.UpdateStrategySpec;
import io.upm.api.UpgradeStatus;
import io.upm.operations.Fields;
import io.upm.operations.Snapshot;
import io.upm.operations.StatusView;
import io.upm.operations.ViewException;
import io.upm.operations.advice.PendingDefaults;
import io.upm.operations.status.StatusAssembly;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decides whether a UnitSet's current spec has taken effect. It does no I/O. */
public final class SetChangeProgress {
  private SetChangeProgress() {}

  /**
   * Whether the units match the spec and serve. Parameters that wait for a restart count as
   * applied, because that restart is the user's decision.
   *
   * @throws ViewException if the spec was refused or its rollout has stopped, so that waiting is
   *     useless
   */
  public static boolean isDone(Snapshot snapshot) {
    UnitSet set = snapshot.set().orElse(null);
    if (set == null
        || set.getStatus() == null
        || !isObserved(set, set.getStatus().observedGeneration())) {
      return false;
    }
    List<Condition> conditions = set.getStatus().conditions();
    if (HaltedRollout.lastReported(set).isPresent()) {
      HaltedRollout.requireNone(set, snapshot.units());
      return false;
    }
    failIf(set, conditions, ConditionTypes.VALID, _ -> true);
    List<Unit> observed =
        snapshot.units().stream()
            .filter(unit ->
                unit.getStatus() != null && isObserved(unit, unit.getStatus().observedGeneration()))
            .toList();
    for (Unit unit : observed) {
      failIf(unit, unit.getStatus().conditions(), ConditionTypes.CONFIG_APPLIED, "Refused"::equals);
      failIf(
          unit,
          unit.getStatus().conditions(),
          ConditionTypes.VOLUMES_SIZED,
          "NotExpandable"::equals);
    }
    return Conditions.isTrue(conditions, ConditionTypes.READY)
        && !Conditions.isTrue(conditions, ConditionTypes.PROGRESSING)
        && observed.size() == set.getSpec().units()
        && observed.stream()
            .allMatch(unit -> hasConfiguration(unit) && hasCapacity(unit, set.effectiveSpec()))
        && StatusAssembly.assemble(snapshot).topologies().stream()
            .allMatch(StatusView.TopologyRow::ready)
        && !awaitsReplicatedMode(set);
  }

  /** What keeps a change of a set from being rolled out. */
  private enum Hold {
    PAUSED,
    PAUSED_AND_STOPPED,
    MOVED,
    HIBERNATED,
    STOPPED,
    UPDATE_STRATEGY
  }

  private static Optional<Hold> findHold(UnitSet set, List<Unit> units) {
    boolean hasStoppedUnits = units.stream().anyMatch(unit -> !unit.getSpec().running());
    if (set.getSpec().pause()) {
      return Optional.of(hasStoppedUnits ? Hold.PAUSED_AND_STOPPED : Hold.PAUSED);
    }
    if (set.getSpec().hibernate() || hasStoppedUnits) {
      Hold unlessMoved = set.getSpec().hibernate() ? Hold.HIBERNATED : Hold.STOPPED;
      return Optional.of(MoveMark.of(set).isPresent() ? Hold.MOVED : unlessMoved);
    }
    UpdateStrategySpec strategy = UpdateStrategySpec.orDefault(set.getSpec().updateStrategy());
    return Optional.of(Hold.UPDATE_STRATEGY)
        .filter(_ -> strategy.onDelete() || strategy.partition() > 0);
  }

  /**
   * Why a change of a set is not rolled out by itself.
   *
   * @param command for users of the tool: empty, or a sentence with a space before it
   */
  public record HoldNotice(String cause, String command) {}

  /** Returns empty if a change of the set is rolled out by itself. */
  public static Optional<HoldNotice> holdsChanges(UnitSet set, List<Unit> units) {
    return findHold(set, units).map(hold -> notice(hold, set));
  }

  private static HoldNotice notice(Hold hold, UnitSet set) {
    String name = set.getMetadata().getName();
    String where = name + " -n " + set.getMetadata().getNamespace();
    String untilStart = " Changes of its spec take effect at the next start.";
    String start = " To complete the change, run: upm start " + where;
    return switch (hold) {
      case PAUSED ->
          new HoldNotice(
              name + " is paused. Changes of its spec take effect when it is resumed.",
              " To apply the change, run: upm resume " + where);
      case PAUSED_AND_STOPPED ->
          new HoldNotice(
              name
                  + " has stopped units, and is paused. Changes of its spec take effect when it is resumed and started.",
              " To apply the change, run: upm resume %1$s && upm start %1$s".formatted(where));
      case MOVED ->
          new HoldNotice(
              "%s was stopped in order to move it to %s. Check the database there."
                  .formatted(name, MoveMark.of(set).orElseThrow().target()),
              /* command= */ "");
      case HIBERNATED -> new HoldNotice(name + " is hibernated." + untilStart, start);
      case STOPPED -> new HoldNotice(name + " has stopped units." + untilStart, start);
      case UPDATE_STRATEGY ->
          new HoldNotice(
              "The updateStrategy of %s may hold back some units.".formatted(name),
              " To follow the change, run: upm status " + where);
    };
  }

  /** Names the backup that the runtime has taken before the upgrade to the spec's version. */
  public static Optional<String> backupNotice(UnitSet set) {
    return Optional.ofNullable(set.getStatus())
        .map(UnitSetStatus::upgrade)
        .map(UpgradeStatus::backup)
        .map(backup -> UpgradeStatus.describeBackup(backup, set));
  }

  static boolean needsRestart(Snapshot snapshot) {
    return snapshot.units().stream()
        .flatMap(unit -> configCondition(unit).stream())
        .anyMatch(condition -> Reasons.RESTART_NEEDED.equals(condition.getReason()));
  }

  /** Returns what the user still has to do for parameters that need a restart. */
  public static Optional<String> restartNotice(Snapshot snapshot) {
    return snapshot
        .set()
        .filter(_ -> needsRestart(snapshot))
        .map(set ->
            new PendingDefaults(set)
                .stopAndStart()
                .orElseGet(() ->
                    "Some parameters take effect only after a restart. At a convenient time, run: upm restart %s -n %s"
                        .formatted(set.getMetadata().getName(), set.getMetadata().getNamespace())));
  }

  /**
   * Whether a declared database and its owner can be used.
   *
   * @throws ViewException if one of them was refused
   */
  public static boolean isProvisioned(Snapshot snapshot, String database) {
    List<CustomResource<?, ProvisionStatus>> objects = new ArrayList<>();
    snapshot.related().databases().stream()
        .filter(one -> one.getMetadata().getName().equals(database))
        .forEach(objects::add);
    snapshot.related().users().stream()
        .filter(one -> one.getMetadata().getName().equals(Names.owner(database)))
        .forEach(objects::add);
    List<CustomResource<?, ProvisionStatus>> reported =
        objects.stream().filter(one -> one.getStatus() != null).toList();
    reported.forEach(one ->
        failIf(
            one,
            one.getStatus().conditions(),
            ConditionTypes.READY,
            Set.of("Invalid", "InvalidSpec")::contains));
    return reported.size() == 2
        && reported.stream()
            .allMatch(one -> Conditions.isTrue(one.getStatus().conditions(), ConditionTypes.READY));
  }

  static boolean isObserved(HasMetadata object, @Nullable Long generation) {
    return Objects.equals(object.getMetadata().getGeneration(), generation);
  }

  private static void failIf(
      HasMetadata object, List<Condition> conditions, String type, Predicate<String> reason) {
    Optional<Condition> refusal =
        Conditions.find(conditions, type)
            .filter(one ->
                Conditions.FALSE.equals(one.getStatus())
                    && reason.test(Fields.text(one.getReason())));
    if (refusal.isPresent()) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "%s %s can't apply its spec, which stays as it is until you correct it: %s"
              .formatted(
                  object.getKind(), object.getMetadata().getName(), refusal.get().getMessage()));
    }
  }

  private static Optional<Condition> configCondition(Unit unit) {
    return Optional.ofNullable(unit.getStatus())
        .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.CONFIG_APPLIED));
  }

  private static boolean hasConfiguration(Unit unit) {
    return configCondition(unit)
        .filter(one -> Reasons.HANDING_OVER.equals(one.getReason()))
        .isEmpty();
  }

  private static boolean hasCapacity(Unit unit, UnitSetSpec spec) {
    for (UnitStatus.ClaimStatus claim : unit.getStatus().persistentVolumeClaim()) {
      UnitStatus.ClaimCapacity capacity = claim.capacity();
      for (StorageSpec storage : spec.storages()) {
        if (capacity != null
            && claim.name().equals(Names.claim(unit.getMetadata().getName(), storage.name()))
            && capacity.storage().compareTo(new Quantity(storage.size())) < 0) {
          return false;
        }
      }
    }
    return true;
  }

  /** A set without a mode of its own is briefly ready before it changes to its replicated mode. */
  private static boolean awaitsReplicatedMode(UnitSet set) {
    SetTopologySpec topology = set.getSpec().topology();
    return set.getSpec().units() > 1
        && (topology == null || topology.mode().isEmpty())
        && set.recordedDefaults()
            .filter(defaults -> defaults.mode() != null && defaults.replicatedMode() != null)
            .filter(defaults -> !Objects.equals(defaults.mode(), defaults.replicatedMode()))
            .isPresent();
  }
}
