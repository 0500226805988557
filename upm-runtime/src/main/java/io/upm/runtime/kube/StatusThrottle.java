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
final class StatusThrottle {
  /** Throttling starts when more objects than this aren't ready. */
  static final int THRESHOLD = 50;

  static final Duration STALL_TIME = Duration.ofSeconds(30);

  /** The maximum delay for an object that keeps changing and never becomes ready. */
  static final Duration MAX_DELAY = Duration.ofMinutes(2);

  private final Map<String, Progress> pending = new HashMap<>();

  /**
   * The unwritten progress of an object.
   *
   * @param pendingSince since when its status is unwritten
   * @param reasons a hash of its conditions' reasons
   * @param lastChange when those last changed
   * @param written whether it was written since, so that any further change is progress
   */
  private record Progress(Instant pendingSince, int reasons, Instant lastChange, boolean written) {
    Instant due() {
      Instant stalled = lastChange.plus(STALL_TIME);
      Instant latest = pendingSince.plus(MAX_DELAY);
      return stalled.isBefore(latest) ? stalled : latest;
    }
  }

  /** Returns how long to delay an object's status write, or empty if it isn't throttled. */
  synchronized Optional<Duration> delay(String uid, List<Condition> conditions, Instant now) {
    int reasons = conditions.stream().map(Condition::getReason).toList().hashCode();
    // Drop objects that were deleted, or that match their written status again.
    pending.values().removeIf(progress -> progress.lastChange().plus(MAX_DELAY).isBefore(now));
    Progress progress =
        pending.merge(
            uid,
            new Progress(now, reasons, now, /* written= */ false),
            (last, next) ->
                last.reasons() == reasons && !last.written()
                    ? last
                    : new Progress(last.pendingSince(), reasons, now, /* written= */ false));
    if (pending.size() <= THRESHOLD) {
      return Optional.empty();
    }
    if (!progress.due().isAfter(now)) {
      pending.put(uid, new Progress(now, reasons, now, /* written= */ true));
      return Optional.empty();
    }
    return Optional.of(Duration.between(now, progress.due()));
  }

  synchronized void remove(String uid) {
    pending.remove(uid);
  }
}
