package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.standby.StandbyProgress.Phase;
import io.upm.records.standby.FollowerStatus;
import io.upm.records.standby.StandbyReply.Divergence;
import io.upm.records.standby.StandbySettings;
import java.time.Instant;
import java.util.Optional;

/** Compares a unit's progress with what its spec asks for. Has no side effects. */
record FollowingTarget(StandbySettings peer, Upstream upstream, StandbyProgress progress) {
  /**
   * The engine is not asked about a detached unit's data, because a position can't prove that it is
   * unchanged.
   */
  static final StandbyProgress DETACHED_DATA =
      new StandbyProgress(
          Phase.DIVERGED,
          /* position= */ "",
          0,
          Instant.EPOCH,
          /* hasFinalPosition= */ false,
          /* problem= */ "");

  boolean isReadyToDetach() {
    if (!upstream.isDetaching() || !progress.problem().isEmpty()) {
      return false;
    }
    return peer.until().isPresent()
        ? progress.phase() == Phase.AT_TARGET
        : progress.phase() == Phase.WAITING && upstream.store().isPresent();
  }

  boolean needsNewCopy() {
    return progress.phase() == Phase.DIVERGED || (isPassed() && upstream.isDetaching());
  }

  FollowerStatus status(FollowerStatus.Liveness source) {
    return new FollowerStatus(
        source,
        peer.until(),
        switch (progress.phase()) {
          case AT_TARGET -> FollowerStatus.Target.REACHED;
          case PAST_TARGET -> FollowerStatus.Target.PASSED;
          case APPLYING, STREAMING, WAITING, DIVERGED -> FollowerStatus.Target.NOT_REACHED;
        });
  }

  Optional<String> problem() {
    return peer.targetTime()
        .filter(_ -> isPassed())
        .map(
            "It already has commits after spec.standbyOf.until, %s, and applies no more. Choose a later time, or detach the set, which restores an earlier backup."
                ::formatted);
  }

  String reasonForNewCopy(Divergence divergence) {
    if (divergence == Divergence.AWAITS_BACKUP && peer.targetTime().isPresent()) {
      return StandbySeeder.noBackupBefore(upstream.folder(), peer.targetTime().get());
    }
    return "It has commits %s. It is reseeded %s, and its current data stays on its volume."
        .formatted(
            isPassed()
                ? "after spec.standbyOf.until"
                : "that %s lacks".formatted(upstream.folder()),
            divergence == Divergence.RESEEDABLE
                ? "from a backup"
                : "as soon as that set has a new backup");
  }

  private boolean isPassed() {
    return progress.phase() == Phase.PAST_TARGET;
  }
}
