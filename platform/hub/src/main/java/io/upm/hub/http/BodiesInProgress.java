package io.upm.hub.http;

import io.upm.hub.api.TooManyRequests;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the bytes of the request bodies that the hub is working on. A parsed body may take thirty
 * times its size, and the rate limit allows a burst of a thousand requests. Thread-safe.
 */
final class BodiesInProgress {
  static final int MAX_BYTES_PER_CLIENT = 2 * CallReader.MAX_BODY_BYTES;
  static final int MAX_BYTES = 4 * MAX_BYTES_PER_CLIENT;

  /** A login or an ordinary change is accepted whatever other clients send. */
  static final int SMALL_BYTES = 4 << 10;

  private final Map<String, Long> byClient = new HashMap<>();
  private long total;

  /** Gives its bytes back when it is closed. */
  interface Reservation extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * @param client the user's name, or the address of an anonymous request
   * @throws TooManyRequests if too many bytes are reserved
   */
  synchronized Reservation reserve(String client, long bytes) {
    if (bytes > 0 && byClient.getOrDefault(client, 0L) + bytes > MAX_BYTES_PER_CLIENT) {
      throw new TooManyRequests(
          "A client's requests in progress may have %d KiB together."
              .formatted(MAX_BYTES_PER_CLIENT >> 10),
          Duration.ofSeconds(1));
    }
    if (bytes > SMALL_BYTES && total + bytes > MAX_BYTES) {
      throw new TooManyRequests(
          "The hub is busy with other large requests.", Duration.ofSeconds(1));
    }
    add(client, bytes);
    return () -> add(client, -bytes);
  }

  private synchronized void add(String client, long bytes) {
    total += bytes;
    if (byClient.merge(client, bytes, Long::sum) == 0) {
      byClient.remove(client);
    }
  }
}
