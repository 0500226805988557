package io.upm.plugin.redis.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.testkit.DataSafety;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;

/** A client that writes continuously to whichever server is writable, and waits for one replica. */
final class RedisWriter implements AutoCloseable {
  private static final Duration ANSWER = Duration.ofSeconds(1);
  private static final String WAIT_MILLIS = "500";

  /** A few hundred writes per second are enough. Writing at full speed would use up the CPUs. */
  private static final Duration PAUSE = Duration.ofMillis(2);

  private final List<RedisUnit> units;
  private final Thread thread;
  private final TreeSet<Integer> acknowledged = new TreeSet<>();
  private final TreeSet<Integer> confirmed = new TreeSet<>();
  private final Map<String, Duration> gaps = Collections.synchronizedMap(new LinkedHashMap<>());
  private volatile String phase = "set up";
  private volatile int done;
  private volatile boolean ended;

  RedisWriter(List<RedisUnit> units) {
    this.units = units;
    this.thread = Thread.ofVirtual().start(this::write);
  }

  private void write() {
    int next = 0;
    long last = System.nanoTime();
    while (!ended) {
      for (RedisUnit unit : units) {
        try (RedisSession session = unit.session("default", "app", ANSWER)) {
          while (!ended) {
            next++;
            session.call("SADD", "written", String.valueOf(next));
            long now = System.nanoTime();
            gaps.merge(phase, Duration.ofNanos(now - last), RedisWriter::longer);
            last = now;
            note(next, session.call("WAIT", "1", WAIT_MILLIS));
            done = next;
            LockSupport.parkNanos(PAUSE.toNanos());
          }
        } catch (RedisFailure e) {
          // This server isn't the source, or no longer is. Try the next one.
        }
      }
    }
  }

  private synchronized void note(int written, String replicas) {
    acknowledged.add(written);
    if (!replicas.equals("0")) {
      confirmed.add(written);
    }
  }

  private static Duration longer(Duration one, Duration other) {
    return one.compareTo(other) > 0 ? one : other;
  }

  /** Attributes the following gaps between writes to this phase. */
  void measure(String value) {
    phase = value;
  }

  void awaitMore() {
    int before = done;
    await().atMost(RedisUnit.PATIENCE).until(() -> done > before + 20);
  }

  /** Fails unless the source has every write that a replica confirmed. */
  synchronized void assertNoConfirmedWriteLost(RedisUnit source, RedisLoop loop)
      throws RedisFailure {
    List<Integer> lost = missing(source, confirmed);
    DataSafety.verify(
        "the source has every write that a replica confirmed",
        () -> assertThat(lost).as(() -> this + "\n" + loop).isEmpty());
  }

  /** Fails unless the source has every acknowledged write, even one that no replica confirmed. */
  synchronized void assertNoAcknowledgedWriteLost(RedisUnit source) throws RedisFailure {
    List<Integer> lost = missing(source, acknowledged);
    DataSafety.verify("the source has every acknowledged write", () -> assertThat(lost).isEmpty());
  }

  private static List<Integer> missing(RedisUnit source, TreeSet<Integer> written)
      throws RedisFailure {
    var missing = new ArrayList<Integer>();
    try (RedisSession session = source.session("admin")) {
      for (int each : written) {
        if (!session.call("SISMEMBER", "written", String.valueOf(each)).equals("1")) {
          missing.add(each);
        }
      }
    }
    return missing;
  }

  @Override
  public void close() throws InterruptedException {
    ended = true;
    thread.join();
  }

  @Override
  public synchronized String toString() {
    return "%d writes acknowledged, %d confirmed; longest gaps %s"
        .formatted(acknowledged.size(), confirmed.size(), gaps);
  }
}
