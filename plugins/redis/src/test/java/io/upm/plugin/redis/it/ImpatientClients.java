package io.upm.plugin.redis.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.testkit.DataSafety;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Clients without timeouts that reconnect at once, and note each error reply. */
final class ImpatientClients implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(5);

  private final Set<String> errors = ConcurrentHashMap.newKeySet();
  private final Set<String> written = ConcurrentHashMap.newKeySet();
  private final AtomicInteger numbers = new AtomicInteger();
  private final List<Thread> threads = new ArrayList<>();

  private interface Work {
    void on(RedisSession session) throws RedisFailure;
  }

  /** Starts a writer, a blocked worker, a consumer group, a stream's reader and a subscriber. */
  ImpatientClients(LateService service) {
    service.target().call("XGROUP", "CREATE", "events", "group", "$", "MKSTREAM");
    start(
        service::target,
        session -> {
          String number = String.valueOf(numbers.incrementAndGet());
          session.call("SADD", "written", number);
          written.add(number);
        });
    repeat(service::target, "BRPOP", "jobs", "0");
    repeat(
        service::target,
        "XREADGROUP",
        "GROUP",
        "group",
        "one",
        "BLOCK",
        "0",
        "STREAMS",
        "events",
        ">");
    repeat(service::target, "XREAD", "BLOCK", "0", "STREAMS", "events", "$");
    start(
        service::target,
        session -> {
          session.call("SUBSCRIBE", "news");
          session.awaitDisconnect(RedisUnit.PATIENCE);
        });
  }

  /** Starts without clients. */
  ImpatientClients() {}

  void repeat(Supplier<RedisUnit> route, String... command) {
    start(route, session -> session.call(command));
  }

  private void start(Supplier<RedisUnit> route, Work work) {
    threads.add(
        Thread.startVirtualThread(() -> {
          while (pause()) {
            try (RedisSession session =
                route.get().session("default", "app", Duration.ofHours(1))) {
              do {
                work.on(session);
              } while (pause());
            } catch (RedisFailure e) {
              if (e.kind() == RedisFailure.Kind.REFUSED) {
                errors.add(e.message());
              }
            }
          }
        }));
  }

  private static boolean pause() {
    LockSupport.parkNanos(PAUSE.toNanos());
    return !Thread.currentThread().isInterrupted();
  }

  Set<String> errors() {
    return Set.copyOf(errors);
  }

  /** Fails unless all clients work on this source, without an error or a lost write. */
  void assertUnharmedOn(RedisUnit source) {
    int before = written.size();
    await()
        .atMost(RedisUnit.PATIENCE)
        .untilAsserted(() -> {
          assertThat(written).hasSizeGreaterThan(before);
          assertThat(source.call("CLIENT", "LIST"))
              .contains("cmd=brpop", "cmd=xreadgroup", "cmd=xread ", "cmd=subscribe");
        });
    assertThat(errors).isEmpty();
    Set<String> acknowledged = Set.copyOf(written);
    Set<String> stored = Set.of(source.call("SMEMBERS", "written").split("\\D+"));
    DataSafety.verify(
        "the source has every acknowledged write",
        () -> assertThat(acknowledged).allMatch(stored::contains));
  }

  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
  }
}
