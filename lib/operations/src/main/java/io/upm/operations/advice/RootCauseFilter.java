package io.upm.operations.advice;

import io.upm.api.Reasons;
import io.upm.operations.StatusView.Concern;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Drops problems that are only consequences of another reported problem, and sorts each object's
 * remaining problems so that causes come first. It does no I/O.
 */
public final class RootCauseFilter {
  /** Condition types in causal order. Types that are not listed come last. */
  private static final List<String> CAUSAL_ORDER =
      List.of(
          "Valid=",
          "PluginAvailable=",
          "VolumesKept=",
          "VolumesSized=",
          "Updated=",
          "AgentConnected=",
          "CredentialsApplied=",
          "ConfigApplied=",
          "EngineRunning=");

  private static final Set<String> SUMMARY_REASONS =
      Set.of("SyncTopologyWaiting", "SyncTopologyPending");

  private final List<Concern> all;
  private final Set<String> unitsWithProblems;
  private final SetState set;

  /**
   * The state of the UnitSet that is needed to distinguish causes from consequences.
   *
   * @param unready names of the units that aren't ready
   * @param lastUnit the unit that a scale-in removes first
   * @param pendingChanges whether a rollout or scaling is unfinished
   */
  public record SetState(Set<String> unready, String lastUnit, boolean pendingChanges) {}

  private RootCauseFilter(List<Concern> all, SetState set) {
    this.all = all;
    this.unitsWithProblems =
        set.unready().stream()
            .filter(unit -> all.stream().anyMatch(one -> one.about().equals("Unit " + unit)))
            .collect(Collectors.toSet());
    this.set = set;
  }

  /**
   * Returns the root causes. A waiting topology is kept, because only its plugin knows why it
   * waits, unless the missing units have lost their data.
   */
  public static List<Concern> rootCauses(List<Concern> all, SetState set) {
    var filter = new RootCauseFilter(all, set);
    var remaining = new ArrayList<Concern>();
    for (List<Concern> ofObject :
        all.stream()
            .collect(Collectors.groupingBy(Concern::about, LinkedHashMap::new, Collectors.toList()))
            .values()) {
      ofObject.stream()
          .filter(one -> !filter.isConsequence(one))
          .map(filter::withHaltNotice)
          .map(filter::withPointerToTopology)
          .sorted(Comparator.comparingInt(RootCauseFilter::rank))
          .forEach(remaining::add);
    }
    return remaining;
  }

  /**
   * An invalid spec halts all changes, not only that of the invalid field. Degraded reports this,
   * but is dropped as a consequence, so its cause has to say it.
   */
  private Concern withHaltNotice(Concern one) {
    if (!one.condition().startsWith("Valid=")
        || !hasCondition(one, "Degraded=True", one.reason())) {
      return one;
    }
    String separator = one.message().endsWith(".") ? " " : ". ";
    return one.withMessage(
        one.message()
            + separator
            + "Until this is fixed, no changes are applied to %s.".formatted(one.about()));
  }

  /**
   * A topology that waits for the user, and so has no deadline, may keep a unit from starting.
   * Neither waiting nor the unit's log helps then.
   */
  private Concern withPointerToTopology(Concern one) {
    boolean mayBeHeldBack =
        (one.condition().equals("EngineRunning=False") && one.reason().equals("Blocked"))
            || (one.condition().equals("Ready=False") && one.reason().equals("EngineNotReady"));
    if (!mayBeHeldBack) {
      return one;
    }
    return all.stream()
        .filter(other -> other.condition().equals(Concern.WAITING))
        .filter(other -> other.since() != null && other.deadline() == null)
        .findFirst()
        .map(topology ->
            one.withAdvice(
                "%s may be holding this unit back, so read its advice first. %s"
                    .formatted(topology.about(), one.advice())))
        .orElse(one);
  }

  private static int rank(Concern concern) {
    for (int rank = 0; rank < CAUSAL_ORDER.size(); rank++) {
      if (concern.condition().startsWith(CAUSAL_ORDER.get(rank))) {
        return rank;
      }
    }
    return CAUSAL_ORDER.size();
  }

  private boolean isConsequence(Concern one) {
    return switch (one.condition()) {
      case "AgentConnected=False" -> one.reason().equals("NoPod") && hasOtherProblem(one);
      case "ConfigApplied=False" ->
          one.reason().equals("HandingOver")
              && all.stream()
                  .anyMatch(other ->
                      isOfSameObject(one, other)
                          && other.condition().equals("EngineRunning=False"));
      case "Updated=False" ->
          one.reason().equals("OlderTemplate")
              && (hasCondition(one, "VolumesKept=False", "BeingDeleted")
                  || hasCondition(one, "VolumesKept=False", Reasons.REPLACING));
      case "Degraded=True" ->
          hasCondition(one, "Valid=False", one.reason())
              || hasCondition(one, "Valid=Unknown", one.reason())
              || (one.reason().equals("ScaleInRefused") && lastUnitLosesVolume())
              || (one.reason().equals("UnitNotReady")
                  && !set.pendingChanges()
                  && !unitsWithProblems.isEmpty()
                  && unitsWithProblems.containsAll(set.unready()));
      case "TopologyReady=False" ->
          SUMMARY_REASONS.contains(one.reason())
              && (hasOtherProblem(one) || !unitsWithProblems.isEmpty());
      case Concern.WAITING -> one.since() != null && one.deadline() == null && onlyDataIsLost();
      case "" -> one.node() != null && unitsWithProblems.contains(one.node());
      default -> false;
    };
  }

  /** A topology doesn't know why these units are down, and would advise to bring them back. */
  private boolean onlyDataIsLost() {
    return !set.unready().isEmpty()
        && set.unready().stream()
            .allMatch(unit ->
                all.stream()
                    .anyMatch(one ->
                        one.about().equals("Unit " + unit)
                            && one.reason().equals(Reasons.DATA_LOST)));
  }

  private boolean hasOtherProblem(Concern one) {
    return all.stream().anyMatch(other -> other != one && isOfSameObject(one, other));
  }

  /** A problem of a topology's node counts as a problem of the topology. */
  private static boolean isOfSameObject(Concern one, Concern other) {
    return other.belongsTo(one.about());
  }

  private boolean hasCondition(Concern one, String condition, String reason) {
    return all.stream()
        .anyMatch(other ->
            other.about().equals(one.about())
                && other.condition().equals(condition)
                && other.reason().equals(reason));
  }

  /**
   * Whether the last unit's PVC is being deleted. The set then keeps that unit, whose own problem
   * has the hint.
   */
  private boolean lastUnitLosesVolume() {
    return all.stream()
        .anyMatch(one ->
            one.about().equals("Unit " + set.lastUnit())
                && one.condition().equals("VolumesKept=False"));
  }
}
