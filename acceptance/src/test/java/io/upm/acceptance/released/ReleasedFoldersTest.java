package io.upm.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The other tests find releases by their files, so a missing one must not go unnoticed. */
class ReleasedFoldersTest {
  @Test
  void eachReleaseThatCanBeBuiltHasAFolder() throws IOException {
    List<String> versions =
        Pattern.compile("(?m)^ *([-.\\d]+)\\) COMMIT=")
            .matcher(Files.readString(Path.of("../hack/upm/previous-release")))
            .results()
            .map(match -> match.group(1))
            .toList();

    assertThat(Release.all())
        .as("the folders that hack/upm/record-release has written")
        .extracting(Release::version)
        .isEqualTo(versions);
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void eachFolderIsComplete(Release release) {
    var names =
        new ArrayList<>(
            List.of(
                "agents.zip",
                "bucket.zip",
                "resources.zip",
                "plugin.zip",
                "plugin.zip.sig",
                "plugin.pub",
                "upm.lock"));
    if (release.isAtLeast("0.2.0")) {
      names.addAll(List.of("hub.zip", "hub-backup.db.gz", "ticket-digest.txt"));
    }
    if (release.isAtLeast("0.3.0")) {
      names.add("standby.zip");
    }

    assertThat(names).allSatisfy(name -> assertThat(release.file(name)).isNotEmptyFile());
  }
}
