package io.upm.runtime.provision;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * Schedules the periodic comparison of declared objects with their engines. Each comparison is a
 * GrpcCall, so objects that are due get time slots at a fixed rate, in the order of their requests.
 * With thousands of objects the interval grows, but the load on the API server does not.
 * Thread-safe.
 */
final class CheckTurns {
  /** The minimum time between two comparisons of one object. */
  static final Duration INTERVAL = Duration.ofMinutes(5);

  /** The time between two consecutive slots. */
  static final Duration PACE = Duration.ofSeconds(2);

  private final Map<String, Turn> turns = new HashMap<>();
  private Instant nextFree = Instant.MIN;

  private record Turn(Instant applied, Instant at) {}

  /**
   * Returns when to ask again, or to compare if that time has come. An object keeps its slot until
   * it has been applied again.
   *
   * @param applied when the object was last applied
   */
  synchronized Instant next(String uid, Instant applied, Instant now) {
    Instant due = applied.plus(INTERVAL);
    if (now.isBefore(due)) {
      return due;
    }
    Turn turn = turns.get(uid);
    if (turn == null || !turn.applied().equals(applied)) {
      turn = new Turn(applied, nextFree.isAfter(now) ? nextFree : now);
      turns.put(uid, turn);
      nextFree = turn.at().plus(PACE);
    }
    return turn.at();
  }

  synchronized void forget(String uid) {
    turns.remove(uid);
  }
}
