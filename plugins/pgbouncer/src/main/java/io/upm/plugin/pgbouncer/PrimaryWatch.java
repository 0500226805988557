package io.upm.plugin.pgbouncer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;

/**
 * Notices within milliseconds that the primary refuses connections, by keeping an idle one open.
 *
 * <p>After one failed server login, PgBouncer disconnects each client that sends a statement. The
 * runtime's hold comes some tenths of a second too late to prevent that.
 */
final class PrimaryWatch implements AutoCloseable {
  private static final int CONNECT_MILLIS = 1000;

  /**
   * Shorter than the default {@code authentication_timeout}. PostgreSQL doesn't log a connection
   * that sends nothing.
   */
  private static final int IDLE_MILLIS = 30_000;

  private static final Duration RETRY = Duration.ofMillis(100);

  /** A primary restarts as a standby, so the runtime gets this long to begin its own hold. */
  private static final Duration RESTART_GRACE = Duration.ofSeconds(5);

  private final InetSocketAddress primary;
  private final Runnable onChange;
  private final Thread thread;
  private volatile boolean refusing;
  private volatile long suspectUntil = System.nanoTime();

  PrimaryWatch(InetSocketAddress primary, Runnable onChange) {
    this.primary = primary;
    this.onChange = onChange;
    this.thread = Thread.ofVirtual().name("pgbouncer-primary").start(this::watch);
  }

  InetSocketAddress primary() {
    return primary;
  }

  /** Whether the primary refuses connections, or has done so a moment ago. */
  boolean isDown() {
    return refusing || System.nanoTime() - suspectUntil < 0;
  }

  private void watch() {
    try {
      while (!Thread.currentThread().isInterrupted()) {
        long began = System.nanoTime();
        connectAndWait();
        Thread.sleep(RETRY.minusNanos(System.nanoTime() - began));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void connectAndWait() {
    try (var socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(primary.getHostString(), primary.getPort()), CONNECT_MILLIS);
      socket.setSoTimeout(IDLE_MILLIS);
      report(false);
      socket.getInputStream().readAllBytes();
    } catch (SocketException e) {
      // A server that is ending may still accept a connection, and then reset it.
      report(true);
    } catch (IOException e) {
      // A timeout or a DNS failure doesn't show that pooled connections are broken.
      report(false);
    }
  }

  private void report(boolean refused) {
    if (refusing != refused && !Thread.currentThread().isInterrupted()) {
      suspectUntil = System.nanoTime() + RESTART_GRACE.toNanos();
      refusing = refused;
      onChange.run();
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
