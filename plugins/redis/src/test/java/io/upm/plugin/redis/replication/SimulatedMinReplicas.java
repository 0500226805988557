package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.replication.RedisServerState.MinReplicas;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;

/** How many replicas a server needs to take a write, and how many it counted last. */
final class SimulatedMinReplicas {
  /** What somebody has set who set up replication himself. */
  static final int BY_HAND = 1;

  private static final Duration CRON = Duration.ofSeconds(1);

  private int replicas;
  private int lag = FencingDelay.LONGEST_SUPPORTED_LAG;
  private int good;
  private Instant counted = Instant.EPOCH;

  boolean isMet() {
    return lag == 0 || good >= replicas;
  }

  /** As its file has it. */
  void reset() {
    replicas = 0;
    lag = FencingDelay.LONGEST_SUPPORTED_LAG;
    good = 0;
  }

  void none() {
    replicas = 0;
  }

  /**
   * @param ownLag 0 for replicas that are never missed
   */
  void setByHand(int ownLag) {
    replicas = BY_HAND;
    lag = ownLag;
  }

  void set(int number) {
    lag = lag == 0 ? FencingDelay.MAX_LAG : Math.min(lag, FencingDelay.MAX_LAG);
    replicas = number;
  }

  /**
   * Once a second, and by whole ones.
   *
   * @param heard when each replica spoke last
   */
  void count(Instant now, Collection<Instant> heard) {
    if (!now.isBefore(counted.plus(CRON))) {
      counted = now;
      Instant latest = now.minusSeconds(lag + 1L);
      good = (int) heard.stream().filter(at -> at.isAfter(latest)).count();
    }
  }

  MinReplicas state() {
    return MinReplicas.of(
        Map.of(
            RedisServerState.MIN_REPLICAS,
            String.valueOf(replicas),
            RedisServerState.MAX_LAG,
            String.valueOf(lag)));
  }

  @Override
  public String toString() {
    return " needs %d has %d".formatted(replicas, good);
  }
}
