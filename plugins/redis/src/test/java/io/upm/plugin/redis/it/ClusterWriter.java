package io.upm.plugin.redis.it;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisException;

/** A cluster-aware client that writes one key after another. */
final class ClusterWriter implements AutoCloseable {
  private static final int ANSWER_MILLIS = 1000;
  private static final int CONFIRMATION_MILLIS = 500;

  /** A few hundred writes per second are enough. Writing at full speed would use up the CPUs. */
  private static final Duration PAUSE = Duration.ofMillis(2);

  private final RedisClusterClient client;
  private final Thread thread;
  private final Set<Integer> confirmed = new TreeSet<>();
  private final List<String> errors = new ArrayList<>();
  private Duration gap = Duration.ZERO;
  private volatile int done;
  private volatile boolean ended;

  ClusterWriter(List<RedisUnit> units) {
    this.client = client(units);
    this.thread = Thread.ofVirtual().start(this::write);
  }

  /** Creates a client as an application would. */
  static RedisClusterClient client(List<RedisUnit> units) {
    return RedisClusterClient.builder()
        .nodes(
            units.stream()
                .map(unit -> new HostAndPort(unit.endpoint().host(), unit.endpoint().port()))
                .collect(Collectors.toSet()))
        .clientConfig(
            DefaultJedisClientConfig.builder()
                .password("app")
                .connectionTimeoutMillis(ANSWER_MILLIS)
                .socketTimeoutMillis(ANSWER_MILLIS)
                .build())
        .build();
  }

  private void write() {
    long last = System.nanoTime();
    for (int next = 1; !ended; next++) {
      try {
        String key = "key:" + next;
        client.set(key, "value");
        long now = System.nanoTime();
        wrote(next, replicas(key), Duration.ofNanos(now - last));
        last = now;
        LockSupport.parkNanos(PAUSE.toNanos());
      } catch (JedisException e) {
        failed(e);
      }
    }
  }

  /**
   * WAIT fails if the server becomes a replica meanwhile, and the write then counts as unconfirmed.
   */
  private long replicas(String key) {
    try {
      return client.waitReplicas(key, 1, CONFIRMATION_MILLIS);
    } catch (JedisException e) {
      return 0;
    }
  }

  private synchronized void wrote(int key, long replicas, Duration since) {
    if (replicas > 0) {
      confirmed.add(key);
    }
    gap = since.compareTo(gap) > 0 ? since : gap;
    done++;
  }

  private synchronized void failed(JedisException failure) {
    errors.add("%tM:%<tS.%<tL %s".formatted(LocalTime.now(), failure.getMessage()));
  }

  void awaitMore() {
    int before = done;
    await().atMost(RedisUnit.PATIENCE).until(() -> done > before + 100);
  }

  /** Returns the errors since the last call, except redirections. */
  synchronized List<String> errors() {
    List<String> all = List.copyOf(errors);
    errors.clear();
    return all;
  }

  /** Longest time between two writes since the last call. */
  synchronized Duration gap() {
    Duration longest = gap;
    gap = Duration.ZERO;
    return longest;
  }

  /** Returns the keys that a replica confirmed, but that no longer exist. */
  synchronized List<Integer> lost() {
    return confirmed.stream().filter(key -> !client.exists("key:" + key)).toList();
  }

  synchronized int written() {
    return confirmed.size();
  }

  /** Stops writing. The written keys can still be checked. */
  void end() throws InterruptedException {
    ended = true;
    thread.join();
  }

  @Override
  public void close() throws InterruptedException {
    end();
    client.close();
  }
}
