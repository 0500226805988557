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
 * For how long a leader may act. A short lease often runs late, when the API server is slow. So a
 * leader first pauses: whatever would change something waits until the lease is renewed. It ends
 * only if that takes long, if another one leads, or if a step is under way, which can't be paused.
 */
public final class Term {
  /** How long a lease lasts unless the chart says otherwise. */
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

  /** No other process leads for that long after the request was sent. */
  private record Grant(long sent, Duration duration) {
    long actsUntil() {
      return sent + acting(duration).toNanos();
    }

    long endsAt() {
      return sent + duration.multipliedBy(2).toNanos();
    }
  }

  /** Something that changes a database, and goes on by itself once it has begun. */
  public interface Step extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * The term of a process that stands by.
   *
   * @param lease how long after a renewal another process may lead, unless the API server is slow
   * @param nanos a clock that nobody sets, as {@link System#nanoTime}
   * @param over told once why this process must never act again
   */
  public Term(Duration lease, LongSupplier nanos, Consumer<String> over) {
    this.lease = lease;
    this.nanos = nanos;
    this.over = over;
    this.grant = new Grant(0, lease);
  }

  /** That of a process which ends at once: an orderly end would do what the next leader does. */
  public static Term ofProcess(Duration lease) {
    return new Term(
        lease,
        System::nanoTime,
        why -> {
          LOG.error("this process ends: {}", why);
          Runtime.getRuntime().halt(1);
        });
  }

  public boolean leads() {
    return state == State.LEADS;
  }

  /** Has a client's writes wait while this leader pauses, but for those that renew the lease. */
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
   * Waits while this leader pauses, which is for twice the lease at most.
   *
   * @throws IllegalStateException when the term is over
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
        throw new IllegalStateException("this process leads no more");
      }
    } finally {
      lock.unlock();
    }
  }

  /** Begins a step, when that is allowed: as {@link #await}. */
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

  /** The rest of the lease is for a request on its way, and for a late look at the clock. */
  static Duration acting(Duration duration) {
    return duration.multipliedBy(4).dividedBy(5);
  }

  long now() {
    return nanos.getAsLong();
  }

  /**
   * A renewal is about to be sent. It may be applied though no answer comes, so one that shortens
   * the lease counts at once.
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
   * The lease is this process's.
   *
   * @param sent when it was asked for: it lasts from then, however late the answer came
   * @param duration as it is written in the Lease
   */
  void renewed(long sent, Duration duration) {
    locked(() -> {
      if (pauses()) {
        LOG.warn("the lease was renewed late: this process had paused");
      }
      grant = new Grant(sent, duration);
      if (state == State.STANDS_BY) {
        state = State.LEADS;
      }
    });
  }

  /** To be called several times in the part of the lease in which nothing is done any more. */
  void look() {
    locked(() -> {
      if (pauses() && steps > 0) {
        end("the lease could not be renewed in time, and a step is under way");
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

  /** After an orderly end of all work. */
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
