package io.upm.runtime.unitset;

import io.upm.api.Unit;
import java.time.Duration;
import java.util.List;

/**
 * How far a set's units have started. Secrets aren't watched, so this is the first sign that one
 * was deleted.
 */
record UnitProgress(long scheduled, boolean allReady) {
  private static final Duration STALL_TIME = Duration.ofMinutes(3);

  static UnitProgress of(List<Unit> units) {
    return new UnitProgress(
        units.stream().filter(UnitState::hasNode).count(),
        !units.isEmpty() && units.stream().allMatch(UnitState::isReady));
  }

  /**
   * Whether a Pod may be waiting for a Secret, because the set has fallen back or doesn't become
   * ready.
   */
  boolean mayLackSecret(UnitProgress before, Duration sinceCheck) {
    return scheduled < before.scheduled
        || (!allReady && (before.allReady || sinceCheck.compareTo(STALL_TIME) >= 0));
  }
}
