package io.upm.operations.operation;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Reasons;
import io.upm.api.Unit;
import io.upm.api.UnitStatus;
import io.upm.operations.Fields;
import io.upm.operations.ViewException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tracks the progress of stopping or starting units. It does no I/O. */
public final class StartStopProgress {
  private static final String STOPPED = "stopped";

  private StartStopProgress() {}

  /**
   * @param names the units to check
   * @param running whether they should be running
   */
  public static Poller.Result<Target> check(Target now, List<String> names, boolean running) {
    // Someone else may have hibernated the set meanwhile, and a unit without a Pod reports no
    // state.
    if (now.hibernates()) {
      if (running) {
        throw new ViewException(
            ViewException.Kind.REFUSED,
            "%1$s was hibernated meanwhile. To start it, run: upm start %1$s -n %2$s"
                .formatted(now.setName(), now.namespace()));
      }
      return checkHibernation(now);
    }
    List<Unit> units =
        now.units().stream().filter(unit -> names.contains(unit.getMetadata().getName())).toList();
    boolean done = units.stream().allMatch(unit -> hasReachedState(unit, running));
    String message =
        units.stream()
            .map(unit -> unit.getMetadata().getName() + " " + state(unit))
            .collect(Collectors.joining(", "));
    return new Poller.Result<>(now, done, message);
  }

  /** A set is hibernated once its last Pod is gone. */
  public static Poller.Result<Target> checkHibernation(Target now) {
    String pods =
        now.pods().stream()
            .map(pod -> pod.getMetadata().getName())
            .sorted()
            .collect(Collectors.joining(", "));
    return new Poller.Result<>(now, pods.isEmpty(), pods.isEmpty() ? "" : "shutting down " + pods);
  }

  /**
   * Returns the units that are waiting for lost data, each with its {@code status.dataClaim}.
   *
   * @throws ViewException if there are none, because a future loss can't be accepted in advance
   */
  public static SortedMap<String, String> unitsWithLostData(Target target) {
    var lost = new TreeMap<String, String>();
    for (Unit unit : target.replicasFirst()) {
      dataClaim(unit.getStatus()).ifPresent(claim -> lost.put(unit.getMetadata().getName(), claim));
    }
    if (lost.isEmpty()) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "%s has not lost any data, so --accept-data-loss doesn't apply. Run: upm start %s"
              .formatted(target.displayName(), target.name()),
          "%s has not lost any data. Start it without accepting a data loss."
              .formatted(target.displayName()));
    }
    return lost;
  }

  public static boolean hasLostData(Unit unit) {
    return dataClaim(unit.getStatus()).isPresent();
  }

  private static Optional<String> dataClaim(@Nullable UnitStatus status) {
    return Optional.ofNullable(status)
        .filter(one ->
            Conditions.find(one.conditions(), ConditionTypes.READY)
                .filter(ready -> Reasons.DATA_LOST.equals(ready.getReason()))
                .isPresent())
        .map(UnitStatus::dataClaim);
  }

  /** Whether a status of the current generation says that the unit is ready, or stopped. */
  public static boolean hasReachedState(Unit unit, boolean running) {
    UnitStatus status = unit.getStatus();
    if (status == null
        || !Objects.equals(status.observedGeneration(), unit.getMetadata().getGeneration())) {
      return false;
    }
    return running
        ? status.phase() == UnitStatus.Phase.READY
        : STOPPED.equals(status.processState());
  }

  private static String state(Unit unit) {
    UnitStatus status = unit.getStatus();
    if (status == null) {
      return "new";
    }
    return status.phase() == UnitStatus.Phase.READY ? "ready" : Fields.text(status.processState());
  }
}
