package io.upm.plugin.redis.importing;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The replication link of the local server to the relay, after its {@code PSYNC}. The link counts
 * its own offset, because the relay drops some of the source's commands and adds others.
 */
final class TargetLink implements AutoCloseable {
  /** The other units get these pings through the local server, and expect one each second. */
  private static final Duration PING_INTERVAL = Duration.ofMillis(500);

  private static final Duration LOAD_TIMEOUT = Duration.ofHours(6);
  private static final int ID_BYTES = 20;
  private static final int MAX_WORD_BYTES = 64;
  private static final SecureRandom RANDOM = new SecureRandom();

  /** Writes to the link. */
  interface Writer {
    void writeTo(OutputStream out) throws IOException;
  }

  private final RespConnection connection;
  private final ReentrantLock writing = new ReentrantLock(true);
  private final CountDownLatch loadedOrClosed = new CountDownLatch(1);
  private final OutputStream counted = new CountingStream();

  /** It is guarded by {@link #writing}. */
  private long offset;

  private volatile boolean streaming;
  private volatile boolean closed;

  TargetLink(RespConnection connection, long offset) {
    this.connection = connection;
    this.offset = offset;
  }

  /** Accepts the server's data as they are. */
  void continueHistory(String replicationId) throws IOException {
    RespConnection.write(connection.output(), "+CONTINUE %s\r\n".formatted(replicationId));
    connection.output().flush();
    streaming = true;
    loadedOrClosed.countDown();
  }

  /**
   * Replaces the server's data. It loads them only when it gets the end mark, so a snapshot that
   * fails changes nothing.
   */
  void sendSnapshot(Writer snapshot) throws IOException {
    String mark = randomId();
    OutputStream out = connection.output();
    boolean sent = false;
    try {
      RespConnection.write(
          out, "+FULLRESYNC %s %d\r\n$EOF:%s\r\n".formatted(randomId(), offset, mark));
      snapshot.writeTo(out);
      RespConnection.write(out, mark);
      out.flush();
      sent = true;
    } finally {
      if (!sent) {
        close();
      }
    }
  }

  private static String randomId() {
    var bytes = new byte[ID_BYTES];
    RANDOM.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /** Waits until the server has loaded the snapshot. */
  void awaitLoaded() throws IOException, InterruptedException {
    if (!loadedOrClosed.await(LOAD_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
      close();
      throw new IOException(
          "the UnitSet's server has not loaded the snapshot within %d hours"
              .formatted(LOAD_TIMEOUT.toHours()));
    }
    if (!streaming) {
      requireOpen();
    }
  }

  /** Serves the link until it is closed. The first acknowledgement ends a full sync. */
  void serve(Runnable onAcknowledgement) throws IOException {
    Thread pings = Thread.ofVirtual().name("import-pings").start(this::sendPings);
    try {
      connection.setTimeout(Duration.ZERO);
      while (!closed) {
        connection.read(MAX_WORD_BYTES);
        streaming = true;
        onAcknowledgement.run();
        loadedOrClosed.countDown();
      }
    } finally {
      close();
      pings.interrupt();
    }
  }

  private void sendPings() {
    try {
      while (!closed) {
        Thread.sleep(PING_INTERVAL);
        if (streaming) {
          send(List.of("PING"));
        }
      }
    } catch (IOException | InterruptedException e) {
      close();
    }
  }

  /**
   * Writes whole commands and transactions. A failure leaves a part of one, so it ends the link.
   */
  void write(Writer commands) throws IOException {
    lock();
    boolean written = false;
    try {
      requireOpen();
      commands.writeTo(counted);
      written = true;
    } finally {
      if (!written) {
        close();
      }
      writing.unlock();
    }
  }

  /** Sends a command, and returns the offset at which the server has applied it. */
  long send(List<String> command) throws IOException {
    write(out -> RespConnection.writeCommand(out, command));
    return flush();
  }

  /** Returns the offset at which the server has applied everything that was written. */
  long flush() throws IOException {
    lock();
    try {
      requireOpen();
      connection.output().flush();
      return offset;
    } finally {
      writing.unlock();
    }
  }

  private void lock() throws InterruptedIOException {
    try {
      writing.lockInterruptibly();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("it was cancelled");
    }
  }

  void requireOpen() throws IOException {
    if (closed) {
      throw new IOException(
          "the UnitSet's server has restarted, changed its role or rejected the data");
    }
  }

  boolean isOpen() {
    return !closed;
  }

  boolean isStreaming() {
    return streaming && !closed;
  }

  @Override
  public void close() {
    closed = true;
    loadedOrClosed.countDown();
    connection.close();
  }

  private final class CountingStream extends OutputStream {
    @Override
    public void write(int value) throws IOException {
      connection.output().write(value);
      offset++;
    }

    @Override
    public void write(byte[] bytes, int start, int count) throws IOException {
      connection.output().write(bytes, start, count);
      offset += count;
    }
  }
}
