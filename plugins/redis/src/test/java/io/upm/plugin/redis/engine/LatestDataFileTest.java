package io.upm.plugin.redis.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisInstances;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LatestDataFileTest {
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

  @TempDir Path root;
  private RedisDataLayout layout;

  @BeforeEach
  void makeVolume() throws IOException {
    layout = RedisDataLayout.of(RedisInstances.anInstance().root(root).build());
    Files.createDirectories(layout.manifest().resolveSibling(""));
  }

  @Test
  void theFileThatWasWrittenLastCounts() throws IOException {
    assertThat(LatestDataFile.latest(layout)).isEqualTo(LatestDataFile.NOTHING);
    snapshot(NOON);
    assertThat(LatestDataFile.latest(layout)).isEqualTo(LatestDataFile.SNAPSHOT);

    append(NOON.plusSeconds(1));
    assertThat(LatestDataFile.latest(layout)).isEqualTo(LatestDataFile.AOF);

    snapshot(NOON.plusSeconds(2));
    assertThat(LatestDataFile.latest(layout)).isEqualTo(LatestDataFile.SNAPSHOT);
  }

  /** The AOF keeps receiving writes, and a snapshot lacks those made after it began. */
  @Test
  void aWriteOfTheSameSecondIsTheLaterOne() throws IOException {
    snapshot(NOON);
    append(NOON.plusMillis(1));

    assertThat(LatestDataFile.latest(layout)).isEqualTo(LatestDataFile.AOF);
    LatestDataFile.markAofUnused(layout, NOON);
    assertThat(LatestDataFile.latest(layout)).isEqualTo(LatestDataFile.SNAPSHOT);
    // The server's clock was set back.
    LatestDataFile.markAofUsed(layout, NOON.minusSeconds(60));
    assertThat(LatestDataFile.latest(layout)).isEqualTo(LatestDataFile.AOF);
  }

  /** Writes the first bytes of a snapshot from Redis 8.8.0. */
  private void snapshot(Instant began) throws IOException {
    byte[] head =
        "REDIS0014\u00fa\tredis-ver\u00058.8.0\u00fa\nredis-bits\u00c0@\u00fa\u0005ctime\u00c2"
            .getBytes(StandardCharsets.ISO_8859_1);
    ByteBuffer file = ByteBuffer.allocate(head.length + 4).order(ByteOrder.LITTLE_ENDIAN);
    file.put(head).putInt((int) began.getEpochSecond());
    Files.write(layout.server().resolve(RedisDataLayout.SNAPSHOT), file.array());
  }

  private void append(Instant latest) throws IOException {
    Path manifest = layout.manifest();
    Path file = manifest.resolveSibling("appendonly.aof.2.incr.aof");
    Files.writeString(manifest, "file appendonly.aof.2.incr.aof seq 2 type i startoffset 3002\n");
    Files.write(file, new byte[0]);
    Files.setLastModifiedTime(manifest, FileTime.from(NOON.minusSeconds(60)));
    Files.setLastModifiedTime(file, FileTime.from(latest));
  }
}
