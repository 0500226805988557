package io.upm.link.client;

import io.upm.records.time.ExponentialBackoff;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The intervals of a link. All are multiples of the heartbeat's.
 *
 * <p>With the default of 2 s, a dead connection is noticed within 6.5 s, and an attempt that is
 * lost in the network takes 5 s and is followed by a pause of at most 2 s. So a link is back within
 * 10 s of the network's return.
 */
public record LinkTimings(Duration heartbeat) {
  public static final LinkTimings DEFAULT = new LinkTimings(Duration.ofSeconds(2));

  private static final int QUICK_SEARCHES = 8;
  private static final int PACED_SEARCHES = 60;

  /** How long opening a connection may take, and then how long its authentication may. */
  Duration connectTimeout() {
    return heartbeat.multipliedBy(5).dividedBy(2);
  }

  /** How often the credentials are read. */
  Duration storePoll() {
    return heartbeat;
  }

  /** A refusal is checked again now and then, because the hub's store may have been restored. */
  Duration afterRefusal() {
    return heartbeat.multipliedBy(150);
  }

  /** Returns the pause after a number of failed attempts to reach any replica. */
  Duration afterFailures(int failures) {
    return withJitter(
        new ExponentialBackoff(heartbeat.dividedBy(16), heartbeat).delayAfter(failures));
  }

  /**
   * Returns the pause after a number of attempts to reach a further replica. The first come
   * quickly, because the load balancer may choose at random. The next minute covers a replica's
   * start.
   */
  Duration afterSearches(int searches) {
    return withJitter(
        searches < QUICK_SEARCHES
            ? heartbeat.dividedBy(16)
            : hasSearchedLong(searches) ? heartbeat.multipliedBy(15) : heartbeat.dividedBy(2));
  }

  static boolean hasSearchedLong(int searches) {
    return searches >= QUICK_SEARCHES + PACED_SEARCHES;
  }

  /** Keeps the links of a restarted hub from connecting all at once. */
  private static Duration withJitter(Duration longest) {
    return longest.multipliedBy(ThreadLocalRandom.current().nextInt(70, 101)).dividedBy(100);
  }
}
