package io.upm.link;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Reads the answers of clusters within the process's heap. An answer takes several times its size
 * until it is parsed, so only one large answer is read at a time.
 */
public final class AnswerLimits {
  public static final int MAX_BYTES = 16 << 20;

  /** A parsed value takes about a hundred bytes, however short it is. */
  public static final int MAX_VALUES = 600_000;

  private static final int SMALL_BYTES = 1 << 20;
  private static final int MAX_WAIT_SECONDS = 15;

  /** The caller parses the answer meanwhile. */
  private static final int HOLD_MILLIS_PER_MIB = 60;

  private static final Semaphore LARGE_ANSWER = new Semaphore(1, true);

  private AnswerLimits() {}

  /** The cluster has answered, but with more than the limits allow. */
  public static final class TooLargeException extends IOException {
    private static final long serialVersionUID = 1L;

    TooLargeException(String message) {
      super(message);
    }
  }

  static byte[] read(InputStream body) throws IOException {
    byte[] head = body.readNBytes(SMALL_BYTES);
    if (head.length < SMALL_BYTES) {
      return head;
    }
    awaitTurn();
    int length = 0;
    try {
      byte[] rest = body.readNBytes(MAX_BYTES - SMALL_BYTES + 1);
      length = head.length + rest.length;
      if (length > MAX_BYTES) {
        throw new TooLargeException("the answer is larger than %d MiB".formatted(MAX_BYTES >> 20));
      }
      byte[] whole = Arrays.copyOf(head, length);
      System.arraycopy(rest, 0, whole, head.length, rest.length);
      if (whole[0] == '{' && countValues(whole) > MAX_VALUES) {
        throw new TooLargeException("the answer has more than %d values".formatted(MAX_VALUES));
      }
      return whole;
    } finally {
      CompletableFuture.delayedExecutor(
              (long) HOLD_MILLIS_PER_MIB * (length >> 20), TimeUnit.MILLISECONDS)
          .execute(LARGE_ANSWER::release);
    }
  }

  private static void awaitTurn() throws IOException {
    try {
      if (!LARGE_ANSWER.tryAcquire(MAX_WAIT_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException("other large answers are being read, so try again");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the request was cancelled");
    }
  }

  /** Each value of a JSON document follows a comma, or is the first of its container. */
  private static int countValues(byte[] json) {
    int values = 0;
    boolean inString = false;
    boolean escaped = false;
    for (byte character : json) {
      if (inString) {
        inString = escaped || character != '"';
        escaped = !escaped && character == '\\';
      } else if (character == ',' || character == '{' || character == '[') {
        values++;
      } else {
        inString = character == '"';
      }
    }
    return values;
  }
}
