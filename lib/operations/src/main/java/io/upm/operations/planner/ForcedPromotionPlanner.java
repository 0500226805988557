package io.upm.operations.planner;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.Names;
import io.upm.api.StandbyOfSpec;
import io.upm.api.StandbyReasons;
import io.upm.operations.ViewException;
import io.upm.operations.operation.Patches;
import io.upm.operations.operation.StandbyObservation;
import io.upm.operations.operation.StandbySwitchover;
import io.upm.operations.plan.GitOpsTools;
import io.upm.operations.status.UnitSetRole;
import io.upm.records.standby.StandbySettings;
import java.time.Instant;
import java.util.Optional;

/**
 * Plans the promotion of a standby or a fenced set without the other set's consent. It does no I/O.
 *
 * @param until the time of the last commit to apply, if the user gives one
 */
public record ForcedPromotionPlanner(StandbyObservation standby, Optional<Instant> until) {
  /** Plans the time limit. The agents must have confirmed it before the promotion is sent. */
  public OperationPlan limit() {
    if (hasBegun()) {
      return new OperationPlan()
          .warnIf(
              until.isPresent(), "The promotion has begun already, so --until changes nothing.");
    }
    // A repeated command finds spec.standbyOf removed, and only the agents still know the time.
    boolean isRepeated = standby.role().field().isEmpty() && standby.reportedUntil().equals(until);
    return until
        .filter(_ -> !isRepeated)
        .map(new StandbyControlPlanner(standby)::advance)
        .orElseGet(OperationPlan::new);
  }

  /** Returns the write that takes back {@link #limit}, if that changes the spec. */
  public Optional<ObjectWrite> limitReversal() {
    return standby
        .role()
        .field()
        .filter(_ -> until.isPresent() && !until.equals(standby.desiredUntil()))
        .map(before ->
            JsonNodeFactory.instance
                .objectNode()
                .put("hold", before.hold())
                .put("until", before.until()))
        .map(fields -> ObjectWrite.merge(standby.set(), Patches.specField("standbyOf", fields)));
  }

  /** Whether the agents must confirm a time, or its removal, before the promotion is sent. */
  public boolean needsEcho() {
    return !hasBegun() && effectiveUntil().or(standby::reportedUntil).isPresent();
  }

  private boolean hasBegun() {
    return standby.role().hasReason(StandbyReasons.PROMOTING);
  }

  /**
   * Returns where the promotion stops applying commits; {@link StandbySettings#HOLD} for a hold.
   */
  public Optional<Instant> effectiveUntil() {
    return until.or(
        standby.role().field().isPresent() ? standby::desiredUntil : standby::reportedUntil);
  }

  /** Plans the annotation that forces the promotion, and the removal of {@code spec.standbyOf}. */
  public OperationPlan promotion() {
    UnitSetRole role = standby.role();
    role.takeoverObstacle()
        .ifPresent(message -> {
          throw new ViewException(ViewException.Kind.REFUSED, message);
        });
    if (!standby.hasStandbyTopology()) {
      throw new ViewException(
          ViewException.Kind.INVALID,
          "%s is not a standby of another set.%s To promote one of its units, add --to UNIT."
              .formatted(
                  role.name(),
                  role.condition()
                      .map(one -> " It is the primary already. " + one.getMessage())
                      .orElse("")));
    }
    if (role.until().isPresent() && effectiveUntil().isEmpty()) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "spec.standbyOf.until: \"%s\" is not a time with its zone. Remove it, or add --until TIME."
              .formatted(role.until().orElseThrow()));
    }
    ObjectWrite removal = ObjectWrite.merge(standby.set(), StandbySwitchover.standbyPatch());
    var plan = new OperationPlan().write(annotation()).write(removal).warn(fencingWarning());
    dataWarning().ifPresent(plan::warn);
    GitOpsTools.reverting(removal.before(), removal.after())
        .map(tool ->
            "%s manages %s, and would restore its spec.standbyOf. Remove that field in its repository too."
                .formatted(tool, role.name()))
        .ifPresent(message -> plan.refuse(OperationPlan.Reason.MANAGED_EXTERNALLY, message));
    return plan;
  }

  /** Says whether the other set is alive, and that the promotion fences it. */
  public String fencingWarning() {
    String other = (isFenced() ? "The promoted set " : "The source ") + standby.source();
    String state =
        standby
            .isSourceAlive()
            .map(alive -> alive ? "is alive" : "is silent, but may still be running")
            .orElse("may be alive: its state is unknown");
    String warning =
        "%s %s. A promotion fences it: it stops serving its clients, and its standbys stop following."
            .formatted(other, state);
    return isFenced()
        ? warning
        : "%s For a drill that leaves it alone, run: %s"
            .formatted(warning, standby.role().command("standby detach"));
  }

  /** Says which commits of its source a standby has. */
  public Optional<String> summary() {
    return standby
        .dataUntil()
        .filter(_ -> !isFenced())
        .map(time ->
            "%s has its source's commits up to at least %s.%s"
                .formatted(
                    standby.role().name(),
                    time,
                    effectiveUntil().isPresent()
                        ? ""
                        : " A promotion first applies what else the bucket has."));
  }

  public boolean resumesWithOwnData() {
    return isFenced() && standby.role().field().isEmpty();
  }

  private Optional<String> dataWarning() {
    UnitSetRole role = standby.role();
    if (resumesWithOwnData()) {
      return Optional.of(
          "%s resumes with its own data only. It gets none of the commits that were made on %s."
              .formatted(role.name(), standby.source()));
    }
    if (isFenced()) {
      return Optional.of(
          "%s first applies the logs of %s, because its spec.standbyOf names that set. A unit that has not received that field yet keeps only its own data."
              .formatted(role.name(), role.field().orElseThrow().sourceFolder()));
    }
    if (until.isPresent()) {
      return role.limit().map("--until replaces %s."::formatted);
    }
    return effectiveUntil()
        .map(time -> time.equals(StandbySettings.HOLD) ? "hold: true" : "until: " + time)
        .map(limit ->
            "%s is held (spec.standbyOf.%s), so it is promoted without its source's later commits. To apply them, first run: %s"
                .formatted(role.name(), limit, role.command("standby resume")))
        .or(() ->
            role.field()
                .map(StandbyOfSpec::delay)
                .map(
                    "The promotion applies the commits that the delay of %s holds back. To stop before a mistake, add --until TIME."
                        ::formatted));
  }

  private ObjectWrite annotation() {
    long epoch =
        standby
            .epoch()
            .orElseThrow(() ->
                new ViewException(
                    ViewException.Kind.REFUSED,
                    "No unit of %s is running. See: %s"
                        .formatted(standby.role().name(), standby.role().command("status"))));
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch
        .withObject("/metadata/annotations")
        .put(Names.ANNOTATION_PROMOTE_STANDBY, Long.toString(epoch));
    var topology = standby.topology().orElseThrow();
    return ObjectWrite.of(ObjectWrite.Verb.MERGE, topology.kind(), topology.object(), patch);
  }

  private boolean isFenced() {
    return standby.role().hasReason(StandbyReasons.FENCED);
  }
}
