package io.upm.plugin.redis.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisInstances;
import io.upm.plugin.redis.client.RedisInfo;
import io.upm.spi.instance.Instance;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RedisPersistenceTest {
  private static final String APPENDS =
      "aof_enabled:1\naof_rewrite_in_progress:0\naof_rewrite_scheduled:0\naof_last_bgrewrite_status:ok";

  @TempDir Path root;
  private final RedisPersistence persistence =
      new RedisPersistence(
          user -> Optional.empty(),
          InstantSource.system(),
          new DatabaseCountGuard(user -> Optional.empty()));
  private Instance instance;
  private RedisDataLayout layout;

  @BeforeEach
  void makeVolume() throws Exception {
    instance = RedisInstances.anInstance().root(root).build();
    layout = RedisDataLayout.of(instance);
    Files.createDirectories(layout.server());
    Files.createDirectories(layout.start().resolveSibling(""));
    Files.createDirectories(instance.layout().config());
  }

  private void configure(String appendonly) throws Exception {
    Files.writeString(layout.configuration(), "appendonly " + appendonly + "\n");
  }

  @Test
  void aServerStartsWithTheFileThatHasItsData() throws Exception {
    Files.writeString(layout.server().resolve(RedisDataLayout.SNAPSHOT), "REDIS0010");

    configure("no");
    assertThat(persistence.lines(instance)).isEmpty();
    configure("yes");
    assertThat(persistence.lines(instance)).containsExactly("appendonly no");
    assertThat(layout.switchingMarker()).exists();

    Path manifest = layout.manifest();
    Files.createDirectories(manifest.resolveSibling(""));
    Files.writeString(manifest, "");
    assertThat(persistence.lines(instance)).isEmpty();
    assertThat(layout.switchingMarker()).doesNotExist();
    configure("no");
    assertThat(persistence.lines(instance)).containsExactly("appendonly yes");
  }

  /** Other servers may have newer data, even if this one has enabled its AOF since. */
  @Test
  void filesThatNothingWasAppendedToAreOldUntilTheServerHasARole() throws Exception {
    Files.writeString(layout.server().resolve(RedisDataLayout.SNAPSHOT), "REDIS0010");
    configure("no");
    persistence.lines(instance);
    assertThat(layout.outdatedMarker()).exists();

    persistence.maintain(
        instance, RedisInfo.parse("role:slave\nmaster_link_status:down\n" + APPENDS));
    assertThat(layout.outdatedMarker()).exists();
    Files.createDirectories(layout.manifest().resolveSibling(""));
    Files.writeString(layout.manifest(), "");
    persistence.maintain(instance, RedisInfo.parse("role:master\n" + APPENDS));
    assertThat(layout.outdatedMarker()).doesNotExist();

    persistence.maintain(instance, RedisInfo.parse("role:master\naof_enabled:0"));
    assertThat(layout.outdatedMarker()).exists();
  }

  /** The server may restart several times before it gets a role, and Redis may write a new file. */
  @Test
  void aServerNotesUpToWhenItsFilesHadBeenWrittenBeforeItWaits() throws Exception {
    Path file = layout.manifest().resolveSibling("appendonly.aof.1.incr.aof");
    Files.createDirectories(file.resolveSibling(""));
    Files.writeString(file, "");
    Files.writeString(layout.manifest(), "file appendonly.aof.1.incr.aof seq 1 type i\n");
    configure("yes");
    for (int second : List.of(5000, 9000)) {
      Files.setLastModifiedTime(file, FileTime.fromMillis(second * 1000L));
      persistence.lines(instance);
      assertThat(layout.readUntilMarker()).hasContent(Instant.ofEpochSecond(5000).toString());
    }

    persistence.maintain(instance, RedisInfo.parse("role:master\naof_enabled:1"));
    assertThat(layout.readUntilMarker()).doesNotExist();
  }

  /** The backup's snapshot has no replication offset, and the AOF is still complete. */
  @Test
  void aBackupOfAServerThatWaitsForItsPlaceDoesNotHideItsFile() throws Exception {
    Files.createDirectories(layout.manifest().resolveSibling(""));
    Files.writeString(layout.manifest(), "");
    Files.setLastModifiedTime(layout.manifest(), FileTime.fromMillis(0));
    Files.write(
        layout.server().resolve(RedisDataLayout.SNAPSHOT),
        "REDIS0010\u00fa\u0005ctime\u00c2\u0001\u0000\u0000\u0001"
            .getBytes(StandardCharsets.ISO_8859_1));
    assertThat(LatestDataFile.latest(layout)).isEqualTo(LatestDataFile.SNAPSHOT);

    persistence.maintain(
        instance, RedisInfo.parse("role:slave\nmaster_link_status:down\n" + APPENDS));

    assertThat(LatestDataFile.latest(layout)).isEqualTo(LatestDataFile.AOF);
  }

  /**
   * A server that had a source saves its replication offset in the snapshot, which is more useful.
   */
  @Test
  void onlyAServerWithoutAPlaceInAHistoryEndsWithoutASnapshot() {
    String waits = "role:slave\nmaster_link_status:down\n";

    assertThat(hasOnlyRead(waits + "slave_repl_offset:1\naof_enabled:1")).isTrue();
    assertThat(hasOnlyRead(waits + "slave_repl_offset:1\naof_enabled:0")).isFalse();
    assertThat(hasOnlyRead(waits + "slave_repl_offset:200\naof_enabled:1")).isFalse();
    assertThat(hasOnlyRead("role:master\naof_enabled:1")).isFalse();
  }

  private static boolean hasOnlyRead(String info) {
    return RedisPersistence.hasOnlyLoadedAof(RedisInfo.parse(info));
  }

  @Test
  void whatSomebodyHasSetCountsForMoreThanTheConfiguration() throws Exception {
    configure("no");
    Files.writeString(layout.switchingMarker(), "");
    assertThat(RedisPersistence.desiredAppendOnly(instance)).isEqualTo("no");

    Files.writeString(layout.switchingMarker(), "yes");
    assertThat(RedisPersistence.desiredAppendOnly(instance)).isEqualTo("yes");
  }

  /** The server may restart before it has received any data. */
  @Test
  void aVolumeStaysANewOneUntilTheServerHasARole() throws Exception {
    persistence.lines(instance);
    persistence.maintain(instance, RedisInfo.parse("role:slave\nmaster_link_status:down"));
    assertThat(layout.newVolumeMarker()).exists();

    persistence.maintain(instance, RedisInfo.parse("role:slave\nmaster_link_status:up"));
    assertThat(layout.newVolumeMarker()).doesNotExist();
  }

  /** Redis would load the keys of the removed databases into the remaining ones. */
  @Test
  void aServerStartsWithTheDatabasesThatItsDataNeed() throws Exception {
    var databases = new DatabaseCountGuard(user -> Optional.empty());
    Files.writeString(layout.configuration(), "databases 2\n");
    databases.recordRequired(
        instance, RedisInfo.parse("db0:keys=1,expires=0\ndb1:keys=1,expires=0"));
    assertThat(databases.lines(instance)).isEmpty();

    databases.recordRequired(
        instance, RedisInfo.parse("db0:keys=1,expires=0\ndb5:keys=1,expires=0"));
    assertThat(databases.lines(instance)).containsExactly("databases 6");
  }
}
