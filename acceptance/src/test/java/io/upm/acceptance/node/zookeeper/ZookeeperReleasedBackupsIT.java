package io.upm.acceptance.node.zookeeper;

import io.upm.acceptance.node.support.Release;
import io.upm.acceptance.node.support.ReleasedBackups;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Restores each release's backup. */
@Tag("side-by-side")
@Tag("zookeeper")
class ZookeeperReleasedBackupsIT {
  static List<Release> releases() {
    return ReleasedBackups.since("0.1.0-2");
  }

  @ParameterizedTest
  @MethodSource("releases")
  void theBackupRestores(Release release, @TempDir Path directory) throws IOException {
    new ReleasedBackups(release, "zookeeper")
        .assertEachRestores(
            1, directory, (upm, set) -> upm.connect("ls /notes", set).expect(0).out());
  }
}
