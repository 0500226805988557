package io.upm.plugin.mysql.group;

import io.upm.records.time.ExponentialBackoff;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;

/**
 * Tracks the attempts at an operation that may keep failing, with exponential backoff. Each attempt
 * is persisted before it starts, and its step may be repeated for a short time.
 *
 * @param count the number of attempts so far
 * @param last when the last attempt started
 */
record GroupAttempts(String subject, int count, Instant last) {
  /** The prefix of the keys in {@link Memory#facts()}. */
  static final String TRIED = "tried.";

  private static final Duration ATTEMPT_DURATION = Duration.ofSeconds(15);
  private static final ExponentialBackoff BACKOFF =
      new ExponentialBackoff(Duration.ofSeconds(30), Duration.ofMinutes(8));

  /**
   * @param subject the name of a joining member, or the key of another operation
   */
  static GroupAttempts load(Memory memory, String subject) {
    String[] stored = memory.facts().getOrDefault(TRIED + subject, "0 ").split(" ", 2);
    try {
      return new GroupAttempts(subject, Integer.parseInt(stored[0]), Instant.parse(stored[1]));
    } catch (DateTimeException | NumberFormatException e) {
      return new GroupAttempts(subject, 0, Instant.EPOCH);
    }
  }

  /** Whether an attempt is in progress. */
  boolean isInProgress(Instant now) {
    return now.isBefore(last.plus(ATTEMPT_DURATION));
  }

  /** Returns when the next attempt may start. */
  Instant nextAttemptAt() {
    return count == 0 ? Instant.EPOCH : last.plus(BACKOFF.delayAfter(count));
  }

  /** Persists the start of the next attempt. */
  Decision start(Memory memory, Instant now, String reason) {
    return new Decision.Remember(
        memory.with(TRIED + subject, "%d %s".formatted(count + 1, now)), reason);
  }
}
