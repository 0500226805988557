package io.upm.operations.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.StandbyOfSpec;
import io.upm.api.StandbyReasons;
import io.upm.api.UnitSet;
import io.upm.records.time.TypedTime;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Reads from a UnitSet whether it is held, detached or fenced. {@code spec.standbyOf} alone doesn't
 * make a standby, because a detached set keeps that field. It does no I/O.
 */
public record UnitSetRole(UnitSet set) {
  public Optional<StandbyOfSpec> field() {
    return Optional.ofNullable(set.getSpec().standbyOf());
  }

  /**
   * Returns empty if {@code until} is absent or malformed. It needs a zone, because a guess could
   * apply the mistake that the user wants to avoid.
   */
  public static Optional<Instant> untilTime(StandbyOfSpec field) {
    return Optional.ofNullable(field.until())
        .flatMap(TypedTime::parse)
        .filter(Instant.EPOCH::isBefore);
  }

  /** Whether the condition {@code Standby} has one of these reasons. */
  public boolean hasReason(String... reasons) {
    return condition().map(Condition::getReason).filter(Set.of(reasons)::contains).isPresent();
  }

  /** Returns the condition {@code Standby} of a set that has or had a peer. */
  public Optional<Condition> condition() {
    return Optional.ofNullable(set.getStatus())
        .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.STANDBY))
        .filter(condition -> !StandbyReasons.RECORD_REFUSED.equals(condition.getReason()));
  }

  /** Whether the set is a standby, or is being seeded as one. */
  public boolean isOrBecomesStandby() {
    return condition()
        .map(one -> "True".equals(one.getStatus()))
        .orElseGet(() -> field().isPresent() && !requestsDetachment());
  }

  public boolean requestsDetachment() {
    return field().map(StandbyOfSpec::detach).orElse(false);
  }

  /** Whether the set is independent of the source that it had. */
  public boolean isDetached() {
    // With standbys of its own, it has the reason of any other source.
    return hasReason(StandbyReasons.DETACHED)
        || (requestsDetachment()
            && hasReason(StandbyReasons.SOURCE, StandbyReasons.STANDBY_REFUSED));
  }

  public boolean isOrBecomesDetached() {
    return requestsDetachment() || hasReason(StandbyReasons.DETACHING, StandbyReasons.DETACHED);
  }

  public boolean isHeld() {
    return field().map(StandbyOfSpec::hold).orElse(false);
  }

  /** Returns {@code spec.standbyOf.until}, unless a hold overrules it. */
  public Optional<String> until() {
    return field().map(StandbyOfSpec::until).filter(_ -> !isHeld());
  }

  /** Returns the field that stops the standby, with its value. */
  public Optional<String> limit() {
    return isHeld()
        ? Optional.of("spec.standbyOf.hold: true")
        : until().map(time -> "spec.standbyOf.until: " + time);
  }

  /** Returns the warning for a standby that falls behind until a user resumes it. */
  public Optional<String> holdWarning() {
    return limit()
        .filter(_ -> isOrBecomesStandby() && !isOrBecomesDetached())
        .map(limit ->
            "%s is held (%s), and applies no later commits. To follow its source again, run: %s"
                .formatted(name(), limit, command("standby resume")));
  }

  /** Returns why a detached set can't take over from its previous source. */
  public Optional<String> takeoverObstacle() {
    return Optional.of(
            "%s is %s its source, so it can't take over from that set. If that set is lost, promote another standby, or restore its backup. To make it a standby again, which sets its data aside, run: %s"
                .formatted(
                    name(),
                    isDetached() ? "detached from" : "being detached from",
                    command("standby attach")))
        .filter(_ -> isOrBecomesDetached());
  }

  /** Returns what the set's deletion means for other sets. */
  public Optional<String> deletionWarning() {
    if (hasReason(StandbyReasons.DETACHED)) {
      return Optional.of(
          "%s is a detached standby. Its own writes exist in no other set.".formatted(name()));
    }
    if (hasReason(StandbyReasons.FENCED)) {
      return Optional.of(
          "%s is fenced, and may have commits that the promoted set lacks.".formatted(name()));
    }
    if (isOrBecomesStandby()) {
      return Optional.of(
          "%s is a standby of %s, which loses this standby's protection."
              .formatted(name(), field().map(StandbyOfSpec::sourceFolder).orElse("another set")));
    }
    return condition()
        .map(condition ->
            "%s has or had a standby, which is neither deleted nor promoted. To keep a writable database, switch over first. %s"
                .formatted(name(), condition.getMessage()));
  }

  public String name() {
    return set.getMetadata().getName();
  }

  /** Returns a command of the tool for this set. */
  public String command(String verb) {
    return "upm %s %s -n %s".formatted(verb, name(), set.getMetadata().getNamespace());
  }
}
