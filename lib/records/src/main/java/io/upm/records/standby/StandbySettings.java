package io.upm.records.standby;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A set's {@code spec.standbyOf}.
 *
 * @param address empty without streaming
 * @param until the time of the last commit to apply, or {@link #HOLD}
 * @param detach empty if the set stays what it is, a standby or detached
 */
public record StandbySettings(
    String source,
    String address,
    Duration delay,
    Optional<Instant> until,
    Optional<Boolean> detach) {
  /** As {@code until}, it keeps a unit where it is. */
  public static final Instant HOLD = Instant.EPOCH;

  public static StandbySettings throughBucket(String source) {
    return new StandbySettings(source, "", Duration.ZERO, Optional.empty(), Optional.empty());
  }

  public boolean detaches() {
    return detach.orElse(false);
  }

  public boolean attaches() {
    return !detach.orElse(true);
  }

  /** Returns the time that the user has chosen; empty for a hold. */
  public Optional<Instant> targetTime() {
    return until.filter(HOLD::isBefore);
  }

  /**
   * Returns what applies at a time. A time in the future, as from a wrong time zone, must not end a
   * delay.
   */
  public StandbySettings effectiveAt(Instant now) {
    Optional<Instant> target = until.filter(time -> delay.isZero() || !time.isAfter(now));
    return new StandbySettings(
        source,
        until.isPresent() || detaches() ? "" : address,
        target.isPresent() ? Duration.ZERO : delay,
        target,
        detach);
  }

  public StandbySettings withAddress(String other) {
    return new StandbySettings(source, other, delay, until, detach);
  }

  public StandbySettings withUntil(Optional<Instant> other) {
    return new StandbySettings(source, address, delay, other, detach);
  }
}
