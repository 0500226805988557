package io.upm.plugin.kit.standby;

import io.upm.spi.PluginException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The latest commit time that a standby may apply. Has no side effects.
 *
 * @param time by the source's clock
 */
public record ReplayLimit(Instant time, Kind kind) {
  /** Where the limit comes from. */
  public enum Kind {
    /** The time moves with the clock. */
    DELAY,
    /** The user has chosen the time. */
    UNTIL,
    /** The unit stays where it is, and the time is the epoch. */
    HOLD
  }

  /** Returns empty if all commits are due. A time replaces the delay once that time is past. */
  public static Optional<ReplayLimit> of(Upstream source, Instant now) {
    if (source.delay().isPositive() && source.until().stream().allMatch(now::isBefore)) {
      return Optional.of(new ReplayLimit(now.minus(source.delay()), Kind.DELAY));
    }
    return source
        .until()
        .map(time -> new ReplayLimit(time, time.equals(Instant.EPOCH) ? Kind.HOLD : Kind.UNTIL));
  }

  /**
   * Chooses the newest usable backup that ended before the limit. Without one, a delayed or held
   * standby starts from the newest backup.
   *
   * @param backups supplies the source's backups, newest first
   * @param ended returns a time that is not before a backup's last commit
   * @param isContinued whether the source's archive continues a backup
   * @throws PluginException of kind USER if no backup leads to the time that the user has chosen
   */
  public static <B> Optional<B> chooseSeed(
      Optional<ReplayLimit> limit,
      Supplier<Stream<B>> backups,
      Function<B, Instant> ended,
      Predicate<B> isContinued) {
    if (limit.isEmpty() || limit.get().kind == Kind.HOLD) {
      return backups.get().findFirst().filter(isContinued);
    }
    // An engine may know the age of its data only to the second.
    Instant time = limit.get().time.truncatedTo(ChronoUnit.SECONDS);
    Optional<B> oldEnough =
        backups
            .get()
            .filter(one -> ended.apply(one).isBefore(time))
            .filter(isContinued)
            .findFirst();
    if (oldEnough.isPresent() || limit.get().kind == Kind.DELAY) {
      return oldEnough.or(() -> backups.get().findFirst().filter(isContinued));
    }
    Optional<Instant> earliest =
        backups.get().filter(isContinued).map(ended).min(Comparator.naturalOrder());
    if (earliest.isPresent()) {
      throw PluginException.user(
          "spec.standbyOf.until: no backup of the source leads to %s. Set it to %s or later, as with upm standby detach --until. To cancel a detachment, use upm standby attach."
              .formatted(
                  limit.get().time, earliest.get().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1)));
    }
    return Optional.empty();
  }
}
