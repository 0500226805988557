package io.upm.plugin.redis.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisInstances;
import io.upm.plugin.redis.client.RedisInfo;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NewerFormatFilesTest {
  /** The first bytes of a snapshot from Redis 8.8.0. */
  private static final String HEAD =
      "REDIS0014\u00fa\tredis-ver\u00058.8.0\u00fa\nredis-bits\u00c0@";

  private static final EngineVersion OWN = EngineVersion.parse("8.6.2");

  @TempDir Path root;
  private Instance instance;
  private RedisDataLayout layout;

  @BeforeEach
  void makeVolume() throws IOException {
    instance = RedisInstances.anInstance().version("8.6.2").root(root).build();
    layout = RedisDataLayout.of(instance);
    Files.createDirectories(layout.manifest().resolveSibling(""));
  }

  /** The answers are what {@code redis-check-rdb} 8.6.2 prints for a file with only a header. */
  private static NewerFormatFiles of(String answer) {
    return new NewerFormatFiles(
        user -> Optional.empty(), (spec, input, limit) -> new ProcessRunner.Result(1, answer));
  }

  private static NewerFormatFiles unable() {
    return of("[offset 9] Can't handle RDB format version 14");
  }

  private void write(Path file) throws IOException {
    Files.write(file, HEAD.getBytes(StandardCharsets.ISO_8859_1));
  }

  @Test
  void findsWhatTheServerCantRead() throws IOException {
    assertThat(unable().findNewerWriter(instance)).isEmpty();

    write(layout.server().resolve(RedisDataLayout.SNAPSHOT));
    assertThat(unable().findNewerWriter(instance)).contains("8.8.0");
    assertThat(of("[offset 9] Unexpected EOF reading RDB file").findNewerWriter(instance))
        .isEmpty();
  }

  @Test
  void asksNoProgramAboutWhatItsOwnSeriesOrAPreviousOneWrote() throws IOException {
    write(layout.server().resolve(RedisDataLayout.SNAPSHOT));

    Instance later = RedisInstances.anInstance().version("8.8.3").root(root).build();
    assertThat(unable().findNewerWriter(later)).isEmpty();
  }

  @Test
  void checksWhatAnAppendOnlyFileBeginsWith() throws IOException {
    Path base = layout.manifest().resolveSibling("appendonly.aof.3.base.rdb");
    write(base);
    Files.writeString(
        layout.manifest(),
        """
        file appendonly.aof.3.base.rdb seq 3 type b
        file appendonly.aof.7.incr.aof seq 7 type i
        """);
    assertThat(unable().findNewerWriter(instance)).isPresent();

    Files.writeString(base, "*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n");
    assertThat(unable().findNewerWriter(instance)).as("commands have no format").isEmpty();
  }

  /** An older server would skip the AOF commands that it doesn't understand, and start anyway. */
  @Test
  void whatALaterSeriesAppendedToAPreviousSnapshotIsItsOwn() throws IOException {
    Path base = layout.manifest().resolveSibling("appendonly.aof.1.base.rdb");
    Files.write(base, HEAD.replace("8.8.0", "8.6.1").getBytes(StandardCharsets.ISO_8859_1));
    Files.writeString(layout.manifest(), "file appendonly.aof.1.base.rdb seq 1 type b\n");
    assertThat(unable().findNewerWriter(instance)).isEmpty();

    note("8.8.0");
    assertThat(unable().findNewerWriter(instance)).contains("8.8.0");
    assertThat(of("Redis server v=8.8.3 sha=00000000:0").findNewerWriter(instance))
        .as("spec.version says less than the image has")
        .isEmpty();
    note("8.6.9");
    assertThat(unable().findNewerWriter(instance)).as("of its own series").isEmpty();
  }

  /** This happens when both the plugin and Redis were downgraded, so that the record is stale. */
  @Test
  void whatWasAppendedLongAfterTheLastNoteIsNotTheWorkOfWhomItNames() throws IOException {
    Files.writeString(layout.manifest(), "");
    note("8.8.0");
    assertThat(unable().findNewerWriter(instance)).isPresent();

    Instant later = Instant.now().plus(Duration.ofHours(2));
    Files.setLastModifiedTime(layout.manifest(), FileTime.from(later));
    assertThat(unable().findNewerWriter(instance)).isEmpty();

    NewerFormatFiles.recordWriter(instance, RedisInfo.parse("redis_version:8.8.0"), later);
    assertThat(unable().findNewerWriter(instance)).as("noted again").isPresent();
  }

  private void note(String version) throws IOException {
    NewerFormatFiles.recordWriter(
        instance, RedisInfo.parse("redis_version:" + version), Instant.now());
  }

  /** For a snapshot, only the RDB format version matters. */
  @Test
  void aSnapshotOfALaterSeriesIsReadIfItsFormatIsKnown() throws IOException {
    write(layout.server().resolve(RedisDataLayout.SNAPSHOT));
    note("8.8.0");

    assertThat(of("[offset 9] Unexpected EOF reading RDB file").findNewerWriter(instance))
        .isEmpty();
  }

  @Test
  void aUnitKeepsItsDataWhileNoServerCanReseedIt() throws IOException {
    write(layout.server().resolve(RedisDataLayout.SNAPSHOT));
    String found = unable().findNewerWriter(instance).orElseThrow();

    assertThatThrownBy(() -> unable().moveAsideForResync(instance, found))
        .hasMessage(
            "db-0: Redis 8.6.2 can't read its data, which 8.8.0 wrote, and no other unit can"
                + " provide the data: set spec.version to 8.8.0 again");
    assertThat(layout.server().resolve(RedisDataLayout.SNAPSHOT)).exists();
  }

  /** A full sync also sends a snapshot, which the replica must be able to read. */
  @Test
  void onlyASourceOfNoLaterSeriesCanGiveThem() {
    assertThat(obstacle(source("8.6.9"), replica("8.8.0"))).isEmpty();
    assertThat(obstacle(source("7.2.1"))).isEmpty();
    assertThat(obstacle(source("8.6.2"), source("8.8.0")))
        .as("one of them is the source of before")
        .hasValueSatisfying(why -> assertThat(why).contains("the source, db-1, runs Redis 8.8.0"));
    assertThat(obstacle(source("8.8.0"), replica("8.6.2")))
        .hasValueSatisfying(why ->
            assertThat(why)
                .endsWith(
                    ": set spec.version to 8.8.0 again, or switch over to db-2, which runs Redis"
                        + " 8.6.2"));
  }

  private static Optional<String> obstacle(RedisDonor... givers) {
    return NewerFormatFiles.resyncBlocker(OWN, List.of(givers), "8.8.0");
  }

  private static RedisDonor source(String version) {
    return new RedisDonor("db-1", EngineVersion.parse(version), true, "run");
  }

  private static RedisDonor replica(String version) {
    return new RedisDonor("db-2", EngineVersion.parse(version), false, "run");
  }
}
