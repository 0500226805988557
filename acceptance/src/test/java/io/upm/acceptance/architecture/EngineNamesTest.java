package io.upm.acceptance.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Engine-independent code must not name an engine. Its comments may, as examples. */
class EngineNamesTest {
  private static final Pattern ENGINE =
      Pattern.compile(
          "(?i)mysql|postgres|redis|kafka|zookeeper|elasticsearch|proxysql|pgbouncer|mongo|etcd");

  /** The hub keeps its own data in MySQL, as any application may. */
  private static final Pattern HUB_STORE =
      Pattern.compile(
          "/hub/(store/\\w+|Hub(Settings|Maintenance|Workload|DataPod|MigrateCommand))\\.java$");

  private static final Pattern COMMENT = Pattern.compile("/\\*.*?\\*/|//[^\\n]*", Pattern.DOTALL);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "upm-spi/src/main",
        "lib/host/src/main",
        "lib/api/src/main",
        "lib/operations/src/main",
        "lib/records/src/main",
        "upm-runtime/src/main",
        "platform/cli/src/main",
        "platform/link/src/main",
        "platform/hub/src/main",
        "platform/hub/console/src",
        "sdk/testkit/src/main",
        "sdk/scenarios/src/main",
        "agent/protocol/src/main",
        "agent/instance-manager/src/main",
        "agent/launcher"
      })
  void noEngineIsNamed(String folder) throws IOException {
    var found = new ArrayList<String>();
    Path root = repository().resolve(folder);
    try (var files = Files.walk(root)) {
      for (Path file : files.filter(Files::isRegularFile).filter(this::isCode).toList()) {
        found.addAll(enginesIn(root, file));
      }
    }

    assertThat(found).isEmpty();
  }

  private boolean isCode(Path file) {
    return file.toString().matches(".*\\.(java|go|proto|properties|xml|peb|tsx?|json|css)")
        && !file.toString().matches(".*(_test\\.go|\\.test\\.tsx?)");
  }

  private static List<String> enginesIn(Path root, Path file) {
    try {
      String code = COMMENT.matcher(Files.readString(file)).replaceAll("");
      boolean isHubStore = HUB_STORE.matcher(file.toString()).find();
      return ENGINE
          .matcher(code)
          .results()
          .filter(match -> !(isHubStore && match.group().equalsIgnoreCase("mysql")))
          .map(match -> root.relativize(file) + ": " + match.group())
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Path repository() {
    Path folder = Path.of("").toAbsolutePath();
    while (folder != null && !Files.exists(folder.resolve("upm-spi"))) {
      folder = folder.getParent();
    }
    if (folder == null) {
      throw new IllegalStateException("not inside the repository");
    }
    return folder;
  }
}
