package io.upm.link.protocol;

import io.upm.link.GatewayResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A response as it arrives at the hub. The link may send only as much as the reader has made space
 * for, so receiving never blocks, and a slow reader holds up only its own stream.
 */
final class IncomingResponse extends InputStream {
  private final IntConsumer grantCredit;
  private final Runnable cancel;
  private final Deque<ByteBuffer> parts = new ArrayDeque<>();
  private LinkMessages.@Nullable ResponseHead head;
  private @Nullable String failure;
  private boolean complete;
  private int credit = LinkMessages.WINDOW_BYTES;
  private int readSinceCredit;

  IncomingResponse(IntConsumer grantCredit, Runnable cancel) {
    this.grantCredit = grantCredit;
    this.cancel = cancel;
  }

  synchronized void onHead(LinkMessages.ResponseHead received) {
    head = received;
    notifyAll();
  }

  synchronized void onPart(byte[] part) throws ProtocolException {
    credit -= part.length;
    if (credit < 0) {
      throw new ProtocolException("the link has sent more than the hub asked for");
    }
    if (part.length > 0) {
      parts.add(ByteBuffer.wrap(part));
      notifyAll();
    }
  }

  synchronized void onEnd() {
    complete = true;
    notifyAll();
  }

  synchronized void onFailure(String reason) {
    failure = reason;
    notifyAll();
  }

  synchronized GatewayResponse awaitHead(Duration timeout) throws IOException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (head == null) {
      long left = deadline - System.nanoTime();
      if (failure != null) {
        throw new IOException(failure);
      }
      if (left <= 0) {
        throw new IOException("its link has not answered in %d s".formatted(timeout.toSeconds()));
      }
      awaitChange(left);
    }
    return new GatewayResponse(head.status(), this, head.warnings());
  }

  @Override
  public int read() throws IOException {
    var one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  /** A body that was cut off ends with an exception, so it is never taken for a whole one. */
  @Override
  public synchronized int read(byte[] buffer, int offset, int length) throws IOException {
    Objects.checkFromIndexSize(offset, length, buffer.length);
    if (length == 0) {
      return 0;
    }
    while (parts.isEmpty()) {
      if (complete) {
        return -1;
      }
      if (failure != null) {
        throw new IOException(failure);
      }
      awaitChange(Long.MAX_VALUE);
    }
    ByteBuffer part = parts.getFirst();
    int count = Math.min(length, part.remaining());
    part.get(buffer, offset, count);
    if (!part.hasRemaining()) {
      parts.removeFirst();
    }
    readSinceCredit += count;
    if (!complete && readSinceCredit >= LinkMessages.WINDOW_BYTES / 2) {
      credit += readSinceCredit;
      grantCredit.accept(readSinceCredit);
      readSinceCredit = 0;
    }
    return count;
  }

  private void awaitChange(long nanos) throws InterruptedIOException {
    try {
      TimeUnit.NANOSECONDS.timedWait(this, nanos);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the request was interrupted");
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      parts.clear();
      complete = false;
      onFailure("the response was closed");
    }
    cancel.run();
  }
}
