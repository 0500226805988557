package io.upm.acceptance.node.mysql;

import io.upm.acceptance.node.support.Release;
import io.upm.acceptance.node.support.ReleasedBackups;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Restores each release's two full backups, and its binary logs. */
@Tag("side-by-side")
@Tag("mysql")
class MysqlReleasedBackupsIT {
  static List<Release> releases() {
    return ReleasedBackups.since("0.1.0");
  }

  @ParameterizedTest
  @MethodSource("releases")
  void bothBackupsAndTheLogsRestore(Release release, @TempDir Path directory) throws IOException {
    new ReleasedBackups(release, "mysql")
        .assertEachRestores(
            2,
            directory,
            (upm, set) ->
                upm.connect("SELECT note FROM shop.notes WHERE note = CONCAT('note-', id);", set)
                    .expect(0)
                    .out());
  }
}
