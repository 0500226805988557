package io.upm.plugin.mysql.simulation;

import io.upm.testkit.simulation.Chance;
import java.time.Duration;

/** Random durations of events that UPM doesn't control. */
final class Pauses {
  private static final Duration LEAST = Duration.ofMillis(1);
  private static final Duration TURN = Duration.ofMillis(300);
  private static final Duration LONG_TURN = Duration.ofSeconds(3);
  private static final Duration MESSAGE = Duration.ofMillis(5);
  private static final Duration LATE_MESSAGE = Duration.ofSeconds(2);

  private Pauses() {}

  /** Returns the pause between two rounds of receiving and applying. */
  static Duration turn(Chance chance) {
    return chance.between(LEAST, chance.oneIn(20) ? LONG_TURN : TURN);
  }

  static Duration longTransaction(Chance chance) {
    return chance.between(LONG_TURN, Duration.ofSeconds(30));
  }

  /** Returns the time until a user reverts a change to a server. */
  static Duration changeOfMind(Chance chance) {
    return chance.between(LONG_TURN, Duration.ofSeconds(30));
  }

  /** Returns the time from XA PREPARE to XA COMMIT. */
  static Duration commit(Chance chance) {
    return chance.between(Duration.ZERO, chance.oneIn(10) ? LONG_TURN : TURN);
  }

  static Duration message(Chance chance) {
    return chance.between(Duration.ZERO, chance.oneIn(30) ? LATE_MESSAGE : MESSAGE);
  }
}
