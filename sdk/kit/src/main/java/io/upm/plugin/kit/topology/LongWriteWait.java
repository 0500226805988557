package io.upm.plugin.kit.topology;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Limits how long a switchover waits for writing statements. Has no side effects.
 *
 * <p>A statement that was running when the wait began may be a migration, so it gets {@link
 * #MAXIMUM}. Later ones count only for {@link #FOR_LATER_WRITES}, because overlapping batch jobs
 * never leave a gap.
 */
public final class LongWriteWait {
  /** The fact with the start of the wait. {@link SourceWish#withoutAttempt} removes it. */
  public static final String SINCE = "longWriteSince";

  private static final Duration MAXIMUM = Duration.ofHours(1);

  /** A node drain evicts the primary after a minute. */
  private static final Duration FOR_LATER_WRITES = Duration.ofSeconds(30);

  private LongWriteWait() {}

  /**
   * Returns empty if the switchover should start now, and interrupt the writers.
   *
   * @param age how long the oldest writing statement has run
   * @param obstacle names that statement, and how to end it
   */
  public static Optional<Decision> decide(
      Memory memory, Instant now, Duration age, Decision.WaitFor obstacle) {
    // A much older fact is from a request that was withdrawn, or that something else has blocked.
    Optional<Instant> since =
        memory
            .fact(SINCE)
            .map(Instant::parse)
            .filter(now.minus(MAXIMUM).minus(FOR_LATER_WRITES)::isBefore);
    if (since.isEmpty()) {
      return Optional.of(
          new Decision.Remember(
              memory.with(SINCE, now.toString()), "the switchover waits for a long write"));
    }
    Instant deadline =
        since.get().plus(now.minus(age).isAfter(since.get()) ? FOR_LATER_WRITES : MAXIMUM);
    return now.isBefore(deadline)
        ? Optional.of(
            new Decision.WaitFor(
                obstacle.predicate() + ". At the deadline, the write is rolled back",
                deadline,
                obstacle.unblock()))
        : Optional.empty();
  }
}
