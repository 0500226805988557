package io.upm.plugin.redis.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.RestoreParameters;
import io.upm.plugin.redis.RedisEdition;
import io.upm.plugin.redis.RedisImages;
import io.upm.plugin.redis.backup.RedisBackup;
import io.upm.plugin.redis.backup.RedisRestore;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.FolderStore;
import io.upm.testkit.engine.LocalImages;
import java.time.Clock;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A server meets files that it can't read, as when the edition of a hibernated set is changed. */
final class EditionChangeIT {
  static Stream<Arguments> unsafeChanges() {
    String redis = RedisImages.REDIS.all().getLast();
    String valkey = RedisImages.VALKEY.all().getLast();
    return Stream.of(
        Arguments.of(redis, valkey, "remove spec.edition"),
        Arguments.of(valkey, redis, "set spec.edition to valkey"));
  }

  @ParameterizedTest
  @MethodSource("unsafeChanges")
  void refusesTheOtherEditionsBackupAndSnapshotAndKeepsTheData(
      String from, String to, String advice) {
    try (RedisUnit writer = RedisUnit.make(from, "standalone", 0);
        RedisUnit reader = RedisUnit.make(to, "standalone", 0)) {
      writer.configure(Map.of("appendonly", "no", "save", "3600 1"));
      writer.lifecycle().initialize(writer.instance());
      writer.start();
      writer.call("SET", "kept", "1");
      var store = new FolderStore(writer.box());
      String backup =
          new RedisBackup(Clock.systemUTC())
              .run(
                  new BackupParameters("s3://bucket/here", null, null, "none", null),
                  new RedisUnitContext(writer).withStore(store))
              .values()
              .get("backup");
      writer.stop();
      reader.takeVolume(writer);

      assertThatThrownBy(() -> reader.lifecycle().start(reader.instance()))
          .hasMessageEndingWith(
              "%s and set spec.version to %s again", advice, LocalImages.version(from));
      assertThatThrownBy(() ->
              new RedisRestore(Clock.systemUTC())
                  .run(
                      new RestoreParameters(backup, null, null, "true"),
                      new RedisUnitContext(reader).withStore(store)))
          .hasMessageContaining("a backup of " + RedisEdition.describe(RedisImages.version(from)));

      try (RedisUnit reverted = RedisUnit.make(from, "standalone", 0)) {
        reverted.takeVolume(reader);
        reverted.start();
        DataSafety.verify(
            "the previous edition still has the key",
            () -> assertThat(reverted.call("GET", "kept")).isEqualTo("1"));
      }
    }
  }
}
