package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.replication.RedisServerState.MinReplicas;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;

/** Simulates min-replicas-to-write: the replicas that a write needs, and their latest count. */
final class SimulatedMinReplicas {
  /** The value of a user who set up replication manually. */
  static final int BY_HAND = 1;

  private static final Duration CRON = Duration.ofSeconds(1);

  private int replicas;
  private int lag = FencingDelay.LONGEST_SUPPORTED_LAG;
  private int good;
  private Instant counted = Instant.EPOCH;

  boolean isMet() {
    return lag == 0 || good >= replicas;
  }

  /** Restores the values of the configuration file. */
  void reset() {
    replicas = 0;
    lag = FencingDelay.LONGEST_SUPPORTED_LAG;
    good = 0;
  }

  void none() {
    replicas = 0;
  }

  /**
   * @param ownLag the value of min-replicas-max-lag; 0 disables the check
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
   * Counts the replicas once per second, measuring their lag in whole seconds.
   *
   * @param heard the time of each replica's last acknowledgement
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
