package io.upm.runtime.kube;

import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Throttles the status writes of objects of one kind that aren't ready yet. When very many start at
 * once, their progress updates would be most of the API server's load and slow all of them down. So
 * status is then only written for an object that is stalled, which is what a user needs to know.
 */
final class Crowd {
  /** Throttling starts when more objects than this aren't ready. */
  static final int SIZE = 50;

  static final Duration STILL = Duration.ofSeconds(30);

  /** The maximum delay for an object that keeps changing and never becomes ready. */
  static final Duration AT_MOST = Duration.ofMinutes(2);

  private final Map<String, Way> ways = new HashMap<>();

  /**
   * The unwritten progress of an object.
   *
   * @param pendingSince since when its status is unwritten
   * @param reasons a hash of its conditions' reasons
   * @param lastChange when those last changed
   */
  private record Way(Instant began, int reasons, Instant moved) {
    Instant due() {
      Instant still = moved.plus(STILL);
      Instant latest = began.plus(AT_MOST);
      return still.isBefore(latest) ? still : latest;
    }
  }

  /** Returns how long to delay an object's status write, or empty if it isn't throttled. */
  synchronized Optional<Duration> pause(String uid, List<Condition> conditions, Instant now) {
    int reasons = conditions.stream().map(Condition::getReason).toList().hashCode();
    // Drop objects that were deleted, or that match their written status again.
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
