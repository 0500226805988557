package io.upm.plugin.mysql.group;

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
record GroupAttempts(String about, int count, Instant last) {
  /** The prefix of the keys in {@link Memory#facts()}. */
  static final String TRIED = "tried.";

  private static final Duration TIME = Duration.ofSeconds(15);
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(30);
  private static final int MOST_DOUBLINGS = 4;

  /**
   * @param about the name of a joining member, or the key of another operation
   */
  static GroupAttempts at(Memory memory, String about) {
    String[] noted = memory.facts().getOrDefault(TRIED + about, "0 ").split(" ", 2);
    try {
      return new GroupAttempts(about, Integer.parseInt(noted[0]), Instant.parse(noted[1]));
    } catch (DateTimeException | NumberFormatException e) {
      return new GroupAttempts(about, 0, Instant.EPOCH);
    }
  }

  /** Whether an attempt is in progress. */
  boolean isOpen(Instant now) {
    return now.isBefore(last.plus(TIME));
  }

  /** Returns when the next attempt may start. */
  Instant next() {
    int doublings = Math.min(Math.max(count - 1, 0), MOST_DOUBLINGS);
    return count == 0 ? Instant.EPOCH : last.plus(FIRST_PAUSE.multipliedBy(1L << doublings));
  }

  /** Persists the start of the next attempt. */
  Decision begin(Memory memory, Instant now, String reason) {
    return new Decision.Remember(
        memory.with(TRIED + about, "%d %s".formatted(count + 1, now)), reason);
  }
}
