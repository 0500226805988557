package io.upm.acceptance.node.elasticsearch;

import io.upm.acceptance.node.support.Release;
import io.upm.acceptance.node.support.ReleasedBackups;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Restores each release's snapshot. Only OpenSearch's stand-in can reach S3. */
@Tag("side-by-side")
@Tag("elasticsearch")
@Tag("opensearch-3")
class ElasticsearchReleasedBackupsIT {
  static List<Release> releases() {
    return ReleasedBackups.since("0.2.0");
  }

  @ParameterizedTest
  @MethodSource("releases")
  void theSnapshotRestores(Release release, @TempDir Path directory) throws IOException {
    new ReleasedBackups(release, "opensearch")
        .assertEachRestores(
            1, directory, (upm, set) -> upm.connect("GET /notes/_search", set).expect(0).out());
  }
}
