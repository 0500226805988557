package io.upm.runtime.upgrade;

import io.upm.api.Conditions;
import io.upm.api.UpgradeProgressStatus;
import io.upm.api.UpgradeProgressStatus.Phase;
import io.upm.api.UpgradeProgressStatus.RefusalStatus;
import io.upm.api.UpgradeProgressStatus.ReplicationStatus;
import io.upm.api.UpgradeProgressStatus.ReplicationStatus.State;
import io.upm.api.UpgradeSpec.Stage;
import io.upm.records.capability.OnlineUpgradeCodec;
import io.upm.records.capability.OnlineUpgradeCodec.Action;
import io.upm.runtime.steps.StepAttempts.Done;
import io.upm.runtime.steps.StepAttempts.GivenUp;
import io.upm.runtime.steps.StepAttempts.Running;
import io.upm.runtime.steps.Write;
import io.upm.spi.capability.OnlineUpgradeCapability.LinkStatus;
import io.upm.spi.topology.FollowedTopology;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides the phases in which both sets exist: one takes the writes, and the other is fenced and
 * follows. Has no side effects.
 *
 * <ol>
 *   <li>Only the set that the stored status names as the writer is opened.
 *   <li>That name changes only after a hand-over has succeeded, which leaves both sets fenced.
 *   <li>Any other end of a hand-over opens the previous writer, in a later epoch. So the servers
 *       refuse what is left of that attempt.
 *   <li>No failure and no deletion ends the Upgrade while the copy is the writer.
 * </ol>
 */
record DecideMove(UpgradeSteps steps, UpgradeSide original, UpgradeSide copy) {
  static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);
  static final Duration FOLLOW_INTERVAL = Duration.ofSeconds(10);

  /** The plugin gives up earlier, so this is for an agent that doesn't answer. */
  static final Duration HAND_OVER_TIMEOUT = Duration.ofSeconds(12);

  private static final Duration SHORT_INTERVAL = Duration.ofSeconds(2);

  UpgradeProgressStatus decide() {
    return switch (status().phase()) {
      case PREPARING_MOVE -> prepareMove();
      case HOLDING ->
          steps.observed.holdsClients()
                  || steps.age().compareTo(FollowedTopology.FOLLOWER_TIMEOUT) > 0
              ? steps.enter(Phase.FENCING)
              : steps.stay("");
      case FENCING -> handOver();
      case OPENING -> open(steps, writer());
      case DETACHING -> detach();
      case AWAITING_VERSION -> awaitVersion();
      case FINISHING -> finish();
      default -> follow();
    };
  }

  private UpgradeProgressStatus follow() {
    boolean originalWrites = writer().equals(original);
    if (originalWrites && isConverted()) {
      return steps.enter(Phase.CLEANING_UP);
    }
    if (originalWrites && steps.upgrade.isMarkedForDeletion()) {
      return steps.giveUp(DecideUpgradeStep.CANCELLED);
    }
    if (!originalWrites && wantsFinish() && !isConverted() && isMoveDue()) {
      return steps.enter(Phase.DETACHING);
    }
    updateCopy();
    boolean wantsMove = !desiredWriter().equals(writer()) && isMoveDue();
    boolean isFollowing =
        status().replication() != null && status().replication().state().appliesChanges();
    Optional<UpgradeSide> unsettled =
        Stream.of(original, copy).filter(side -> !side.isSettled()).findFirst();
    if (wantsMove && isFollowing && unsettled.isEmpty()) {
      return steps.enter(Phase.PREPARING_MOVE);
    }
    String detail =
        unsettled
            .filter(_ -> wantsMove)
            .map(side -> "The writes move once %s is ready.".formatted(side.name()))
            .orElse("");
    return observeLink(
        isFollowing || steps.age().toMinutes() > 0 ? FOLLOW_INTERVAL : SHORT_INTERVAL, detail);
  }

  /** Its deletion would lose data only while it takes the writes. */
  private void updateCopy() {
    boolean isProtected = writer().equals(copy) || desiredWriter().equals(copy);
    steps.write(Write.Verb.UPDATE, steps.objects.servingCopy(original, isProtected));
  }

  private UpgradeProgressStatus observeLink(Duration interval, String detail) {
    if (writer().primary().isEmpty() || fenced().primary().isEmpty()) {
      UpgradeSide down = writer().primary().isEmpty() ? writer() : fenced();
      return record(
          State.UNKNOWN,
          Optional.empty(),
          "%s has no ready primary.".formatted(down.name()),
          detail);
    }
    return switch (steps.run(
        Action.FOLLOW, fenced(), Optional.of(writer()), /* maxAttempts= */ 1)) {
      case Running _ -> steps.stay(detail);
      case GivenUp failed ->
          repeatedAfter(interval, record(State.UNKNOWN, Optional.empty(), failed.cause(), detail));
      case Done done ->
          repeatedAfter(
              interval, afterFollow(OnlineUpgradeCodec.decodeLink(done.values()), detail));
    };
  }

  private UpgradeProgressStatus repeatedAfter(Duration interval, UpgradeProgressStatus observed) {
    return observed.phase() == Phase.FOLLOWING && steps.hasRested(interval)
        ? observed.with(next -> next.epoch = status().epoch() + 1)
        : observed;
  }

  private UpgradeProgressStatus afterFollow(LinkStatus link, String detail) {
    return switch (link.state()) {
      case WRITER_FENCED -> steps.enter(Phase.OPENING);
      case FOLLOWING -> record(State.FOLLOWING, link.lag(), link.message(), detail);
      case BLOCKED -> record(State.BLOCKED, link.lag(), link.message(), detail);
      case COPYING -> record(State.COPYING, link.lag(), link.message(), detail);
      case STALLED -> record(State.STALLED, link.lag(), link.message(), detail);
    };
  }

  /** The time is that of the call, so that an unchanged observation writes nothing. */
  private UpgradeProgressStatus record(
      State state, Optional<Duration> lag, String message, String detail) {
    String time =
        steps.observed.calls().stream()
            .flatMap(call -> Stream.ofNullable(call.getStatus()))
            .flatMap(call -> Stream.ofNullable(call.completionTime()))
            .max(Comparator.naturalOrder())
            .orElse(status().since());
    return steps
        .stay(detail)
        .with(next ->
            next.replication =
                new ReplicationStatus(
                    state,
                    lag.map(Duration::toMillis).orElse(null),
                    message.isEmpty() ? null : message,
                    time));
  }

  /**
   * Nobody expects a pause after a failure was reported. Only the last move of a finish or of a
   * cancellation is repeated, because the Upgrade can't end without it.
   */
  private boolean isMoveDue() {
    RefusalStatus last = status().refusal();
    if (last == null || !steps.upgrade.hasFailedAttempt()) {
      return true;
    }
    return (isConverted() || steps.upgrade.isMarkedForDeletion())
        && !Instant.parse(last.time()).plus(RETRY_INTERVAL).isAfter(steps.observed.now());
  }

  private UpgradeProgressStatus prepareMove() {
    if (desiredWriter().equals(writer())
        || writer().primary().isEmpty()
        || fenced().primary().isEmpty()) {
      return steps.enter(Phase.FOLLOWING, next -> next.replication = null);
    }
    updateCopy();
    // Only the writer's own backups can restore a time at which it took the writes.
    if (fenced().equals(copy) && steps.observed.newestBackup(copy, _ -> true).isEmpty()) {
      return steps.stay("%s has no backup yet".formatted(copy.name()));
    }
    return steps.after(
        steps.run(Action.PREPARE, fenced(), Optional.of(writer()), /* maxAttempts= */ 1),
        _ -> steps.enter(Phase.HOLDING, next -> next.pausedAt = steps.observed.now().toString()),
        cause -> refuse(Phase.FOLLOWING, cause));
  }

  private UpgradeProgressStatus handOver() {
    return switch (steps.run(
        Action.HAND_OVER, fenced(), Optional.of(writer()), /* maxAttempts= */ 1)) {
      case Done _ ->
          steps.enter(
              Phase.OPENING,
              next -> {
                next.writer = fenced().name();
                next.refusal = null;
                next.replication = null;
              });
      case GivenUp failed -> refuse(Phase.OPENING, failed.cause());
      case Running _ when steps.age().compareTo(HAND_OVER_TIMEOUT) > 0 ->
          refuse(Phase.OPENING, "%s has not taken over in time.".formatted(fenced().name()));
      case Running running -> steps.stay(running.detail());
    };
  }

  private UpgradeProgressStatus refuse(Phase next, String cause) {
    return steps.enter(
        next,
        draft -> {
          draft.replication = null;
          draft.refusal =
              new RefusalStatus(
                  cause,
                  Conditions.time(steps.observed.now()),
                  steps.upgrade.getMetadata().getGeneration());
        });
  }

  /** It needs no peer, so it also works if the other set is gone. */
  static UpgradeProgressStatus open(UpgradeSteps steps, UpgradeSide writer) {
    String pausedAt = steps.status.pausedAt();
    return steps.after(
        steps.run(Action.OPEN, writer, Optional.empty(), /* maxAttempts= */ 1),
        _ ->
            steps.enter(
                Phase.FOLLOWING,
                next -> {
                  next.pausedAt = null;
                  if (pausedAt != null) {
                    next.pauseMillis =
                        Duration.between(Instant.parse(pausedAt), steps.observed.now()).toMillis();
                  }
                }),
        cause -> steps.repeatAfter(Duration.ofSeconds(1), cause));
  }

  private UpgradeProgressStatus detach() {
    if (!wantsFinish()) {
      return steps.enter(Phase.FOLLOWING, next -> next.replication = null);
    }
    return steps.after(
        steps.run(Action.DETACH, original, Optional.of(copy), /* maxAttempts= */ 3),
        _ ->
            steps.after(
                steps.call(
                    "prepare", original, steps.objects.preparation(original), /* maxAttempts= */ 1),
                _ ->
                    steps.observed.isPrepared()
                        ? steps.enter(Phase.AWAITING_VERSION, next -> next.replication = null)
                        : steps.repeatAfter(RETRY_INTERVAL, ""),
                this::refuseFinish),
        this::refuseFinish);
  }

  /** The original follows again meanwhile, so that the writer's log doesn't pile up. */
  private UpgradeProgressStatus refuseFinish(String cause) {
    return refuse(Phase.FOLLOWING, "%s can't be upgraded: %s".formatted(original.name(), cause));
  }

  private UpgradeProgressStatus awaitVersion() {
    if (isConverted()) {
      return steps.enter(Phase.FINISHING);
    }
    // A new primary needs its own preparation.
    return wantsFinish() && steps.observed.isPrepared()
        ? steps.stay("")
        : steps.enter(Phase.DETACHING);
  }

  private UpgradeProgressStatus finish() {
    return !isConverted() || original.isSettled()
        ? steps.enter(Phase.FOLLOWING, next -> next.refusal = null)
        : steps.stay(original.halt().orElseGet(original::progress));
  }

  private UpgradeSide desiredWriter() {
    boolean wantsCopy = wantsFinish() || steps.upgrade.getSpec().stage() == Stage.CUTOVER;
    return wantsCopy && !isConverted() && !steps.upgrade.isMarkedForDeletion() ? copy : original;
  }

  private boolean wantsFinish() {
    return steps.upgrade.getSpec().stage() == Stage.FINISH && !steps.upgrade.isMarkedForDeletion();
  }

  private boolean isConverted() {
    return original.spec().hasVersion(steps.upgrade.getSpec().version());
  }

  private UpgradeSide writer() {
    return status().writer().equals(copy.name()) ? copy : original;
  }

  private UpgradeSide fenced() {
    return status().writer().equals(copy.name()) ? original : copy;
  }

  private UpgradeProgressStatus status() {
    return steps.status;
  }
}
