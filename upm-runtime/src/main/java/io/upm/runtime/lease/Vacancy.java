package io.upm.runtime.lease;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * When a standby may take the lease: after it has seen no renewal for as long as the holder asked
 * for. It goes by its own clock alone, so the nodes' clocks need not agree. For one thread.
 */
final class Vacancy {
  /** After the API server was away: it was for the leader, too, whose turn it is first. */
  static final Duration HEAD_START = Duration.ofSeconds(2);

  private final String instance;
  private final Duration usual;
  private Optional<String> version = Optional.empty();
  private long freeAt;

  /**
   * @param usual how long a lease lasts that doesn't say
   */
  Vacancy(String instance, Duration usual) {
    this.instance = instance;
    this.usual = usual;
  }

  /** Empty for a lease that isn't there, or was given back. */
  static String holder(@Nullable Lease lease) {
    return lease == null || lease.getSpec() == null
        ? ""
        : Objects.requireNonNullElse(lease.getSpec().getHolderIdentity(), "");
  }

  /**
   * How long to wait; zero or less when the lease may be taken.
   *
   * @param lease as it was read just now; the holder of one that was deleted doesn't know it yet
   * @param now when the answer came
   */
  Duration left(@Nullable Lease lease, long now) {
    if (lease == null) {
      return version.isEmpty() ? Duration.ZERO : Duration.ofNanos(freeAt - now);
    }
    String holder = holder(lease);
    // Of the same name is only a process of this Pod, which has ended.
    if (holder.isEmpty() || holder.equals(instance)) {
      return Duration.ZERO;
    }
    Optional<String> seen = Optional.of(lease.getMetadata().getResourceVersion());
    if (!seen.equals(version)) {
      version = seen;
      Integer seconds = lease.getSpec().getLeaseDurationSeconds();
      freeAt = now + (seconds == null ? usual : Duration.ofSeconds(seconds)).toNanos();
    }
    return Duration.ofNanos(freeAt - now);
  }

  /** A request failed. */
  void troubled(long now) {
    if (freeAt - now < HEAD_START.toNanos()) {
      freeAt = now + HEAD_START.toNanos();
    }
  }
}
