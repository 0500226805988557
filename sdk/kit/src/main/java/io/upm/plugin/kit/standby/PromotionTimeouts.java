package io.upm.plugin.kit.standby;

import java.time.Duration;
import java.time.Instant;

/** Decides when a forced promotion has waited long enough for the source and for its archive. */
final class PromotionTimeouts {
  /** A source that still runs has fenced itself this long after a claim was published. */
  private static final Duration FENCING_TIME = Duration.ofSeconds(8);

  private static final Duration UNREACHABLE_TIMEOUT = Duration.ofSeconds(30);

  /** The user needs time to add a missing key, and the kubelet to update the mounted Secret. */
  private static final Duration UNREADABLE_TIMEOUT = Duration.ofMinutes(10);

  private final Instant began;
  private Instant lastUnpublished;
  private Archive archive = Archive.READABLE;
  private Instant archiveSince;

  /** The result of an attempt to read the source's archive. */
  enum Archive {
    READABLE,
    /** The bucket answers, but the user has to fix something, such as a key. */
    UNREADABLE,
    UNREACHABLE
  }

  PromotionTimeouts(Instant began) {
    this.began = began;
    this.lastUnpublished = began;
    this.archiveSince = began;
  }

  /** One failed request doesn't shorten the time that the user has to fix an unreadable archive. */
  void observe(Archive observed, StandbyState state, Instant now) {
    archiveSince = archive == Archive.READABLE ? now : archiveSince;
    archive = archive == Archive.UNREADABLE && observed == Archive.UNREACHABLE ? archive : observed;
    lastUnpublished = state.unpublished().isPresent() ? now : lastUnpublished;
  }

  /** Returns when the promotion continues without the logs that it can't read. */
  Instant archiveDeadline() {
    return archiveSince.plus(archiveTimeout());
  }

  boolean haveElapsed(StandbyUnit unit, StandbyState state) {
    return unit.hasElapsed(archiveTimeout(), archiveSince)
        && (state.unpublished().isEmpty()
            ? unit.hasElapsed(FENCING_TIME, lastUnpublished)
            : unit.hasElapsed(UNREACHABLE_TIMEOUT, began));
  }

  private Duration archiveTimeout() {
    return switch (archive) {
      case READABLE -> Duration.ZERO;
      case UNREADABLE -> UNREADABLE_TIMEOUT;
      case UNREACHABLE -> UNREACHABLE_TIMEOUT;
    };
  }
}
