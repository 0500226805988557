package io.upm.runtime.lease;

import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits how long a leader may act, so that two runtimes never act at the same time.
 *
 * <p>A short lease is often renewed late when the API server is slow. So a leader first pauses:
 * everything that would change something waits until the lease is renewed. The term ends only if
 * that takes too long, if another process has become the leader, or if a step is running, because a
 * step can't be paused.
 */
public final class LeaderTerm {
  /** The lease duration unless the chart sets another. */
  public static final Duration DEFAULT_LEASE = Duration.ofSeconds(5);

  private static final Logger LOG = LoggerFactory.getLogger(LeaderTerm.class);

  private enum State {
    STANDBY,
    LEADER,
    ENDED
  }

  private final Duration lease;
  private final LongSupplier nanos;
  private final Consumer<String> onEnd;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private volatile State state = State.STANDBY;
  private volatile Grant grant;
  private int runningSteps;

  /** No other process can lead for this duration after the request was sent. */
  private record Grant(long sent, Duration duration) {
    long actsUntil() {
      return sent + actingTime(duration).toNanos();
    }

    long endsAt() {
      return sent + duration.multipliedBy(2).toNanos();
    }
  }

  /** A change to a database that can't be paused once it has started. */
  public interface Step extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * Creates the term of a standby.
   *
   * @param lease how long after a renewal another process may lead, unless the API server is slow
   * @param nanos a monotonic clock, such as {@link System#nanoTime}
   * @param onEnd called once, with the reason why this process must never act again
   */
  public LeaderTerm(Duration lease, LongSupplier nanos, Consumer<String> onEnd) {
    this.lease = lease;
    this.nanos = nanos;
    this.onEnd = onEnd;
    this.grant = new Grant(0, lease);
  }

  /**
   * Creates a term that halts the process when it ends. A graceful shutdown could conflict with the
   * next leader.
   */
  public static LeaderTerm ofProcess(Duration lease) {
    return new LeaderTerm(
        lease,
        System::nanoTime,
        reason -> {
          LOG.error("this process is exiting: {}", reason);
          Runtime.getRuntime().halt(1);
        });
  }

  public boolean isLeader() {
    return state == State.LEADER;
  }

  /** Makes a client's writes wait while this leader is paused, except for renewals of the lease. */
  public void installWriteGuard(HttpClient.Builder client) {
    client.addOrReplaceInterceptor(
        "term",
        new Interceptor() {
          @Override
          public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            if (!request.method().equals("GET")
                && !request.uri().getPath().contains("/apis/coordination.k8s.io/")) {
              awaitActive();
            }
          }
        });
  }

  /**
   * Waits while this leader is paused, which is at most twice the lease duration.
   *
   * @throws IllegalStateException if the term has ended
   */
  public void awaitActive() {
    if (state != State.ENDED && !isPaused()) {
      return;
    }
    lock.lock();
    try {
      while (isPaused()) {
        changed.awaitUninterruptibly();
      }
      if (state == State.ENDED) {
        throw new IllegalStateException("this process is no longer the leader");
      }
    } finally {
      lock.unlock();
    }
  }

  /** Waits like {@link #awaitActive}, and then registers a running step. */
  public Step beginStep() {
    lock.lock();
    try {
      awaitActive();
      runningSteps++;
    } finally {
      lock.unlock();
    }
    return () -> locked(() -> runningSteps--);
  }

  Duration lease() {
    return lease;
  }

  /** The rest of the lease is a margin for requests in flight, and for a late expiry check. */
  static Duration actingTime(Duration duration) {
    return duration.multipliedBy(4).dividedBy(5);
  }

  long now() {
    return nanos.getAsLong();
  }

  /**
   * Called before a renewal is sent. It may be applied without an answer, so a renewal that
   * shortens the lease takes effect immediately.
   */
  void onRenewalSent(long sent, Duration duration) {
    var next = new Grant(sent, duration);
    locked(() -> {
      if (next.actsUntil() - grant.actsUntil() < 0) {
        grant = next;
      }
    });
  }

  /**
   * Called when this process has acquired or renewed the lease.
   *
   * @param sent when the request was sent; the lease counts from then, however late the answer came
   * @param duration the duration that was written to the Lease
   */
  void onRenewed(long sent, Duration duration) {
    locked(() -> {
      if (isPaused()) {
        LOG.warn("the lease was renewed late, and this process was paused until then");
      }
      grant = new Grant(sent, duration);
      if (state == State.STANDBY) {
        state = State.LEADER;
      }
    });
  }

  /**
   * Ends the term if the lease wasn't renewed. Must be called several times within the margin at
   * the end of the lease.
   */
  void checkExpiry() {
    locked(() -> {
      if (isPaused() && runningSteps > 0) {
        end("the lease could not be renewed in time, and a step is running");
      } else if (isLeaderPast(grant.endsAt())) {
        end("the lease could not be renewed in time");
      }
    });
  }

  void end(String reason) {
    locked(() -> {
      if (state == State.LEADER) {
        state = State.ENDED;
        onEnd.accept(reason);
      }
    });
  }

  /** Ends the term after a graceful shutdown of all work. */
  void resign() {
    locked(() -> state = State.ENDED);
  }

  private boolean isPaused() {
    return isLeaderPast(grant.actsUntil());
  }

  private boolean isLeaderPast(long time) {
    return state == State.LEADER && now() - time > 0;
  }

  private void locked(Runnable change) {
    lock.lock();
    try {
      change.run();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }
}
