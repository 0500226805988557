package io.upm.plugin.redis.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.action.VariableParameters;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.RedisImages;
import io.upm.plugin.redis.action.RedisSetVariable;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.config.Impact;
import io.upm.spi.config.ParameterChange;
import io.upm.testkit.DataSafety;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests which data servers have after a restart, with snapshots and with an AOF. */
final class PersistenceIT {
  private static final Map<String, String> SNAPSHOTS = Map.of("appendonly", "no", "save", "3600 1");

  static List<String> images() {
    return RedisImages.all();
  }

  private static RedisUnit started(String image, String mode, int ordinal) {
    RedisUnit unit = RedisUnit.make(image, mode, ordinal);
    unit.configure(SNAPSHOTS);
    unit.lifecycle().initialize(unit.instance());
    unit.start();
    return unit;
  }

  /** redis.conf, "appendonly": a server reads only the file that its configuration names. */
  @ParameterizedTest
  @MethodSource("images")
  void keysOutliveTheWayFromOneFileToTheOtherAndBack(String image) {
    try (RedisUnit unit = started(image, RedisEngine.STANDALONE, 0)) {
      unit.call("SET", "kept", "1");
      unit.stop();
      unit.configure(Map.of());
      unit.start();
      DataSafety.verify(
          "the restarted server has the last acknowledged value",
          () -> assertThat(unit.call("GET", "kept")).isEqualTo("1"));
      await()
          .atMost(RedisUnit.PATIENCE)
          .until(() ->
              unit.probe().ready()
                  && unit.call("INFO", "persistence")
                      .matches("(?s).*aof_enabled:1\\s+aof_rewrite_in_progress:0.*"));

      unit.call("SET", "kept", "2");
      unit.kill();
      unit.configure(SNAPSHOTS);
      unit.start();
      DataSafety.verify(
          "the restarted server has the last acknowledged value",
          () -> assertThat(unit.call("GET", "kept")).isEqualTo("2"));
    }
  }

  /** The old AOF still exists, and is complete up to the moment when it was disabled. */
  @ParameterizedTest
  @MethodSource("images")
  void whatCameWhileTheFileWasSwitchedOffOutlivesAStop(String image) {
    try (RedisUnit unit = RedisUnit.running(image, RedisEngine.STANDALONE, 0)) {
      unit.call("SET", "kept", "1");
      var off = new VariableParameters(Map.of("appendonly", "off"), null, null, null);
      new RedisSetVariable().run(off, new RedisUnitContext(unit));
      unit.call("SET", "kept", "2");

      unit.lifecycle().stop(unit.instance(), RedisUnit.PATIENCE);
      unit.stop();
      unit.start();

      DataSafety.verify(
          "the restarted server has the last acknowledged value",
          () -> assertThat(unit.call("GET", "kept")).isEqualTo("2"));
    }
  }

  /** A replica starts such a rewrite by itself, at the end of a full sync. */
  @ParameterizedTest
  @MethodSource("images")
  void aRepeatedSignalStopsAServerThatRefusedDuringItsFirstRewrite(String image) {
    try (RedisUnit unit = RedisUnit.running(image, RedisEngine.STANDALONE, 0)) {
      unit.call("SET", "kept", "1");
      unit.lifecycle().stop(unit.instance(), RedisUnit.PATIENCE);
      unit.call("CONFIG", "SET", "rdb-key-save-delay", "3000000", "appendonly", "no");
      unit.call("CONFIG", "SET", "appendonly", "yes");

      unit.box().signal("TERM");
      await().atMost(RedisUnit.PATIENCE).until(() -> unit.box().log().contains("can't exit"));
      unit.call("SET", "kept", "2");
      await()
          .atMost(RedisUnit.PATIENCE)
          .until(() -> unit.call("INFO", "persistence").contains("aof_rewrite_in_progress:0"));

      assertThat(unit.lifecycle().mayRefuseStop()).isTrue();
      unit.stop();
      unit.start();
      DataSafety.verify(
          "the restarted server has the last acknowledged value",
          () -> assertThat(unit.call("GET", "kept")).isEqualTo("2"));
    }
  }

  /**
   * Each snapshot has a replication offset, and the source's is the oldest here. The restart also
   * enables the AOF on all servers, and an AOF would take precedence.
   */
  @ParameterizedTest
  @MethodSource("images")
  void whatReplicasConfirmedOutlivesTheRestartOfAll(String image) throws Exception {
    var units = new ArrayList<RedisUnit>();
    try {
      IntStream.range(0, 3)
          .forEach(at -> units.add(started(image, RedisEngine.REPLICATION_MODE, at)));
      var loop = new RedisLoop(units);
      loop.settle();
      RedisUnit source = loop.source();
      source.call("SAVE");
      try (RedisSession session = source.session("admin")) {
        session.call("SET", "confirmed", "1");
        assertThat(session.call("WAIT", "2", "10000")).isEqualTo("2");
      }

      source.kill();
      units.stream().filter(unit -> unit != source).forEach(RedisUnit::stop);
      units.forEach(unit -> unit.configure(Map.of()));
      units.forEach(RedisUnit::start);
      loop.settle();

      DataSafety.verify(
          "the source has the write that its replicas confirmed",
          () ->
              assertThat(loop.source().call("GET", "confirmed")).as(loop::toString).isEqualTo("1"));
    } finally {
      units.forEach(RedisUnit::close);
    }
  }

  /** Only the source's AOF is disabled, and the source is killed before it writes a snapshot. */
  @ParameterizedTest
  @MethodSource("images")
  void whatCameWhileTheSourcesFileWasSwitchedOffIsGivenBackByAReplica(String image)
      throws Exception {
    var units = new ArrayList<RedisUnit>();
    try {
      IntStream.range(0, 3)
          .forEach(at -> units.add(RedisUnit.running(image, RedisEngine.REPLICATION_MODE, at)));
      var loop = new RedisLoop(units);
      loop.settle();
      RedisUnit source = loop.source();
      source.call("SET", "kept", "1");
      var off = new VariableParameters(Map.of("appendonly", "off"), null, null, null);
      new RedisSetVariable().run(off, new RedisUnitContext(source));
      try (RedisSession session = source.session("admin")) {
        session.call("SET", "kept", "2");
        assertThat(session.call("WAIT", "2", "10000")).isEqualTo("2");
      }

      units.forEach(RedisUnit::kill);
      age(RedisDataLayout.of(source.instance()).manifest().resolveSibling(""));
      units.forEach(RedisUnit::start);
      loop.settle();

      DataSafety.verify(
          "the source has the write that its replicas confirmed",
          () -> assertThat(loop.source().call("GET", "kept")).as(loop::toString).isEqualTo("2"));
    } finally {
      units.forEach(RedisUnit::close);
    }
  }

  /** Backdates the files, as if the AOF had been disabled yesterday. */
  private static void age(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofDays(1))));
      }
    }
  }

  /**
   * With save points, Redis writes a snapshot at shutdown. Here it would have no replication
   * offset.
   */
  @ParameterizedTest
  @MethodSource("images")
  void aSourceThatIsRestartedWhileItWaitsStillHasTheLatestData(String image) {
    try (RedisUnit unit = RedisUnit.make(image, RedisEngine.REPLICATION_MODE, 0)) {
      unit.configure(Map.of("save", "3600 1"));
      unit.lifecycle().initialize(unit.instance());
      unit.start();
      unit.call("REPLICAOF", "NO", "ONE");
      unit.call("SET", "kept", "1");
      assertThat(unit.probe().ready()).isTrue();
      unit.kill();
      unit.start();

      unit.lifecycle().stop(unit.instance(), RedisUnit.PATIENCE);
      unit.stop();
      unit.start();

      assertThat(unit.probe().facts()).containsEntry("volume", "used");
      assertThat(unit.call("CONFIG", "GET", "appendonly")).contains("yes");
      DataSafety.verify(
          "the restarted server has the last acknowledged value",
          () -> assertThat(unit.call("GET", "kept")).isEqualTo("1"));
    }
  }

  /** The kind of file that the server loaded shows whether other servers may have newer data. */
  @ParameterizedTest
  @MethodSource("images")
  void aServerStaysWithItsKindOfFileUntilItHasItsPlace(String image) {
    try (RedisUnit unit = started(image, RedisEngine.REPLICATION_MODE, 0)) {
      unit.configure(Map.of());
      var change = new ParameterChange("appendonly", "no", "yes", Impact.DYNAMIC);
      unit.lifecycle().live().orElseThrow().apply(unit.instance(), List.of(change));
      assertThat(unit.probe().ready()).isTrue();
      assertThat(unit.call("CONFIG", "GET", "appendonly")).doesNotContain("yes");

      unit.configure(SNAPSHOTS);
      unit.call("REPLICAOF", "NO", "ONE");
      await()
          .atMost(RedisUnit.PATIENCE)
          .until(() ->
              unit.probe().ready() && unit.call("CONFIG", "GET", "appendonly").contains("yes"));
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void aDatabaseWithKeysIsNotConfiguredAway(String image, @TempDir Path candidate)
      throws Exception {
    try (RedisUnit unit = started(image, RedisEngine.STANDALONE, 0);
        RedisSession session = unit.session("admin")) {
      session.call("SELECT", "5");
      session.call("SET", "k", "v");
      unit.render(Map.of("databases", "2"), candidate);
      assertThatThrownBy(() -> unit.lifecycle().checkConfig(unit.instance(), candidate))
          .hasMessageContaining("database 5 has keys");

      session.call("FLUSHDB");
      assertThat(unit.lifecycle().checkConfig(unit.instance(), candidate)).isEmpty();
    }
  }
}
