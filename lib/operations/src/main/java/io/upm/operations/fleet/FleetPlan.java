package io.upm.operations.fleet;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.StandbyReasons;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetStatus;
import io.upm.operations.operation.HaltedRollout;
import io.upm.operations.operation.SetChangeProgress;
import io.upm.operations.plan.GitOpsTools;
import io.upm.operations.status.UnitSetRole;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Sorts the selected sets into those that are skipped, have the change, or still need it. It does
 * no I/O.
 *
 * <p>A set that has the change is never skipped for being unready, because the change may be the
 * cause. It must pass before any other set is changed, so a repeated command halts where the first
 * one did. The waves count only the pending sets, so each run begins with a canary.
 *
 * @param skipped the reason for each set
 * @param requested the sets that have the change already
 * @param pending the other sets in their order, with standbys first, and then those whose check has
 *     failed
 */
public record FleetPlan(
    FleetSelection selection,
    SortedMap<FleetMember, String> skipped,
    List<UnitSet> requested,
    List<UnitSet> pending) {
  private static final JsonMapper JSON = new JsonMapper();

  /**
   * Judges each selected set.
   *
   * @param refusals what a planner or the API server has refused in a dry run
   * @throws io.upm.operations.ViewException if the change is ambiguous
   */
  public static FleetPlan of(
      FleetSelection selection, FleetChange change, Map<FleetMember, String> refusals) {
    var plan = new FleetPlan(selection, new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
    List<UnitSet> standbysFirst =
        selection.sets().stream()
            .sorted(
                Comparator.<UnitSet, Boolean>comparing(set -> !isStandby(set))
                    .thenComparing(set -> !change.hasFailedCheck(set)))
            .toList();
    var outdated = new ArrayList<FleetMember>();
    for (UnitSet set : standbysFirst) {
      FleetMember member = FleetMember.of(set);
      boolean requested = change.isRequestedOf(set);
      Optional<String> reason =
          skipReason(selection, change, set)
              .or(() -> Optional.ofNullable(refusals.get(member)))
              .or(() -> plan.outdatedStandby(set, change, outdated).filter(_ -> !requested));
      if (reason.isEmpty()) {
        (requested ? plan.requested : plan.pending).add(set);
      } else {
        plan.skipped.put(member, reason.get());
        if (!requested && isStandby(set)) {
          outdated.add(member);
        }
      }
    }
    change.requireUnambiguous(
        Stream.concat(plan.requested.stream(), plan.pending.stream()).toList());
    return plan;
  }

  /** Returns why a set is skipped. That is decided again when its turn comes. */
  public static Optional<String> skipReason(
      FleetSelection selection, FleetChange change, UnitSet set) {
    return selection
        .exclusion(set)
        .or(() -> change.obstacle(set))
        .or(() ->
            GitOpsTools.managing(
                    JSON.createObjectNode().set("metadata", JSON.valueToTree(set.getMetadata())))
                .filter(_ -> change.changesSpec())
                .map(tool -> GitOpsTools.refusal(tool, set.getMetadata().getName())))
        .or(() -> hold(set))
        .or(() -> whyUnsettled(set).filter(_ -> !change.isRequestedOf(set)));
  }

  /** Splits the pending sets into waves. */
  public List<List<UnitSet>> waves(WaveSizes sizes) {
    var waves = new ArrayList<List<UnitSet>>();
    int from = 0;
    for (int size : sizes.of(pending.size())) {
      waves.add(pending.subList(from, from + size));
      from += size;
    }
    return waves;
  }

  /** Returns the selected standbys of a set. */
  public List<FleetMember> standbysOf(UnitSet source) {
    FleetMember member = FleetMember.of(source);
    return selection.sets().stream()
        .filter(set -> set.getSpec().standbyOf() != null && isStandby(set))
        .filter(set ->
            new UnitSetRole(set)
                .field()
                .filter(field -> field.sourceFolder().endsWith("/" + member + "/"))
                .isPresent())
        .map(FleetMember::of)
        .filter(standby -> !standby.equals(member))
        .toList();
  }

  /**
   * Returns why a source keeps its version: a standby can't follow a source that is ahead of it.
   *
   * @param outdated the sets that were skipped without the change
   */
  public Optional<String> outdatedStandby(
      UnitSet source, FleetChange change, List<FleetMember> outdated) {
    return outdated.isEmpty() || !(change instanceof FleetUpgrade)
        ? Optional.empty()
        : standbysOf(source).stream()
            .filter(outdated::contains)
            .findFirst()
            .map("Its standby %s is skipped, and must be upgraded first."::formatted);
  }

  /** Warns of a standby whose version the command can't see, as in another cluster. */
  public Optional<String> unselectedStandbyWarning(UnitSet set, FleetChange change) {
    return Optional.of("It has a standby that is not selected. Upgrade that first.")
        .filter(_ ->
            change instanceof FleetUpgrade
                && new UnitSetRole(set).hasReason(StandbyReasons.SOURCE)
                && standbysOf(set).isEmpty());
  }

  /** Returns why a set of an earlier wave keeps the next wave from starting. */
  public static Optional<String> relapse(UnitSet set) {
    return hold(set).isPresent() || set.isMarkedForDeletion() ? Optional.empty() : whyUnready(set);
  }

  private static Optional<String> hold(UnitSet set) {
    boolean isStopped = set.getStatus() != null && "Stopped".equals(set.getStatus().state());
    return SetChangeProgress.holdsChanges(set, List.of())
        .map(SetChangeProgress.HoldNotice::cause)
        .or(() -> Optional.of("It is stopped.").filter(_ -> isStopped));
  }

  private static Optional<String> whyUnsettled(UnitSet set) {
    UnitSetStatus status = set.getStatus();
    if (status == null
        || !Objects.equals(status.observedGeneration(), set.getMetadata().getGeneration())) {
      return Optional.of("The runtime has not observed its spec yet.");
    }
    return whyUnready(set)
        .or(() ->
            Optional.of("It is rolling out another change.")
                .filter(_ -> Conditions.isTrue(status.conditions(), ConditionTypes.PROGRESSING)));
  }

  private static Optional<String> whyUnready(UnitSet set) {
    List<Condition> conditions = set.getStatus() == null ? List.of() : set.getStatus().conditions();
    if (HaltedRollout.lastReported(set).isPresent()) {
      return Optional.of("Its last rollout has stopped.");
    }
    return Conditions.isTrue(conditions, ConditionTypes.READY)
        ? Optional.empty()
        : Optional.of(
            Conditions.find(conditions, ConditionTypes.READY)
                .map(ready -> "It is not ready: " + ready.getMessage())
                .orElse("It is not ready."));
  }

  private static boolean isStandby(UnitSet set) {
    return new UnitSetRole(set).isOrBecomesStandby();
  }
}
