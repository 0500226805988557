package io.upm.runtime.provision;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.Conditions;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Computes the delay after a transient failure that persisted through all attempts of a call. Has
 * no side effects.
 *
 * <p>The delay equals the time for which the object has been failing, so it doubles with each retry
 * and needs no counter. The first delays are short, because a set's primary is ready before its
 * other units, which a declaration may need too.
 */
final class RetryBackoff {
  static final Duration MIN_DELAY = Duration.ofSeconds(15);
  static final Duration MAX_DELAY = Duration.ofMinutes(5);

  private RetryBackoff() {}

  static Duration delayAfter(Instant failure, ProvisionView view) {
    Instant notReadySince = notReadySince(view).orElse(failure);
    // The time that was spent waiting for the primary to start doesn't count.
    Instant failingSince =
        view.timing().primaryStarted().filter(notReadySince::isBefore).orElse(notReadySince);
    return Duration.ofSeconds(
        Math.clamp(
            Duration.between(failingSince, failure).toSeconds(),
            MIN_DELAY.toSeconds(),
            MAX_DELAY.toSeconds()));
  }

  private static Optional<Instant> notReadySince(ProvisionView view) {
    return view.readyCondition()
        .filter(ready -> !Conditions.TRUE.equals(ready.getStatus()))
        .map(Condition::getLastTransitionTime)
        .map(Instant::parse);
  }
}
