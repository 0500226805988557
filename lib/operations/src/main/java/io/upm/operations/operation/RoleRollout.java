package io.upm.operations.operation;

import io.upm.api.UnitSet;
import io.upm.operations.Fields;
import io.upm.operations.Snapshot;
import io.upm.operations.ViewException;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;

/** Whether the change of one unit's role has taken effect. It does no I/O. */
public final class RoleRollout {
  private RoleRollout() {}

  /**
   * Judges only a switchover or a promotion, which succeeds even if other units are down.
   *
   * @param startEpoch the topology's epoch at the request
   */
  public static SetRollout ofPrimaryChange(Snapshot snapshot, String to, long startEpoch) {
    return ofRole(
        snapshot,
        to,
        progress -> {
          progress.requireNotSuperseded(to, startEpoch);
          return progress.ofPrimaryChange(to);
        });
  }

  /** Judges only the fencing of a unit, which may be broken. */
  public static SetRollout ofFence(Snapshot snapshot, String unit) {
    return ofRole(snapshot, unit, progress -> progress.ofFence(unit));
  }

  private static SetRollout ofRole(
      Snapshot snapshot,
      String unit,
      Function<TopologyProgress, Poller.Result<TopologyProgress>> judge) {
    Optional<TopologyProgress> progress =
        snapshot.topologies().stream()
            .filter(topology ->
                Fields.entries(Fields.at(topology, "status", "topology")).containsKey(unit))
            .min(
                Comparator.comparing(
                    topology -> Fields.text(Fields.at(topology, "status", "source")).isEmpty()))
            .map(topology -> TopologyProgress.of(topology, snapshot));
    UnitSet set = snapshot.set().orElseThrow();
    try {
      Poller.Result<TopologyProgress> result =
          judge.apply(
              progress.orElseThrow(() ->
                  new ViewException(
                      ViewException.Kind.NOT_FOUND,
                      "No topology has the unit %s any more.".formatted(unit))));
      String message =
          !result.done()
              ? "UPM waits %s."
                  .formatted(
                      result.message().startsWith("until ") ? result.message() : result.step())
              : result.message().isEmpty()
                  ? "The change has taken effect."
                  : result.message() + ".";
      return result(set, result.done(), /* failed= */ false, message);
    } catch (ViewException refusal) {
      return result(set, /* done= */ false, /* failed= */ true, refusal.apiMessage());
    }
  }

  private static SetRollout result(UnitSet set, boolean done, boolean failed, String message) {
    return new SetRollout(
        done,
        failed,
        /* held= */ false,
        /* deferred= */ false,
        message,
        set.getMetadata().getGeneration(),
        set.effectiveSpec().version());
  }
}
