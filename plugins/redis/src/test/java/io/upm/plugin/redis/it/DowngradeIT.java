package io.upm.plugin.redis.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.RedisImages;
import io.upm.plugin.redis.RedisPlugin;
import io.upm.plugin.redis.RedisReleaseSeries;
import io.upm.spi.engine.EngineVersion;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.LocalImages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.RedisClusterClient;

/** A unit is upgraded to a newer release series or to Valkey, and then reverted. */
@ParameterizedClass(name = "{0} to {1}")
@MethodSource("upgrades")
final class DowngradeIT {
  private static final int KEYS = 100;

  private final String former;
  private final String later;
  private final List<RedisUnit> units = new ArrayList<>();

  DowngradeIT(String former, String later) {
    this.former = former;
    this.later = later;
  }

  static Stream<Arguments> upgrades() {
    List<String> redis = RedisImages.REDIS.all();
    List<String> valkey = RedisImages.VALKEY.all();
    return Stream.of(
        Arguments.of(redis.getFirst(), redis.getLast()),
        Arguments.of(valkey.getFirst(), valkey.getLast()),
        Arguments.of(redis.getFirst(), valkey.getLast()));
  }

  @BeforeEach
  void requireAnUpgradePath() {
    assumeTrue(
        !former.equals(later)
            && !RedisReleaseSeries.mayBeUnreadable(
                RedisImages.version(former), RedisImages.version(later)),
        "there is no image of an older series");
  }

  /** The unit's AOF begins with data that the older version wrote. */
  @Test
  void aSingleUnitKeepsItsFilesAndSaysWhichVersionReadsThem() {
    try {
      RedisUnit first = RedisUnit.running(former, RedisEngine.STANDALONE, 0);
      units.add(first);
      first.call("SET", "old", "1");
      RedisUnit upgraded = RedisUnit.make(later, RedisEngine.STANDALONE, 0);
      units.add(upgraded);
      replace(first, upgraded);
      assertThat(dataVersion(upgraded)).isLessThanOrEqualTo(first.instance().version());
      upgraded.start();
      upgraded.call("SET", "kept", "1");
      assertThat(dataVersion(upgraded))
          .isGreaterThan(first.instance().version())
          .isLessThanOrEqualTo(upgraded.instance().version());
      var plugin = new RedisPlugin();
      assertThat(plugin.isIrreversibleUpgrade(first.instance().version(), dataVersion(upgraded)))
          .isTrue();
      RedisUnit reverted = RedisUnit.make(former, RedisEngine.STANDALONE, 0);
      units.add(reverted);
      replace(upgraded, reverted);

      assertThatThrownBy(() -> reverted.lifecycle().start(reverted.instance()))
          .hasMessageContaining(
              "set spec.version to %s again".formatted(LocalImages.version(later)));

      upgraded.takeVolume(reverted);
      upgraded.start();
      DataSafety.verify(
          "the server keeps its keys after a refused downgrade",
          () -> assertThat(upgraded.call("EXISTS", "old", "kept")).isEqualTo("2"));
    } finally {
      units.forEach(RedisUnit::close);
    }
  }

  @Test
  void aReplicaIsReseededFromASourceThatItCanRead() {
    try {
      start(RedisEngine.REPLICATION_MODE, 3);
      var loop = new RedisLoop(List.copyOf(units));
      loop.settle();
      loop.source().call("SET", "kept", "1");

      RedisUnit reverted = revertLast(RedisEngine.REPLICATION_MODE, loop.source());
      new RedisLoop(List.copyOf(units.subList(0, 3))).settle();

      DataSafety.verify(
          "the downgraded replica has the keys of its source",
          () -> assertThat(reverted.call("GET", "kept")).isEqualTo("1"));
      awaitCleared(reverted);
    } finally {
      units.forEach(RedisUnit::close);
    }
  }

  @Test
  void aClusterReplicaIsReseededFromASourceThatItCanRead() {
    try {
      start(RedisEngine.CLUSTER_MODE, 6);
      List<RedisUnit> members = new ArrayList<>(units);
      var loop = new ClusterLoop(members);
      loop.settle(6);
      try (RedisClusterClient client = ClusterWriter.client(members)) {
        IntStream.range(0, KEYS).forEach(at -> client.set("key:" + at, "value"));
      }

      RedisUnit reverted = revertLast(RedisEngine.CLUSTER_MODE, members.get(2));
      members.set(5, reverted);
      loop.settle(6);

      assertThat(loop.role("db-5")).isEqualTo("Replica");
      DataSafety.verify(
          "the downgraded replica has the keys of its source",
          () ->
              assertThat(reverted.call("DBSIZE"))
                  .isEqualTo(members.get(2).call("DBSIZE"))
                  .isNotEqualTo("0"));
      awaitCleared(reverted);
    } finally {
      units.forEach(RedisUnit::close);
    }
  }

  /**
   * Starts the units with the older release series, except for the last, which runs the newer one.
   */
  private void start(String mode, int count) {
    for (int at = 0; at < count; at++) {
      RedisUnit unit = RedisUnit.make(at == count - 1 ? later : former, mode, at);
      units.add(unit);
      unit.configure(Map.of());
      unit.lifecycle().initialize(unit.instance());
      unit.start();
    }
  }

  /** Replaces the last unit's Pod with one of the older series. The old one is kept for cleanup. */
  private RedisUnit revertLast(String mode, RedisUnit source) {
    int last = units.size() - 1;
    RedisUnit upgraded = units.get(last);
    RedisUnit reverted = RedisUnit.make(former, mode, last);
    units.set(last, reverted);
    units.add(upgraded);
    replace(upgraded, reverted);
    reverted.box().start(reverted.lifecycle().start(reverted.beside(source)));
    assertThat(RedisDataLayout.of(reverted.instance()).unreadable()).exists();
    return reverted;
  }

  private static EngineVersion dataVersion(RedisUnit unit) {
    return unit.lifecycle().dataVersion(unit.instance()).orElseThrow();
  }

  private static void replace(RedisUnit one, RedisUnit other) {
    one.lifecycle().stop(one.instance(), Duration.ofSeconds(30));
    one.stop();
    other.takeVolume(one);
  }

  private static void awaitCleared(RedisUnit unit) {
    await()
        .atMost(RedisUnit.PATIENCE)
        .until(() ->
            unit.probe().ready()
                && !RedisDataLayout.of(unit.instance()).unreadable().toFile().exists());
  }
}
