package io.upm.plugin.redis.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.RedisImages;
import io.upm.plugin.redis.RedisInstances;
import io.upm.plugin.redis.RedisPlugin;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.provision.ApplyAclUser;
import io.upm.spi.Password;
import io.upm.spi.instance.EngineLifecycle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Applications can't steer Sentinels, and Sentinels can't read data. */
final class SentinelAccessIT {
  private static final String HELLO = "__sentinel__:hello";
  private static final String ACCOUNT = "upm+sentinel";
  private static final List<String> OTHER_CHANNELS =
      List.of(
          "",
          "news",
          "a:b",
          "ü:漢",
          "_",
          "__keyspace@0__:a",
          "__sentinel__:hell",
          "__sentinel__:hellO",
          HELLO + "o",
          "x" + HELLO,
          "smile)");

  /** RequiredTlsIT, which runs in parallel, forwards the usual port of a Sentinel. */
  private static final int FORWARDED_PORT = 26_390;

  private final List<RedisUnit> units = new ArrayList<>();

  static List<String> images() {
    return RedisImages.all();
  }

  @AfterEach
  void close() {
    units.forEach(RedisUnit::close);
  }

  @ParameterizedTest
  @MethodSource("images")
  void usersLoseOnlyTheHelloChannel(String image) {
    RedisUnit unit = RedisUnit.running(image, RedisEngine.REPLICATION_MODE, 0);
    units.add(unit);
    assertThat(mayPublish(unit, "default", HELLO)).isFalse();
    assertThat(OTHER_CHANNELS).allMatch(channel -> mayPublish(unit, "default", channel));
    assertThat(unit.call("ACL", "DRYRUN", "default", "PSUBSCRIBE", "news.*")).isEqualTo("OK");

    for (String rules :
        List.of(
            "&* +@all",
            "ALLCHANNELS +@fast",
            "&*:* +publish",
            "&[^a]*l? +@pubsub",
            "&[Z-n]* +publish",
            "&\\_*[o +publish",
            "&" + HELLO + " +publish",
            "&* +@all -publish",
            "+get (&*o +publish)",
            "&smile) &__* +publish")) {
      declare(unit, rules);
      unit.call(("ACL SETUSER literal reset " + rules).split(" "));

      assertThat(mayPublish(unit, "shop", HELLO)).as(rules).isFalse();
      assertThat(OTHER_CHANNELS)
          .as(rules)
          .allMatch(
              channel -> mayPublish(unit, "shop", channel) == mayPublish(unit, "literal", channel));
      unit.box().own();
      unit.call("ACL", "LOAD");
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void anApplicationCannotPauseASentinel(String image) {
    assertThat(mayPauseSentinel(start(image))).isFalse();
  }

  @ParameterizedTest
  @MethodSource("images")
  void anUpgradeProtectsRunningProcessesAndKeepsSubscribers(String image) throws Exception {
    RedisUnit unit = start(image, FORWARDED_PORT);
    // These are the users that the plugin of 0.3.0 leaves.
    unit.call("ACL", "SETUSER", "default", "clearselectors", "+publish");
    unit.call("ACL", "SETUSER", "shop", "on", ">shop", "&*", "+@all", "-@admin");
    unit.call("ACL", "DELUSER", ACCOUNT);
    unit.call("ACL", "SAVE");
    unit.sentinel("ACL", "SETUSER", "default", "+@connection");
    unit.sentinel("ACL", "DELUSER", ACCOUNT);

    try (var _ = new LoopbackPort(unit.box().address(), FORWARDED_PORT);
        RedisSession subscriber = unit.session("shop", "shop");
        RedisSession publisher = unit.session("default");
        EngineLifecycle upgraded = unit.newLifecycle()) {
      subscriber.call("PSUBSCRIBE", "news.*");
      await()
          .untilAsserted(() ->
              assertThat(upgraded.probe(unit.instance()).facts())
                  .containsEntry("sentinelAccount", "true"));

      assertThat(publisher.call("PUBLISH", "news.today", "x")).isEqualTo("1");
      assertThatThrownBy(() ->
              publisher.call("EVAL", "return redis.call('PUBLISH', ARGV[1], 'x')", "0", HELLO))
          .isInstanceOf(RedisFailure.class);
    }
    assertThat(mayPublish(unit, "shop", HELLO)).isFalse();
    assertThat(mayPauseSentinel(unit)).isFalse();
    assertThat(unit.sentinel("ACL", "USERS")).contains(ACCOUNT);
    unit.box().own();
    unit.call("ACL", "LOAD");
    assertThat(List.of("default", "shop", ACCOUNT))
        .filteredOn(user -> mayPublish(unit, user, HELLO))
        .containsExactly(ACCOUNT);
  }

  @ParameterizedTest
  @MethodSource("images")
  void sentinelsFailOverWithTheirOwnAccount(String image) {
    IntStream.range(0, 3).forEach(_ -> start(image));
    var loop = new RedisLoop(units, RedisEngine.SENTINEL_MODE);
    loop.settle();
    assertThat(units)
        .allMatch(
            unit -> unit.sentinel("SENTINEL", "CONFIG", "GET", "sentinel-user").contains(ACCOUNT));
    awaitSentinelLogins(ACCOUNT);
    RedisUnit old = loop.source();
    old.kill();
    loop.settleWithoutOne();
    old.start();
    awaitSentinelLogins(ACCOUNT);

    assertThat(loop.source()).isNotSameAs(old);
    assertThat(units)
        .allSatisfy(unit ->
            assertThat(unit.call("ACL", "LOG") + unit.sentinel("ACL", "LOG"))
                .doesNotContain(ACCOUNT));
    assertThat(List.of("GET a", "CONFIG GET masterauth", "ACL LIST", "SYNC", "FLUSHALL"))
        .noneMatch(command ->
            old.call("ACL DRYRUN %s %s".formatted(ACCOUNT, command).split(" ")).equals("OK"));
  }

  /** Each Sentinel has two connections to each server, and one to each other Sentinel. */
  private void awaitSentinelLogins(String user) {
    for (RedisUnit unit : units) {
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() ->
              assertThat((unit.call("CLIENT", "LIST") + unit.sentinel("CLIENT", "LIST")).lines())
                  .filteredOn(client -> client.contains("name=sentinel-"))
                  .hasSize(8)
                  .allMatch(client -> client.contains(" user=%s ".formatted(user))));
    }
  }

  private RedisUnit start(String image) {
    return start(image, RedisEngine.SENTINEL.number());
  }

  private RedisUnit start(String image, int sentinelPort) {
    RedisUnit unit =
        RedisUnit.make(
            image,
            RedisInstances.anInstance()
                .mode(RedisEngine.SENTINEL_MODE)
                .ordinal(units.size())
                .tlsPort(RedisUnit.TLS_PORT)
                .sentinelPort(sentinelPort),
            new RedisPlugin());
    units.add(unit);
    unit.configure(Map.of());
    unit.lifecycle().initialize(unit.instance());
    unit.start();
    await()
        .atMost(RedisUnit.PATIENCE)
        .ignoreExceptions()
        .until(() -> unit.sentinel("PING").equals("PONG"));
    return unit;
  }

  private static void declare(RedisUnit unit, String rules) {
    new ApplyAclUser()
        .run(
            new ApplyAclUser.Parameters("shop", "shop", new ApplyAclUser.Options(rules), null),
            new RedisUnitContext(unit) {
              @Override
              public Optional<Password> secret(String key) {
                return Optional.of(Password.of(key));
              }
            });
  }

  private static boolean mayPublish(RedisUnit unit, String user, String channel) {
    return unit.call("ACL", "DRYRUN", user, "PUBLISH", channel, "x").equals("OK");
  }

  private static boolean mayPauseSentinel(RedisUnit unit) {
    return unit.sentinel("ACL", "DRYRUN", "default", "CLIENT", "PAUSE", "1").equals("OK");
  }
}
