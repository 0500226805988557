package io.upm.runtime.kube;

import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Objects of one kind that are on their way to Ready. When they are very many, their steps would be
 * most of the API server's work, and hold all of them up. So a status is written only of one that
 * stands still, which is what a user has to know of.
 */
final class Crowd {
  /** More than this many are one. */
  static final int SIZE = 50;

  static final Duration STILL = Duration.ofSeconds(30);

  /** For one that moves and never arrives. */
  static final Duration AT_MOST = Duration.ofMinutes(2);

  private final Map<String, Way> ways = new HashMap<>();

  /**
   * What is unwritten of an object.
   *
   * @param began since when
   * @param reasons a hash of its conditions, without their times and messages
   * @param moved when those last changed
   */
  private record Way(Instant began, int reasons, Instant moved) {
    Instant due() {
      Instant still = moved.plus(STILL);
      Instant latest = began.plus(AT_MOST);
      return still.isBefore(latest) ? still : latest;
    }
  }

  /** How long a step of an object is left unwritten; empty when it is written as usual. */
  synchronized Optional<Duration> pause(String uid, List<Condition> conditions, Instant now) {
    int reasons = conditions.stream().map(Condition::getReason).toList().hashCode();
    // Those that were deleted, or are again as their status says.
    ways.values().removeIf(way -> way.moved().plus(AT_MOST).isBefore(now));
    Way way =
        ways.merge(
            uid,
            new Way(now, reasons, now),
            (last, next) -> last.reasons() == reasons ? last : new Way(last.began(), reasons, now));
    if (ways.size() <= SIZE) {
      return Optional.empty();
    }
    if (!way.due().isAfter(now)) {
      ways.put(uid, new Way(now, reasons, way.moved()));
      return Optional.empty();
    }
    return Optional.of(Duration.between(now, way.due()));
  }

  synchronized void arrived(String uid) {
    ways.remove(uid);
  }
}
