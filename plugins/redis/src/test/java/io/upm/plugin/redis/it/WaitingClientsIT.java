package io.upm.plugin.redis.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.RedisImages;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.testkit.engine.DecisionLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Clients of real servers see only a pause or a closed connection when the source changes. */
final class WaitingClientsIT {
  /** This is longer than the hold of an old source to which no client comes back. */
  private static final Duration LATE = Duration.ofSeconds(3);

  private final List<RedisUnit> units = new ArrayList<>();
  private final List<RedisUnit> sentinels = new ArrayList<>();

  static List<String> allImages() {
    return RedisImages.all();
  }

  static List<String> images() {
    return RedisImages.newestUnlessLong();
  }

  @AfterEach
  void removeUnits() {
    Stream.concat(sentinels.stream(), units.stream()).forEach(RedisUnit::close);
  }

  @ParameterizedTest
  @MethodSource("allImages")
  void replicationGivesNoErrorInSwitchoversAndScaleIn(String image) throws Exception {
    RedisLoop loop = start(image, RedisEngine.REPLICATION_MODE);
    var service = new LateService(loop);
    try (var clients = new ImpatientClients(service)) {
      clients.repeat(units::getLast, "XREAD", "BLOCK", "0", "STREAMS", "events", "$");
      switchOverWithLateService(loop, service, clients);

      service.startSwitchover(Duration.ZERO);
      RedisUnit target = loop.source();
      var early = CompletableFuture.supplyAsync(() -> target.call("SET", "early", "1"));
      await().until(() -> early.isDone() || target.call("CLIENT", "LIST").contains("cmd=set "));
      assertThat(early).as("a write before the promotion").isNotDone();
      loop.settle();
      assertThat(early.get()).isEqualTo("OK");
      clients.assertUnharmedOn(target);

      loop.follow(RedisLoop.set(RedisEngine.REPLICATION_MODE, List.of(target)));
      loop.until(_ -> loop.spec().replica().isEmpty());
      clients.assertUnharmedOn(target);
    }
    assertThatThrownBy(() -> units.get(1).call("SET", "late", "1"))
        .hasMessageContaining("READONLY");
  }

  @ParameterizedTest
  @MethodSource("images")
  void aFullOrHungSourceIsReplacedAndReleasesItsClients(String image) throws Exception {
    RedisLoop loop = start(image, RedisEngine.REPLICATION_MODE);
    var service = new LateService(loop);
    units.forEach(unit -> unit.call("CONFIG", "SET", "maxmemory", "1"));
    service.startSwitchover(Duration.ZERO);
    loop.settle();
    units.forEach(unit -> unit.call("CONFIG", "SET", "maxmemory", "0"));

    assertHungSourceReleasesClient(loop.source(), loop);
  }

  @ParameterizedTest
  @MethodSource("images")
  void sentinelsInThePodsGiveNoErrorInSwitchovers(String image) throws Exception {
    RedisLoop loop = start(image, RedisEngine.SENTINEL_MODE);
    switchOverAndBack(loop);

    assertHungSourceReleasesClient(loop.source(), loop);
  }

  @ParameterizedTest
  @MethodSource("images")
  void sentinelsOfTheirOwnGiveNoErrorInSwitchovers(String image) {
    RedisLoop loop = start(image, RedisEngine.REPLICATION_MODE);
    IntStream.range(3, 6).forEach(at -> sentinels.add(RedisUnit.sentinel(image, at)));
    loop.attend(sentinels, Map.of());
    loop.settle();

    switchOverAndBack(loop);
  }

  @ParameterizedTest
  @MethodSource("allImages")
  void aClusterRedirectsBlockedClientsAndReleasesThoseOfAHungMaster(String image) throws Exception {
    IntStream.range(0, 6).forEach(at -> units.add(ClusterIT.member(image, at)));
    var loop = new ClusterLoop(units);
    loop.settle(6);
    RedisUnit master = units.getFirst();
    try (var clients = new ImpatientClients()) {
      // The first shard has the slot of this tag.
      master.call("XGROUP", "CREATE", "{b}events", "group", "$", "MKSTREAM");
      clients.repeat(() -> master, "BRPOP", "{b}jobs", "0");
      clients.repeat(
          () -> master,
          "XREADGROUP",
          "GROUP",
          "group",
          "one",
          "BLOCK",
          "0",
          "STREAMS",
          "{b}events",
          ">");
      await().until(() -> master.call("INFO", "clients").contains("blocked_clients:2"));

      master.lifecycle().stop(master.instance(), Duration.ofSeconds(30));

      await().until(() -> !clients.errors().isEmpty());
      assertThat(clients.errors()).allMatch(error -> error.startsWith("MOVED"));
    }
    loop.settle(6);

    assertHungSourceReleasesClient(units.get(1), loop);
  }

  private RedisLoop start(String image, String mode) {
    IntStream.range(0, 3).forEach(at -> units.add(RedisUnit.running(image, mode, at)));
    var loop = new RedisLoop(units, mode);
    loop.settle();
    return loop;
  }

  /** The first source still has its required acks when it is promoted again. */
  private static void switchOverAndBack(RedisLoop loop) {
    var service = new LateService(loop);
    try (var clients = new ImpatientClients(service)) {
      switchOverWithLateService(loop, service, clients);
      service.startSwitchover(Duration.ZERO);
      assertThat(loop.source().call("CONFIG", "GET", "min-replicas-to-write")).endsWith(" 0]");
      loop.settle();
      clients.assertUnharmedOn(loop.source());
    }
  }

  private static void switchOverWithLateService(
      RedisLoop loop, LateService service, ImpatientClients clients) {
    clients.assertUnharmedOn(loop.source());
    service.startSwitchover(LATE);
    loop.settle();
    clients.assertUnharmedOn(loop.source());
  }

  private static void assertHungSourceReleasesClient(RedisUnit source, DecisionLoop<?> loop)
      throws RedisFailure {
    try (RedisSession client = source.session("default")) {
      source.hang();

      loop.until(Duration.ofMinutes(1), _ -> client.awaitDisconnect(Duration.ofMillis(1)));
    }
    loop.settle();
    assertThat(source.call("ROLE")).startsWith("[slave");
  }
}
