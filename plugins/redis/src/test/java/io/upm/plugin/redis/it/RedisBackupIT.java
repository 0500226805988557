package io.upm.plugin.redis.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.DiscardBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.RestoreParameters;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.plugin.kit.backup.VerifyBackup;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.RedisImages;
import io.upm.plugin.redis.action.RedisSnapshot;
import io.upm.plugin.redis.backup.RedisBackup;
import io.upm.plugin.redis.backup.RedisRestore;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.instance.Instance;
import io.upm.spi.metric.MetricSample;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.FolderStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests snapshots, backups and restores of a server, both with and without an AOF. */
final class RedisBackupIT {
  static List<String> images() {
    return RedisImages.all();
  }

  @ParameterizedTest
  @MethodSource("images")
  void bringsBackWhatWasThere(String image) throws IOException {
    try (RedisUnit unit = RedisUnit.running(image, "standalone", 0)) {
      var store = new FolderStore(unit.box());
      ActionContext context = new RedisUnitContext(unit).withStore(store);
      unit.call("SET", "before", "1");
      Path unfinished = store.file(interrupted(unit));
      Files.createFile(unfinished);
      String place =
          new RedisBackup(Clock.systemUTC())
              .run(new BackupParameters("s3://bucket/here", null, null, "none", null), context)
              .values()
              .get("backup");
      assertThat(unfinished).doesNotExist();

      for (String appends : List.of("yes", "no")) {
        unit.call("SET", "after", "1");
        unit.stop();
        unit.configure(Map.of("appendonly", appends, "save", "3600 1"));
        new RedisRestore(RedisBackupIT::cancelled)
            .run(new RestoreParameters(place, null, null, "true"), context);
        assertThat(Thread.interrupted()).isTrue();
        unit.start();

        DataSafety.verify(
            "the restore has the key of the backup",
            () -> assertThat(unit.call("GET", "before")).isEqualTo("1"));
        assertThat(unit.call("EXISTS", "after")).isEqualTo("0");
      }
      new RedisSnapshot().run(new RedisSnapshot.Parameters(), context);
      assertThat(
              unit.lifecycle()
                  .metrics()
                  .orElseThrow()
                  .collect(unit.instance(), Duration.ofSeconds(3)))
          .extracting(MetricSample::family)
          .extracting(family -> family.name())
          .contains("redis_keys", "redis_memory_used_bytes", "redis_last_snapshot_succeeded");

      var source = new SourceParameters(place, null, null);
      assertThat(new VerifyBackup(RedisEngine.DESCRIPTOR).run(source, context).message())
          .endsWith("is intact");
      new DiscardBackup(RedisBackup.DATA::equals).run(source, context);
      assertThat(store.list("")).isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void refusesAReplicaThatHasNothingAndReceivesNothing(String image) {
    try (RedisUnit unit = RedisUnit.running(image, "replication", 1)) {
      ActionContext context = new RedisUnitContext(unit).withStore(new FolderStore(unit.box()));
      var parameters = new BackupParameters("s3://bucket/here", null, null, "none", null);

      assertThatThrownBy(() -> new RedisBackup(Clock.systemUTC()).run(parameters, context))
          .hasMessageContaining("has no keys and isn't connected to a source");
    }
  }

  /** Reading the clock is the last step before the renames. From then on, a cancel is too late. */
  private static Instant cancelled() {
    Thread.currentThread().interrupt();
    return Instant.now();
  }

  /** Returns the object key of a backup that began long ago and has no manifest. */
  private static String interrupted(RedisUnit unit) {
    Instance.Identity who = unit.instance().identity();
    Place set = Place.of("destination", "s3://bucket/here").of(who);
    return set.at(Instant.now().minus(Duration.ofDays(2)), who).prefix() + "dump.rdb";
  }

  /** After a failed snapshot, a server with save points rejects writes (redis.conf). */
  @ParameterizedTest
  @MethodSource("images")
  void saysWhatFollowsFromASnapshotThatCanNotBeWritten(String image) throws IOException {
    try (RedisUnit unit = RedisUnit.running(image, "standalone", 0)) {
      ActionContext context = new RedisUnitContext(unit);
      unit.call("CONFIG", "SET", "appendonly", "no", "save", "3600 1");
      Path taken = RedisDataLayout.of(unit.instance()).server().resolve(RedisDataLayout.SNAPSHOT);
      Files.createDirectories(taken.resolve("by something else"));

      assertThatThrownBy(() -> new RedisSnapshot().run(new RedisSnapshot.Parameters(), context))
          .hasMessageContaining("It rejects writes until a snapshot succeeds");
      assertThatThrownBy(() -> unit.call("SET", "k", "v")).hasMessageContaining("MISCONF");

      Files.delete(taken.resolve("by something else"));
      Files.delete(taken);
      new RedisSnapshot().run(new RedisSnapshot.Parameters(), context);
      assertThat(unit.call("SET", "k", "v")).isEqualTo("OK");
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void refusesABackupOfOnlyOneShard(String image) {
    try (RedisUnit unit = RedisUnit.running(image, "cluster", 0)) {
      ActionContext context = new RedisUnitContext(unit).withStore(new FolderStore(unit.box()));
      var parameters = new BackupParameters("s3://bucket/here", null, null, "none", null);

      assertThatThrownBy(() -> new RedisBackup(Clock.systemUTC()).run(parameters, context))
          .hasMessageContaining("Use the action cluster-backup");
    }
  }

  /** A save point or a replica's full sync may have started such a snapshot. */
  @ParameterizedTest
  @MethodSource("images")
  void waitsForASnapshotThatIsBeingWritten(String image) {
    try (RedisUnit unit = RedisUnit.running(image, "standalone", 0)) {
      unit.call("SET", "one", "1");
      unit.call("CONFIG", "SET", "rdb-key-save-delay", "1000000");
      unit.call("BGSAVE");
      unit.call("SET", "two", "1");

      ActionResult snapshot =
          new RedisSnapshot()
              .run(
                  new RedisSnapshot.Parameters(),
                  new RedisUnitContext(unit).withStore(new FolderStore(unit.box())));

      assertThat(snapshot.values()).containsEntry("keys", "2");
    }
  }
}
