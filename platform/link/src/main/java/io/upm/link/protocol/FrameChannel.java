package io.upm.link.protocol;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Either end of a connection. It writes frames in order, sends heartbeats, and closes the
 * connection when the other end has been silent for three of them.
 *
 * <p>A stream waits until its frame is written before it offers the next. So streams take turns,
 * and a command waits for at most one frame of each log.
 */
public final class FrameChannel {
  private static final int MISSED_HEARTBEATS = 3;
  private static final int CHECKS_PER_HEARTBEAT = 4;

  /** A WebSocket. */
  public interface Transport {
    /** Returns when the message is written. It is never called by two threads at a time. */
    void send(byte[] message) throws IOException, InterruptedException;

    /** Drops the connection without waiting for the other end. */
    void close();
  }

  private record Queued(Frame frame, CountDownLatch done) {}

  private final Transport transport;
  private final BlockingQueue<Queued> queue = new LinkedBlockingQueue<>();
  private final CompletableFuture<String> closeReason = new CompletableFuture<>();
  private volatile long lastReceived = System.nanoTime();
  private volatile long maxSilence = Long.MAX_VALUE;

  private FrameChannel(Transport transport) {
    this.transport = transport;
  }

  public static FrameChannel open(Transport transport) {
    var channel = new FrameChannel(transport);
    channel.runUntilClosed("link-writer", channel::writeForever);
    return channel;
  }

  /**
   * Starts to send heartbeats, and to expect them.
   *
   * @param replicas the content of each heartbeat
   */
  public void startHeartbeats(Duration interval, Supplier<Set<String>> replicas) {
    lastReceived = System.nanoTime();
    maxSilence = interval.multipliedBy(MISSED_HEARTBEATS).toNanos();
    runUntilClosed("link-heartbeat", () -> beatForever(interval, replicas));
  }

  /**
   * Decodes a message that has arrived.
   *
   * @throws IOException if it is malformed or too late. A process that was frozen must not run a
   *     request that the hub has given up on.
   */
  public Frame receive(byte[] message) throws IOException {
    closeIfSilent();
    requireOpen();
    lastReceived = System.nanoTime();
    return Frame.decode(message);
  }

  /** Queues a small frame, and returns at once. */
  public void post(Frame frame) {
    var _ = enqueue(frame);
  }

  /** Returns when the frame is written. */
  public void send(Frame frame) throws IOException {
    try {
      enqueue(frame).await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the request was interrupted");
    }
    requireOpen();
  }

  public boolean isOpen() {
    return !closeReason.isDone();
  }

  /** Calls the action with the reason when the channel closes, or at once if it is closed. */
  public void onClose(Consumer<String> action) {
    var _ = closeReason.thenAccept(action);
  }

  /**
   * Drops the connection, and fails whatever waits for it.
   *
   * @param reason a clause such as "the connection was closed"; only the first one counts
   */
  public void close(String reason) {
    if (closeReason.complete(reason)) {
      transport.close();
      releaseSenders();
    }
  }

  void requireOpen() throws IOException {
    if (!isOpen()) {
      throw new IOException(closeReason.join());
    }
  }

  private CountDownLatch enqueue(Frame frame) {
    var queued = new Queued(frame, new CountDownLatch(1));
    queue.add(queued);
    if (!isOpen()) {
      releaseSenders();
    }
    return queued.done();
  }

  private void releaseSenders() {
    for (Queued queued = queue.poll(); queued != null; queued = queue.poll()) {
      queued.done().countDown();
    }
  }

  private void runUntilClosed(String name, Runnable task) {
    Thread thread = Thread.ofVirtual().name(name).start(task);
    onClose(_ -> thread.interrupt());
  }

  private void writeForever() {
    try {
      while (isOpen()) {
        Queued queued = queue.take();
        try {
          transport.send(queued.frame().encode());
        } catch (IOException | RuntimeException e) {
          close("the connection between hub and link has failed");
        } finally {
          queued.done().countDown();
        }
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void beatForever(Duration interval, Supplier<Set<String>> replicas) {
    try {
      while (isOpen()) {
        for (int check = 0; check < CHECKS_PER_HEARTBEAT; check++) {
          Thread.sleep(interval.dividedBy(CHECKS_PER_HEARTBEAT));
          closeIfSilent();
        }
        post(Frame.of(Frame.Type.HEARTBEAT, new LinkMessages.Heartbeat(replicas.get())));
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void closeIfSilent() {
    if (System.nanoTime() - lastReceived > maxSilence) {
      close("the connection between hub and link has missed three heartbeats");
    }
  }
}
