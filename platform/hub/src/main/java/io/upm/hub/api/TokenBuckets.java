package io.upm.hub.api;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;

/** A rate limit for each key, within one replica of the hub. */
public final class TokenBuckets {
  private static final int MAX_KEYS = 10_000;

  private final Duration interval;
  private final Duration capacity;
  private final InstantSource clock;

  /** When each bucket will be full again, least recently used first. */
  private final LinkedHashMap<String, Instant> fullAt = new LinkedHashMap<>();

  /**
   * @param interval the time in which a bucket gains one token
   */
  public TokenBuckets(int burst, Duration interval, InstantSource clock) {
    this.interval = interval;
    this.capacity = interval.multipliedBy(burst);
    this.clock = clock;
  }

  public synchronized boolean tryTake(String key) {
    Instant now = clock.instant();
    Instant full = fullAt.getOrDefault(key, now);
    Instant next = (full.isAfter(now) ? full : now).plus(interval);
    if (next.isAfter(now.plus(capacity))) {
      return false;
    }
    fullAt.putLast(key, next);
    if (fullAt.size() > MAX_KEYS) {
      fullAt.pollFirstEntry();
    }
    return true;
  }
}
