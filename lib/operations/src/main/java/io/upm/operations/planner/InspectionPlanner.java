package io.upm.operations.planner;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.Recovery;
import io.upm.api.RecoverySpec;
import io.upm.api.RecoveryStatus;
import io.upm.api.RecoveryStatus.InspectionStatus;
import io.upm.operations.ViewException;
import io.upm.operations.backup.AccidentSearch;
import io.upm.operations.planner.RecoveryPlanner.Planned;
import io.upm.records.time.TypedTime;
import io.upm.spi.capability.Accident;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Plans the next step of a Recovery that is being inspected: a later target, the load, or both.
 * Only the engine can compare a time with a position in its log, so it may still refuse a target.
 * Has no side effects.
 */
public final class InspectionPlanner {
  /**
   * Where the temporary server stops.
   *
   * @param until the value for the spec
   * @param moment that in words, such as "at 12:00"
   */
  public record Target(String until, String moment) {}

  private final Recovery recovery;
  private final InspectionStatus shown;
  private final Instant now;

  /**
   * @throws ViewException if the Recovery can't be changed now
   */
  public InspectionPlanner(Recovery recovery, Instant now) {
    RecoveryStatus status = recovery.getStatus();
    if (recovery.isMarkedForDeletion()
        || status == null
        || status.phase() != RecoveryStatus.Phase.INSPECTING) {
      throw refusal(
          "Recovery %s %s.".formatted(recovery.getMetadata().getName(), whyUnchangeable(recovery)));
    }
    this.recovery = recovery;
    this.shown = Objects.requireNonNull(status.inspection());
    this.now = now;
  }

  private static String whyUnchangeable(Recovery recovery) {
    if (recovery.ended() || recovery.isMarkedForDeletion()) {
      return "has ended or is being cancelled. For another target, start another recovery";
    }
    return recovery.getSpec().holdsLoad()
        ? "is not waiting for an inspection at the moment. Try again when it is"
        : "loads its data without waiting. To choose another target, cancel it and start one with --inspect";
  }

  /** Refuses if someone has moved the server since its user inspected it at this target. */
  public void requireShown(String until) {
    if (!until.equals(shown.until())) {
      throw refusal(
          "The temporary server was moved from %s to %s. Inspect it again."
              .formatted(until, shown.until()));
    }
  }

  /** Returns the target for a time that the user has typed. */
  public Target atTime(String typed) {
    Instant time =
        TypedTime.parse(typed.strip())
            .orElseThrow(() ->
                new ViewException(
                    ViewException.Kind.INVALID,
                    "--until: \"%s\" is not allowed: %s."
                        .formatted(typed, TypedTime.advice(typed))));
    if (time.isAfter(now)) {
      throw refusal("--until: %s is in the future. Check the time zone.".formatted(time));
    }
    requireNotEarlier(time);
    return new Target(time.toString(), "at " + time);
  }

  public Target before(Accident accident) {
    requireNotEarlier(accident.time());
    return new Target(accident.target(), "just before " + AccidentSearch.describe(accident));
  }

  private void requireNotEarlier(Instant time) {
    if (TypedTime.parse(shown.until()).filter(time::isBefore).isPresent()) {
      throw refusal(
          "%s is earlier than %s, and a replay can't go back. For an earlier target, start another recovery."
              .formatted(time, shown.until()));
    }
  }

  /** Plans a move to the target, after which the inspection goes on. */
  public Planned move(Target target) {
    return planned(
        target,
        /* inspect= */ true,
        List.of(
            "UPM moves the temporary server of Recovery %s to the state %s."
                .formatted(recovery.getMetadata().getName(), target.moment()),
            "That server restarts, and loses any changes that were made in it."));
  }

  /** Plans the load of a later target, or else of what the temporary server shows. */
  public Planned load(Optional<Target> later) {
    RecoverySpec spec = recovery.getSpec();
    Target target = later.orElse(new Target(shown.until(), "at " + shown.until()));
    var steps = new ArrayList<String>();
    steps.add(
        "UPM loads %s into %s, as it was %s."
            .formatted(spec.subject(), spec.unitSet(), target.moment()));
    steps.add("Changes that were made in the temporary server are not loaded.");
    steps.add("Nothing is overwritten. If a name is taken, the copy gets another one.");
    return planned(target, /* inspect= */ false, steps);
  }

  private Planned planned(Target target, boolean inspect, List<String> steps) {
    RecoverySpec spec = recovery.getSpec();
    var patches = new ArrayList<ObjectNode>();
    if (shown.refusal() != null
        && spec.until().equals(target.until())
        && spec.holdsLoad() == inspect) {
      // Only a changed spec is tried again.
      patches.add(patch(shown.until(), /* inspect= */ true));
    }
    patches.add(patch(target.until(), inspect));
    // Someone else may have moved it since it was read.
    patches
        .getFirst()
        .putObject("metadata")
        .put("resourceVersion", recovery.getMetadata().getResourceVersion());
    var plan = new OperationPlan();
    patches.forEach(patch -> plan.write(ObjectWrite.merge(recovery, patch)));
    return new Planned(plan, List.copyOf(steps));
  }

  private static ObjectNode patch(String until, boolean inspect) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("spec").put("until", until).put("inspect", inspect);
    return patch;
  }

  private static ViewException refusal(String message) {
    return new ViewException(ViewException.Kind.REFUSED, message);
  }
}
