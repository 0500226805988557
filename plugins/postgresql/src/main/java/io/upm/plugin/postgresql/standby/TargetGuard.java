package io.upm.plugin.postgresql.standby;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.standby.ReplayLimit;
import io.upm.plugin.postgresql.archive.ExcessWal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Ensures that a server has no unreplayed commit beyond a new target. From then on it gets none, so
 * the result is stored: after a crash, the commits that a held server replays again are no excess.
 */
final class TargetGuard {
  private static final String FAILED = "the standby's target can't be recorded";

  /** A server that keeps up with its stream is held without a restart. */
  private static final Duration HOLD_GRACE_PERIOD = Duration.ofSeconds(1);

  private final Path checked;
  private final ExcessWal excess;
  private Optional<Instant> excessSince = Optional.empty();

  /** What the follower does next. */
  enum Verdict {
    CONTINUE,
    WAIT,
    RESTART
  }

  TargetGuard(Path data) {
    this.checked = data.resolve("upm.checked-target");
    this.excess = new ExcessWal(data);
  }

  Verdict check(ReplayLimit target, FollowingServer.Replay replay, Instant now) {
    String time = target.time().toString();
    if (Files.exists(checked)
        && FileWork.get(FAILED, () -> Files.readString(checked)).equals(time)) {
      return Verdict.CONTINUE;
    }
    OptionalLong end = excess.find(replay.lsn(), target.time());
    if (end.isEmpty()) {
      if (replay.isReceiving()) {
        return Verdict.WAIT;
      }
      forget();
      FileWork.run(FAILED, () -> Directories.write(checked, time));
      return Verdict.CONTINUE;
    }
    excessSince = excessSince.or(() -> Optional.of(now));
    if (target.kind() == ReplayLimit.Kind.HOLD
        && !(replay.isDelayed() || replay.isPaused() || replay.isBlocked())
        && now.isBefore(excessSince.orElseThrow().plus(HOLD_GRACE_PERIOD))) {
      return Verdict.WAIT;
    }
    excess.eraseAtNextStart(end.getAsLong());
    return Verdict.RESTART;
  }

  /** Must be called before the server gets WAL beyond the last target. */
  void forget() {
    excessSince = Optional.empty();
    excess.keep();
    FileWork.run(FAILED, () -> Files.deleteIfExists(checked));
  }
}
