package io.upm.acceptance.node.redis;

import io.upm.acceptance.node.support.Release;
import io.upm.acceptance.node.support.ReleasedBackups;
import io.upm.acceptance.node.support.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Restores each release's backups of Redis, Valkey and Redis Cluster. */
@Tag("side-by-side")
@Tag("redis")
@Tag("valkey-9")
class RedisReleasedBackupsIT {
  static List<Release> releasesWithValkeyAndClusterBackups() {
    return ReleasedBackups.since("0.3.0");
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void redisRestores(Release release, @TempDir Path directory) throws IOException {
    new ReleasedBackups(release, "redis").assertEachRestores(1, directory, this::readNotes);
  }

  @ParameterizedTest
  @MethodSource("releasesWithValkeyAndClusterBackups")
  void valkeyRestores(Release release, @TempDir Path directory) throws IOException {
    new ReleasedBackups(release, "valkey").assertEachRestores(1, directory, this::readNotes);
  }

  @ParameterizedTest
  @MethodSource("releasesWithValkeyAndClusterBackups")
  void aClusterRestores(Release release, @TempDir Path directory) throws IOException {
    new ReleasedBackups(release, "redis-cluster").assertEachRestores(1, directory, this::readNotes);
  }

  /** The key {@code note-7} has the value 7, so each value that is found prints its record. */
  private String readNotes(Tool upm, String set) {
    return upm.connect("GET note-1\nGET note-2\nGET note-3\n", set)
        .expect(0)
        .out()
        .replaceAll("\"(\\d+)\"", "note-$1");
  }
}
