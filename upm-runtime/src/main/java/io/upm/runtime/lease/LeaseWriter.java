package io.upm.runtime.lease;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes the Lease through an API server that loses requests or answers slowly.
 *
 * <p>A request without an answer is repeated after one renewal interval, and stays open. All
 * requests of one write are for the same resource version, so at most one succeeds. After a slow
 * write, the next one asks for a longer lease, which standbys read from the Lease. For one thread.
 */
final class LeaseWriter {
  /** This limits how long a slow API server can delay the change of the leader. */
  private static final Duration MAX_EXTENDED_DURATION = Duration.ofSeconds(15);

  /** A renewal has to last until the next one is answered, which takes two round trips. */
  private static final int ROUND_TRIPS_PER_LEASE = 4;

  private static final Duration CLOCK_CHECK = Duration.ofMillis(50);

  private final LeaseStore store;
  private final LeaderTerm term;
  private final Executor requests;
  private Duration nextDuration;

  /**
   * A write that succeeded.
   *
   * @param sent when its request was sent, by the term's clock
   * @param duration how long it holds the lease from then
   */
  record Written(Lease lease, long sent, Duration duration) {}

  LeaseWriter(LeaseStore store, LeaderTerm term, Executor requests) {
    this.store = store;
    this.term = term;
    this.requests = requests;
    this.nextDuration = term.lease();
  }

  /** The longest lease that is asked for, and the longest wait for a write. */
  static Duration maxLeaseDuration(Duration configured) {
    return configured.compareTo(MAX_EXTENDED_DURATION) > 0 ? configured : MAX_EXTENDED_DURATION;
  }

  /** It shrinks by a second at a time, as one quick answer says little about the next. */
  static Duration durationAfter(Duration latency, Duration previous, Duration configured) {
    long needed = Math.ceilDiv(latency.toMillis() * ROUND_TRIPS_PER_LEASE, 1000);
    return Duration.ofSeconds(
        Math.clamp(
            Math.max(needed, previous.toSeconds() - 1),
            configured.toSeconds(),
            maxLeaseDuration(configured).toSeconds()));
  }

  /**
   * Returns when one request has succeeded.
   *
   * @param content makes the Lease for a duration, always with the same resource version
   * @throws KubernetesClientException if none did; one may have been applied nevertheless
   */
  Written write(Function<Duration, Lease> content) throws InterruptedException {
    var attempts = new Attempts(content);
    try {
      Written written = attempts.awaitSuccess();
      Duration latency = Duration.ofNanos(term.now() - written.sent());
      nextDuration = durationAfter(latency, nextDuration, term.lease());
      return written;
    } finally {
      attempts.open.forEach(request -> request.cancel(true));
    }
  }

  /** The requests of one write. */
  private final class Attempts {
    private final Function<Duration, Lease> content;
    private final CompletionService<Written> answers = new ExecutorCompletionService<>(requests);
    private final List<Future<Written>> open = new ArrayList<>();
    private final long interval =
        term.lease().dividedBy(LeaseElection.RENEWALS_PER_LEASE).toNanos();
    private long deadline = term.now() + maxLeaseDuration(term.lease()).toNanos();
    private long lastSent;
    private @Nullable RuntimeException conflict;

    Attempts(Function<Duration, Lease> content) {
      this.content = content;
    }

    Written awaitSuccess() throws InterruptedException {
      send();
      while (true) {
        Future<Written> answer = answers.poll(CLOCK_CHECK.toNanos(), TimeUnit.NANOSECONDS);
        if (answer != null) {
          open.remove(answer);
          try {
            return answer.get();
          } catch (ExecutionException e) {
            failed(
                e.getCause() instanceof RuntimeException failure
                    ? failure
                    : new KubernetesClientException("the Lease can't be written", e));
          }
        } else if (term.now() - deadline >= 0) {
          throw conflict != null
              ? conflict
              : new KubernetesClientException("the API server did not answer in time");
        } else if (conflict == null && term.now() - lastSent >= interval) {
          send();
        }
      }
    }

    private void send() {
      long sent = term.now();
      Duration duration = nextDuration;
      Lease lease = content.apply(duration);
      term.onRenewalSent(sent, duration);
      lastSent = sent;
      open.add(answers.submit(() -> new Written(store.write(lease), sent, duration)));
    }

    /** The write that came first may be one of these, whose answer is on its way or lost. */
    private void failed(RuntimeException failure) {
      if (open.isEmpty()) {
        throw failure;
      }
      if (conflict == null && LeaseElection.isConflict(failure)) {
        conflict = failure;
        deadline = term.now() + interval / 2;
      }
    }
  }
}
