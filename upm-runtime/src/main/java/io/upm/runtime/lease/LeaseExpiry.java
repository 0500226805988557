package io.upm.runtime.lease;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a standby may take the lease, which is after it has seen no renewal for the holder's
 * lease duration. It uses only its own clock, so the nodes' clocks don't have to agree. Not
 * thread-safe.
 */
final class LeaseExpiry {
  /** An outage of the API server affects the leader too, so it gets this long to renew first. */
  static final Duration HEAD_START = Duration.ofSeconds(2);

  private final String instance;
  private final Duration defaultDuration;
  private Optional<String> version = Optional.empty();
  private long expiresAt;

  /**
   * Creates the tracker for one standby.
   *
   * @param defaultDuration the duration of a Lease that doesn't specify one
   */
  LeaseExpiry(String instance, Duration defaultDuration) {
    this.instance = instance;
    this.defaultDuration = defaultDuration;
  }

  /** Returns the holder, or an empty string if the Lease is missing or released. */
  static String holder(@Nullable Lease lease) {
    return lease == null || lease.getSpec() == null
        ? ""
        : Objects.requireNonNullElse(lease.getSpec().getHolderIdentity(), "");
  }

  /**
   * Returns the time until the lease may be taken, which is zero or negative if it is free.
   *
   * @param lease the Lease as just read; null if it was deleted, which its holder doesn't know yet
   * @param now when the answer came
   */
  Duration remaining(@Nullable Lease lease, long now) {
    if (lease == null) {
      return version.isEmpty() ? Duration.ZERO : Duration.ofNanos(expiresAt - now);
    }
    String holder = holder(lease);
    // A holder with our own name was an earlier process in this Pod, which has exited.
    if (holder.isEmpty() || holder.equals(instance)) {
      return Duration.ZERO;
    }
    Optional<String> seen = Optional.of(lease.getMetadata().getResourceVersion());
    if (!seen.equals(version)) {
      version = seen;
      Integer seconds = lease.getSpec().getLeaseDurationSeconds();
      expiresAt = now + (seconds == null ? defaultDuration : Duration.ofSeconds(seconds)).toNanos();
    }
    return Duration.ofNanos(expiresAt - now);
  }

  void onRequestFailed(long now) {
    if (expiresAt - now < HEAD_START.toNanos()) {
      expiresAt = now + HEAD_START.toNanos();
    }
  }
}
