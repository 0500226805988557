package io.upm.runtime.unitset;

import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.api.Conditions;
import io.upm.api.Names;
import io.upm.api.Reasons;
import io.upm.api.UnitSetSpec;
import io.upm.api.UpgradeStatus;
import io.upm.api.UpgradeStatus.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether units may get another version or image. Has no side effects. The rules:
 *
 * <ol>
 *   <li>The upgrade is checked first. A recent check that a user has requested counts.
 *   <li>A failed check is repeated now and then, because its cause may be outside the spec. The
 *       status keeps the failure until then.
 *   <li>A rollout doesn't begin with an old result, such as one from before a maintenance window.
 *   <li>An irreversible upgrade begins with a backup, or with the user's consent to go without.
 * </ol>
 */
final class DecideUpgrade {
  static final Duration RETRY_INTERVAL = Duration.ofMinutes(5);
  private static final Duration MAX_AGE = Duration.ofMinutes(15);

  /** Observes the objects of an attempt, and has the missing ones created. */
  interface Steps {
    UpgradeCheckResult check(UpgradeCheckObjects objects);

    /** Returns empty until the Backup has a status. */
    Optional<BackupStatus> backUp(Backup backup);
  }

  private final UpgradeTarget target;
  private final Steps steps;
  private final Instant now;

  DecideUpgrade(UpgradeTarget target, Steps steps) {
    this.target = target;
    this.steps = steps;
    this.now = target.view().now();
  }

  /** Returns the next status of a check that a user has requested. */
  UpgradeStatus onRequest(String id) {
    return check(target.newStatus(id));
  }

  /**
   * Returns the next status of the spec's upgrade.
   *
   * @param requested the result of the last check that a user has requested
   * @param isDue whether the rollout would change a unit now
   */
  UpgradeStatus onSpec(
      Optional<UpgradeStatus> last, Optional<UpgradeStatus> requested, boolean isDue) {
    UpgradeStatus fresh = target.newStatus(/* request= */ null);
    UpgradeStatus status =
        last.filter(one -> Objects.equals(one.inputs(), fresh.inputs())).orElse(fresh);
    if (status.phase() == Phase.CHECKING || status.phase() == Phase.FAILED) {
      status = withRequestedResult(status, requested);
    }
    boolean begins = isDue && !target.hasBegun();
    if (begins && status.phase() == Phase.PASSED && isOlderThan(MAX_AGE, status)) {
      status = status.in(Phase.CHECKING, null).withBackup(null);
    }
    if (needsCheck(status)) {
      status = check(status);
    }
    return keepBackup(
        last,
        status.phase() == Phase.CHECKING || status.phase() == Phase.FAILED
            ? status
            : secureWayBack(status, isDue));
  }

  /**
   * Returns the status while no unit is to be upgraded. The name of the backup stays for as long as
   * the spec has that version. The last status may be from just before the first unit changed.
   */
  static Optional<UpgradeStatus> atRest(Optional<UpgradeStatus> last, ObservedSet view) {
    UnitSetSpec spec = view.set().getSpec();
    boolean hasBegun = view.units().stream().map(UnitObjects::version).anyMatch(spec::hasVersion);
    return last.filter(one -> spec.hasVersion(one.version()))
        .filter(one -> one.phase() == Phase.PASSED || (hasBegun && one.phase() == Phase.BACKING_UP))
        .map(one -> one.phase() == Phase.PASSED ? one : one.in(Phase.PASSED, null));
  }

  /** Once a unit has changed, no later backup has the data from before the upgrade. */
  private UpgradeStatus keepBackup(Optional<UpgradeStatus> last, UpgradeStatus next) {
    return last.filter(_ -> target.hasBegun() && next.phase() != Phase.FAILED && !hasConsent())
        .filter(one -> one.phase() != Phase.FAILED && one.version().equals(next.version()))
        .map(UpgradeStatus::backup)
        .map(next::withBackup)
        .orElse(next);
  }

  /** Returns what holds the rollout back in this status; empty if it may go on. */
  Optional<RolloutHold> hold(UpgradeStatus status) {
    String message = Objects.requireNonNullElse(status.message(), "");
    return switch (status.phase()) {
      case PASSED -> Optional.empty();
      case CHECKING ->
          Optional.of(
              RolloutHold.awaiting(
                  target.unitNames(),
                  "the check of version %s: %s".formatted(status.version(), message)));
      case BACKING_UP -> Optional.of(RolloutHold.awaiting(target.unitNames(), message));
      case NEEDS_CONSENT ->
          Optional.of(
              RolloutHold.failed(target.unitNames(), Reasons.IRREVERSIBLE_UPGRADE, message));
      case FAILED ->
          Optional.of(
              RolloutHold.failed(
                  target.unitNames(),
                  Reasons.UPGRADE_CHECK_FAILED,
                  "The units keep their version and image, because the change to %s is not safe: %s. Fix that, or revert the spec."
                      .formatted(status.version(), message)));
    };
  }

  private UpgradeStatus withRequestedResult(
      UpgradeStatus status, Optional<UpgradeStatus> requested) {
    return requested
        .filter(one -> one.phase() == Phase.PASSED && Objects.equals(one.inputs(), status.inputs()))
        .filter(one -> !isOlderThan(MAX_AGE, one) && checkedAt(one).isAfter(checkedAt(status)))
        .map(one ->
            status
                .in(Phase.PASSED, one.message())
                .endedAt(Conditions.time(checkedAt(one)))
                .withBackup(null))
        .orElse(status);
  }

  private boolean needsCheck(UpgradeStatus status) {
    return status.phase() == Phase.CHECKING
        || (status.phase() == Phase.FAILED
            && (isOlderThan(RETRY_INTERVAL, status)
                || target.isNamedBy(Names.ANNOTATION_SKIP_UPGRADE_CHECK)
                || (status.backup() != null && hasConsent())));
  }

  private UpgradeStatus check(UpgradeStatus status) {
    UpgradeCheckResult result = resultOf(status);
    if (result.phase() != Phase.CHECKING) {
      return ended(status.in(result.phase(), result.message().isEmpty() ? null : result.message()))
          .withBackup(null);
    }
    return status.phase() == Phase.FAILED ? status : status.in(Phase.CHECKING, result.message());
  }

  private UpgradeCheckResult resultOf(UpgradeStatus attempt) {
    String skip = Names.ANNOTATION_SKIP_UPGRADE_CHECK;
    if (target.isNamedBy(skip)) {
      return new UpgradeCheckResult(
          Phase.PASSED, "the annotation %s skips the check".formatted(skip));
    }
    // A reversible change may be what heals a set that is down.
    if (attempt.irreversible()
        && target.hasLiveCheck()
        && target.units().stream().noneMatch(UnitState::isReady)
        && !target.hasBegun()) {
      return new UpgradeCheckResult(
          Phase.CHECKING,
          "the data can be checked only while a server runs. Start the set, or skip the check: "
              + target.annotateCommand(skip));
    }
    return steps.check(new UpgradeCheckObjects(target, attempt));
  }

  private UpgradeStatus secureWayBack(UpgradeStatus status, boolean isDue) {
    boolean isSecured = status.phase() == Phase.PASSED && status.backup() != null;
    if (!status.irreversible() || isSecured || target.hasBegun() || hasConsent()) {
      return status.phase() == Phase.PASSED
          ? status
          : status.in(Phase.PASSED, null).withBackup(null);
    }
    Optional<Backup> backup = new UpgradeCheckObjects(target, status).backup();
    if (backup.isEmpty()) {
      return status.in(
          Phase.NEEDS_CONSENT,
          ("The upgrade to %s converts the data, and the set has no backup to return to. Set"
                  + " spec.backup, or upgrade without one: %s")
              .formatted(status.version(), consentCommand()));
    }
    return isDue || status.phase() == Phase.BACKING_UP
        ? backUp(status, backup.get())
        : status.in(Phase.PASSED, status.phase() == Phase.PASSED ? status.message() : null);
  }

  private UpgradeStatus backUp(UpgradeStatus status, Backup backup) {
    String name = backup.getMetadata().getName();
    // Its name is recorded before it is created, so that a lost status starts no second one.
    Optional<BackupStatus> state =
        status.phase() == Phase.BACKING_UP ? steps.backUp(backup) : Optional.empty();
    String progress = Conditions.withoutPeriod(state.map(BackupStatus::message).orElse("starting"));
    if (state.filter(BackupStatus::finished).isEmpty()) {
      return status
          .in(Phase.BACKING_UP, "Backup %s: %s".formatted(name, progress))
          .withBackup(name);
    }
    return ended(
            state.get().phase() == BackupStatus.Phase.SUCCEEDED
                ? status.in(Phase.PASSED, null)
                : status.in(
                    Phase.FAILED,
                    "it converts the data, and Backup %s has failed: %s. To upgrade without a backup, run: %s"
                        .formatted(name, progress, consentCommand())))
        .withBackup(name);
  }

  private boolean hasConsent() {
    return target.isNamedBy(Names.ANNOTATION_ALLOW_IRREVERSIBLE);
  }

  private String consentCommand() {
    return target.annotateCommand(Names.ANNOTATION_ALLOW_IRREVERSIBLE);
  }

  private UpgradeStatus ended(UpgradeStatus status) {
    return status.endedAt(Conditions.time(now));
  }

  private boolean isOlderThan(Duration age, UpgradeStatus status) {
    return checkedAt(status).plus(age).isBefore(now);
  }

  private static Instant checkedAt(UpgradeStatus status) {
    @Nullable String time = status.checkedAt();
    return time == null ? Instant.EPOCH : Instant.parse(time);
  }
}
