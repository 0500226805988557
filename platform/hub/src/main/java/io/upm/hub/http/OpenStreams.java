package io.upm.hub.http;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.CallAuthenticator;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.api.TooManyRequests;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.util.BufferUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the streamed replies that are open, and interrupts those whose client has disconnected,
 * whose session or token has ended, or whose user's groups have changed or role was revoked.
 */
final class OpenStreams implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OpenStreams.class);
  private static final int MAX_PER_USER = 50;
  private static final int MAX_TOTAL = 500;
  private static final Duration TICK = Duration.ofMillis(500);

  /** Finds what has expired, and what another replica has revoked. */
  private static final int TICKS_PER_AUTHENTICATION = 10;

  /** A stream, from before its first byte until its handler returns. */
  final class Lease implements AutoCloseable {
    private final ApiCall call;
    private final ApiReply.Streamed body;
    private final EndPoint connection;
    private final Thread thread = Thread.currentThread();
    private boolean closed;

    private Lease(ApiCall call, ApiReply.Streamed body, EndPoint connection) {
      this.body = body;
      this.call = call;
      this.connection = connection;
    }

    private synchronized void interrupt() {
      if (!closed) {
        thread.interrupt();
      }
    }

    private void checkAccess() {
      try {
        if (!body.isStillAllowed()) {
          interrupt();
        }
      } catch (ApiProblem unknown) {
        interrupt();
      }
    }

    /** Jetty doesn't read during a response, so a silent stream would never notice the end. */
    private synchronized void checkConnection() {
      try {
        if (!closed && connection.fill(BufferUtil.allocate(1)) != 0) {
          connection.close();
          interrupt();
        }
      } catch (IOException e) {
        interrupt();
      }
    }

    @Override
    public synchronized void close() {
      closed = true;
      leases.remove(this);
      // Jetty still has to complete the response on this thread.
      var _ = Thread.interrupted();
    }
  }

  private final CallAuthenticator authenticator;
  private final Set<Lease> leases = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean usersChanged = new AtomicBoolean();
  private final Thread watcher;

  OpenStreams(CallAuthenticator authenticator, ChangeFeed feed) {
    this.authenticator = authenticator;
    feed.subscribe(notice -> {
      if (notice.key().equals("users")) {
        usersChanged.set(true);
      }
    });
    watcher = Thread.ofVirtual().name("open-streams").start(this::watch);
  }

  synchronized Lease open(ApiCall call, ApiReply.Streamed body, EndPoint connection) {
    String user = call.caller().name();
    if (leases.size() >= MAX_TOTAL
        || leases.stream().filter(lease -> lease.call.caller().name().equals(user)).count()
            >= MAX_PER_USER) {
      throw new TooManyRequests(
          "A user may have %d open streams, and the hub %d. Close a tab or a followed log."
              .formatted(MAX_PER_USER, MAX_TOTAL),
          Duration.ofSeconds(5));
    }
    var lease = new Lease(call, body, connection);
    leases.add(lease);
    return lease;
  }

  int count() {
    return leases.size();
  }

  private void watch() {
    try {
      for (long tick = 1; ; tick++) {
        Thread.sleep(TICK);
        leases.forEach(Lease::checkConnection);
        if (usersChanged.getAndSet(false) || tick % TICKS_PER_AUTHENTICATION == 0) {
          leases.stream().filter(lease -> !isStillSignedIn(lease.call)).forEach(Lease::interrupt);
          // A slow cluster must not delay the checks of the other streams.
          leases.forEach(lease -> Thread.startVirtualThread(lease::checkAccess));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isStillSignedIn(ApiCall call) {
    try {
      return authenticator
          .authenticate(call)
          .filter(user -> user.caller().equals(call.caller()))
          .isPresent();
    } catch (RuntimeException e) {
      LOG.warn(
          "A stream of {} ends, because its user can't be checked: {}",
          call.caller().name(),
          e.getMessage());
      return false;
    }
  }

  @Override
  public void close() {
    watcher.interrupt();
    leases.forEach(Lease::interrupt);
  }
}
