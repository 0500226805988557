package io.upm.acceptance.node.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.RedisLedger;
import io.upm.testkit.DataSafety;
import io.upm.testkit.scenario.Bystander;
import io.upm.testkit.scenario.ScenarioSet;
import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * A producer of numbers and their consumer, which both use the read-write Service. In planned work
 * neither may get an error reply, and a durable consumer must get every acknowledged number.
 */
final class RedisBystander implements Bystander {
  private static final int TIMEOUT_MILLIS = 5000;
  private static final Duration PRODUCER_PAUSE = Duration.ofMillis(200);
  private static final Duration RECONNECT_PAUSE = Duration.ofMillis(50);

  private final ScenarioSet set;
  private final RedisConsumer consumer;
  private final NavigableSet<Long> sent = new ConcurrentSkipListSet<>();
  private final NavigableSet<Long> received = new ConcurrentSkipListSet<>();
  private final Set<String> errorReplies = ConcurrentHashMap.newKeySet();
  private final AtomicLong numbers = new AtomicLong();
  private final List<Thread> threads;
  private volatile String address;
  private volatile String acceptedPassword;

  /** The first number that is sent after the current step; 0 while the step lasts. */
  private long firstAfterStep;

  private interface Work {
    void on(Jedis redis) throws InterruptedException;
  }

  RedisBystander(ScenarioSet set, RedisConsumer consumer) {
    this.set = set;
    this.consumer = consumer;
    address = set.readWriteAddress();
    acceptedPassword = set.password("default");
    try (Jedis redis = new Jedis(address, RedisLedger.PORT, TIMEOUT_MILLIS)) {
      logIn(redis);
      consumer.prepare(redis);
    }
    threads = List.of(start(this::produce), start(redis -> consumer.consume(redis, received::add)));
  }

  private void produce(Jedis redis) throws InterruptedException {
    while (true) {
      long number = numbers.incrementAndGet();
      consumer.send(redis, String.valueOf(number));
      sent.add(number);
      Thread.sleep(PRODUCER_PAUSE);
    }
  }

  private Thread start(Work work) {
    return Thread.startVirtualThread(() -> {
      try {
        while (true) {
          runUntilDisconnected(work);
          Thread.sleep(RECONNECT_PAUSE);
        }
      } catch (InterruptedException e) {
        // The walk has ended.
      }
    });
  }

  private void runUntilDisconnected(Work work) throws InterruptedException {
    try (Jedis redis = new Jedis(address, RedisLedger.PORT, TIMEOUT_MILLIS)) {
      logIn(redis);
      work.on(redis);
    } catch (JedisDataException e) {
      errorReplies.add(String.valueOf(e.getMessage()));
    } catch (JedisException e) {
      // A closed connection or a pause is allowed.
    }
  }

  /** During a rotation, the server may not have the Secret's password yet. */
  private void logIn(Jedis redis) {
    String current = set.password("default");
    try {
      redis.auth(current);
      acceptedPassword = current;
    } catch (JedisAccessControlException e) {
      redis.auth(acceptedPassword);
    }
  }

  @Override
  public void beforeStep(Step step) {
    firstAfterStep = 0;
  }

  @Override
  public void verify(Outcome outcome) {
    if (firstAfterStep == 0) {
      address = set.readWriteAddress();
      firstAfterStep = numbers.get() + 1;
    }
    assertThat(received.tailSet(firstAfterStep))
        .as("what the %s got after the step", consumer)
        .isNotEmpty();
    boolean crashed = outcome.step().has(Trait.CRASH);
    if (crashed || outcome.step().has(Trait.STOPPED_UNITS)) {
      errorReplies.clear();
    }
    assertThat(errorReplies).as("the error replies to the %s and its producer", consumer).isEmpty();
    Set<Long> due = sent.headSet(firstAfterStep);
    // The producer doesn't wait for replicas, so a crash may lose its last numbers.
    if (consumer.isDurable() && !crashed) {
      DataSafety.verify(
          "the %s got every number".formatted(consumer),
          () -> assertThat(due).allMatch(received::contains));
    }
    due.clear();
  }

  @Override
  public String summary() {
    return "The %s has got %d of %d numbers.".formatted(consumer, received.size(), numbers.get());
  }

  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
  }
}
