package io.upm.plugin.redis.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.RedisImages;
import io.upm.spi.Password;
import io.upm.spi.instance.Accounts;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.testkit.DataSafety;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests three real servers whose Sentinels decide on failovers, under writes. */
final class SentinelIT {
  static List<String> images() {
    return RedisImages.newestUnlessLong();
  }

  @ParameterizedTest
  @MethodSource("images")
  void sentinelsDecideAndAreFollowed(String image) throws Exception {
    var units = new ArrayList<RedisUnit>();
    try {
      IntStream.range(0, 3)
          .forEach(at -> units.add(RedisUnit.running(image, RedisEngine.SENTINEL_MODE, at)));
      var loop = new RedisLoop(units, RedisEngine.SENTINEL_MODE);
      loop.settle();
      assertThat(loop.memory().source()).contains("db-0");
      assertAgreed(loop, units);

      try (RedisWriter writer = new RedisWriter(units)) {
        writer.awaitMore();
        handOver(loop, units, writer);
        crash(loop, units, writer);
        freeze(loop, units, writer);
        restartAll(loop, units, writer);
        writer.close();
        writer.assertNoConfirmedWriteLost(loop.source(), loop);
        System.out.println(image + " with Sentinels: " + writer);
      }
    } finally {
      units.forEach(RedisUnit::close);
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void sentinelsOfTheirOwnComeToServersThatRunAndLeaveAgain(String image) throws Exception {
    var units = new ArrayList<RedisUnit>();
    var sentinels = new ArrayList<RedisUnit>();
    try {
      for (int at = 0; at < 3; at++) {
        units.add(RedisUnit.running(image, RedisEngine.REPLICATION_MODE, at));
        sentinels.add(RedisUnit.sentinel(image, 3 + at));
      }
      var loop = new RedisLoop(units);
      loop.settle();
      assertThat(sentinels.getFirst().probe().reason()).contains("spec.sentinel", "db-3");
      try (RedisWriter writer = new RedisWriter(units)) {
        loop.attend(sentinels, Map.of("down-after-milliseconds", "2500"));
        loop.settle();
        awaitAcquainted(sentinels);
        assertThat(sentinels.getLast().sentinel("SENTINEL", "MASTER", "db"))
            .contains("down-after-milliseconds, 2500");

        replace(loop, sentinels);
        keepsAnnouncement(loop, units.getLast());
        crash(loop, sentinels, writer);
        freeze(loop, sentinels, writer);
        missFailover(loop, sentinels, writer);

        writer.close();
        writer.assertNoConfirmedWriteLost(loop.source(), loop);
        System.out.println(image + " with Sentinels of their own: " + writer);
      }
      changePassword(units, sentinels);
      assertThat(sentinels.getLast().sentinel("SENTINEL", "CONFIG", "GET", "sentinel-user"))
          .contains("upm+sentinel");
      loop.attend(List.of(), Map.of());
      loop.settle();
      assertThat(sentinels).allMatch(one -> one.probe().reason().contains("monitors no source"));
    } finally {
      Stream.concat(sentinels.stream(), units.stream()).forEach(RedisUnit::close);
    }
  }

  private static void awaitAcquainted(List<RedisUnit> sentinels) {
    await()
        .atMost(RedisUnit.PATIENCE)
        .untilAsserted(() ->
            assertThat(sentinels)
                .allSatisfy(one ->
                    assertThat(one.probe().facts())
                        .containsEntry("sentinels", "3")
                        .containsEntry("replicas", "2")));
  }

  /** A Sentinel keeps its ID after it has lost its volume. */
  private static void replace(RedisLoop loop, List<RedisUnit> sentinels) {
    RedisUnit first = sentinels.getFirst();
    String id = first.sentinel("SENTINEL", "MYID");
    first.kill();
    first.startEmpty();
    loop.settle();
    awaitAcquainted(sentinels);
    assertThat(first.sentinel("SENTINEL", "MYID")).isEqualTo(id);
  }

  /**
   * Sentinels that see the restarted replica before UPM does must not mistake it for a new server.
   */
  private static void keepsAnnouncement(RedisLoop loop, RedisUnit replica) {
    replica.call("CONFIG", "SET", "replica-announce-ip", "127.0.0.7");
    replica.call("CONFIG", "REWRITE");
    replica.probe();
    replica.crash();
    replica.restart();
    assertThat(replica.call("CONFIG", "GET", "replica-announce-ip")).contains("127.0.0.7");
    loop.settle();
  }

  /** Sentinels that missed UPM's failover must not promote a second source. */
  private static void missFailover(RedisLoop loop, List<RedisUnit> sentinels, RedisWriter writer) {
    RedisUnit old = loop.source();
    writer.measure("without Sentinels");
    sentinels.forEach(RedisUnit::kill);
    loop.attend(List.of(), Map.of());
    old.crash();
    old.restart();
    loop.until(decision -> decision instanceof Decision.Nothing && !loop.source().equals(old));
    loop.attend(sentinels, Map.of());
    sentinels.forEach(RedisUnit::startAsItIs);
    loop.settle();
    writer.awaitMore();
    assertAgreed(loop, sentinels);
    awaitAcquainted(sentinels);
  }

  /**
   * A Sentinel with a password that the source doesn't accept yet would consider the source down.
   */
  private static void changePassword(List<RedisUnit> servers, List<RedisUnit> sentinels) {
    Accounts wanted =
        user ->
            user.equals("admin")
                ? Optional.of(Password.of("another"))
                : servers.getFirst().accounts().password(user);
    Function<RedisUnit, Optional<String>> change =
        unit ->
            unit.lifecycle()
                .liveAccounts()
                .orElseThrow()
                .change(unit.instance(), wanted, _ -> Optional.empty());
    assertThat(sentinels).allMatch(one -> change.apply(one).isPresent());

    servers.forEach(server -> assertThat(change.apply(server)).isEmpty());

    assertThat(sentinels).allMatch(one -> change.apply(one).isEmpty());
  }

  private static void handOver(RedisLoop loop, List<RedisUnit> units, RedisWriter writer) {
    writer.measure("handed over");
    loop.relieve("db-0");
    loop.settle();
    writer.awaitMore();

    assertThat(loop.memory().source()).contains("db-1");
    assertAgreed(loop, units);
  }

  /** Kills only the server process, and restarts it at once, as an agent does. */
  private static void crash(RedisLoop loop, List<RedisUnit> units, RedisWriter writer) {
    RedisUnit old = loop.source();
    writer.measure("crashed");
    old.crash();
    old.restart();
    loop.settle();
    writer.awaitMore();
    assertThat(loop.source()).as(loop::toString).isNotSameAs(old);
    assertAgreed(loop, units);
  }

  /** The Sentinels handle this failover without UPM. */
  private static void freeze(RedisLoop loop, List<RedisUnit> units, RedisWriter writer) {
    RedisUnit old = loop.source();
    writer.measure("frozen");
    old.freeze();
    loop.settleWithoutOne();
    writer.awaitMore();
    old.thaw();
    loop.settle();

    assertThat(loop.source()).as(loop::toString).isNotSameAs(old);
    assertAgreed(loop, units);
  }

  private static void restartAll(RedisLoop loop, List<RedisUnit> units, RedisWriter writer) {
    writer.measure("all restarted");
    units.forEach(RedisUnit::kill);
    units.forEach(RedisUnit::start);
    loop.settle();
    writer.awaitMore();
    assertAgreed(loop, units);
  }

  /** Sentinels exchange their state every two seconds, and point all replicas at the source. */
  private static void assertAgreed(RedisLoop loop, List<RedisUnit> units) {
    Endpoint source = loop.source().endpoint();
    DataSafety.verify(
        "all Sentinels name the same source",
        () ->
            await()
                .atMost(RedisUnit.PATIENCE)
                .untilAsserted(() ->
                    assertThat(units)
                        .as(loop::toString)
                        .allSatisfy(unit ->
                            assertThat(unit.sentinel("SENTINEL", "MASTER", "db"))
                                .contains(
                                    "ip, %s, port, %d,".formatted(source.host(), source.port()))
                                .doesNotContain("failover_in_progress"))));
  }
}
