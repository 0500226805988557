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
public final class Term {
  /** The lease duration unless the chart sets another. */
  public static final Duration USUAL_LEASE = Duration.ofSeconds(5);

  private static final Logger LOG = LoggerFactory.getLogger(Term.class);

  private enum State {
    STANDS_BY,
    LEADS,
    OVER
  }

  private final Duration lease;
  private final LongSupplier nanos;
  private final Consumer<String> over;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private volatile State state = State.STANDS_BY;
  private volatile Grant grant;
  private int steps;

  /** No other process can lead for this duration after the request was sent. */
  private record Grant(long sent, Duration duration) {
    long actsUntil() {
      return sent + acting(duration).toNanos();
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
  public Term(Duration lease, LongSupplier nanos, Consumer<String> over) {
    this.lease = lease;
    this.nanos = nanos;
    this.over = over;
    this.grant = new Grant(0, lease);
  }

  /**
   * Creates a term that halts the process when it ends. A graceful shutdown could conflict with the
   * next leader.
   */
  public static Term ofProcess(Duration lease) {
    return new Term(
        lease,
        System::nanoTime,
        why -> {
          LOG.error("this process is exiting: {}", why);
          Runtime.getRuntime().halt(1);
        });
  }

  public boolean leads() {
    return state == State.LEADS;
  }

  /** Makes a client's writes wait while this leader is paused, except for renewals of the lease. */
  public void guard(HttpClient.Builder client) {
    client.addOrReplaceInterceptor(
        "term",
        new Interceptor() {
          @Override
          public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            if (!request.method().equals("GET")
                && !request.uri().getPath().contains("/apis/coordination.k8s.io/")) {
              await();
            }
          }
        });
  }

  /**
   * Waits while this leader is paused, which is at most twice the lease duration.
   *
   * @throws IllegalStateException if the term has ended
   */
  public void await() {
    if (state != State.OVER && !pauses()) {
      return;
    }
    lock.lock();
    try {
      while (pauses()) {
        changed.awaitUninterruptibly();
      }
      if (state == State.OVER) {
        throw new IllegalStateException("this process is no longer the leader");
      }
    } finally {
      lock.unlock();
    }
  }

  /** Waits like {@link #awaitActive}, and then registers a running step. */
  public Step step() {
    lock.lock();
    try {
      await();
      steps++;
    } finally {
      lock.unlock();
    }
    return () -> locked(() -> steps--);
  }

  Duration lease() {
    return lease;
  }

  /** The rest of the lease is a margin for requests in flight, and for a late expiry check. */
  static Duration acting(Duration duration) {
    return duration.multipliedBy(4).dividedBy(5);
  }

  long now() {
    return nanos.getAsLong();
  }

  /**
   * Called before a renewal is sent. It may be applied without an answer, so a renewal that
   * shortens the lease takes effect immediately.
   */
  void requested(long sent, Duration duration) {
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
  void renewed(long sent, Duration duration) {
    locked(() -> {
      if (pauses()) {
        LOG.warn("the lease was renewed late, and this process was paused until then");
      }
      grant = new Grant(sent, duration);
      if (state == State.STANDS_BY) {
        state = State.LEADS;
      }
    });
  }

  /**
   * Ends the term if the lease wasn't renewed. Must be called several times within the margin at
   * the end of the lease.
   */
  void look() {
    locked(() -> {
      if (pauses() && steps > 0) {
        end("the lease could not be renewed in time, and a step is running");
      } else if (leadsPast(grant.endsAt())) {
        end("the lease could not be renewed in time");
      }
    });
  }

  void end(String why) {
    locked(() -> {
      if (state == State.LEADS) {
        state = State.OVER;
        over.accept(why);
      }
    });
  }

  /** Ends the term after a graceful shutdown of all work. */
  void leave() {
    locked(() -> state = State.OVER);
  }

  private boolean pauses() {
    return leadsPast(grant.actsUntil());
  }

  private boolean leadsPast(long time) {
    return state == State.LEADS && now() - time > 0;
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
