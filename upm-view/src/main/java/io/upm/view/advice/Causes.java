package io.upm.view.advice;

import io.upm.view.StatusView.Concern;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Drops problems that are only consequences of another reported problem, and sorts each object's
 * remaining problems so that causes come first. It does no I/O.
 */
public final class Causes {
  /** Condition types in causal order. Types that are not listed come last. */
  private static final List<String> ORDER =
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

  private static final Set<String> SUMMED_UP = Set.of("SyncTopologyWaiting", "SyncTopologyPending");

  private final List<Concern> all;
  private final Set<String> down;
  private final SetState set;

  /**
   * The state of the UnitSet that is needed to distinguish causes from consequences.
   *
   * @param unready names of the units that aren't ready
   * @param lastUnit the unit that a scale-in removes first
   * @param pendingChanges whether a rollout or scaling is unfinished
   */
  public record SetState(Set<String> unready, String lastUnit, boolean pendingChanges) {}

  private Causes(List<Concern> all, SetState set) {
    this.all = all;
    this.down =
        set.unready().stream()
            .filter(unit -> all.stream().anyMatch(one -> one.about().equals("Unit " + unit)))
            .collect(Collectors.toSet());
    this.set = set;
  }

  /**
   * Returns the root causes. A waiting topology is always kept, because only its plugin knows why
   * it waits.
   */
  public static List<Concern> of(List<Concern> all, SetState set) {
    var causes = new Causes(all, set);
    var left = new ArrayList<Concern>();
    for (String about : all.stream().map(Concern::about).distinct().toList()) {
      all.stream()
          .filter(one -> one.about().equals(about))
          .filter(one -> !causes.follows(one))
          .sorted(Comparator.comparingInt(Causes::rank))
          .forEach(left::add);
    }
    return left;
  }

  private static int rank(Concern concern) {
    for (int rank = 0; rank < ORDER.size(); rank++) {
      if (concern.condition().startsWith(ORDER.get(rank))) {
        return rank;
      }
    }
    return ORDER.size();
  }

  private boolean follows(Concern one) {
    return switch (one.condition()) {
      case "AgentConnected=False" -> one.reason().equals("NoPod") && hasMore(one);
      case "ConfigApplied=False" ->
          one.reason().equals("HandingOver")
              && all.stream()
                  .anyMatch(other ->
                      isOfSameObject(one, other)
                          && other.condition().equals("EngineRunning=False"));
      case "Updated=False" ->
          one.reason().equals("OlderTemplate") && says(one, "VolumesKept=False", "BeingDeleted");
      case "Degraded=True" ->
          says(one, "Valid=False", one.reason())
              || says(one, "Valid=Unknown", one.reason())
              || (one.reason().equals("ScaleInRefused") && lastUnitLosesVolume())
              || (one.reason().equals("UnitNotReady")
                  && !set.pendingChanges()
                  && !down.isEmpty()
                  && down.containsAll(set.unready()));
      case "TopologyReady=False" ->
          SUMMED_UP.contains(one.reason()) && (hasMore(one) || !down.isEmpty());
      case "" -> one.node() != null && down.contains(one.node());
      default -> false;
    };
  }

  private boolean hasMore(Concern one) {
    return all.stream().anyMatch(other -> other != one && isOfSameObject(one, other));
  }

  /** A problem of a topology's node counts as a problem of the topology. */
  private static boolean isOfSameObject(Concern one, Concern other) {
    return other.belongsTo(one.about());
  }

  private boolean says(Concern one, String condition, String reason) {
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
