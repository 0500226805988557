package io.upm.plugin.mysql.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataReplacementTest {
  private static final String ASIDE = "replaced-19700101T000000Z";

  @TempDir private Path root;
  private MysqlDataLayout layout;

  @BeforeEach
  void make() throws IOException {
    layout =
        new MysqlDataLayout(
            root.resolve("data"),
            root.resolve("binlog"),
            root.resolve("relaylog"),
            root.resolve("tmp"),
            root,
            root.resolve("s"),
            root.resolve("x"),
            root.resolve("p"),
            root.resolve("o"));
    file(layout.server(), "old");
    file(layout.binaryLogs(), "old log");
  }

  /** A clone must not inherit the server_id of its donor, or of the data that it replaces. */
  @Test
  void theOldGoWithTheirLogsAndTheNewHaveAServerIdOfTheirOwn() throws IOException {
    Files.writeString(layout.server().resolve("server_id"), "1");
    file(root.resolve(".clone-1"), "left by a former build");

    replace((made, staging) -> {
      file(made, "new");
      Files.writeString(made.resolve("server_id"), "2");
      return new ActionResult("done", Map.of());
    });

    assertReplaced();
    assertThat(DirectoryId.of(layout.server())).get().isNotIn("1", "2");
    assertThat(root.toFile().list()).containsExactlyInAnyOrder("data", ASIDE);
  }

  /** Reading the clock is the last step before the renames, so the test cancels there. */
  @Test
  void aCancelFromThenOnIsTooLate() {
    InstantSource cancelling =
        () -> {
          Thread.currentThread().interrupt();
          return Instant.EPOCH;
        };

    try {
      DataReplacement.run(
          layout,
          DataExchange.REPLACED,
          0,
          cancelling,
          (made, staging) -> {
            file(made, "new");
            return new ActionResult("done", Map.of());
          });
    } finally {
      assertThat(Thread.interrupted()).as("the interrupt is kept").isTrue();
    }

    assertReplaced();
  }

  /** The staged data are the only copy, and they are in a directory that cleanup would delete. */
  @ParameterizedTest
  @ValueSource(strings = {".restore-1/data", ".clone-1/data"})
  void whatAnOlderVersionLeftBetweenItsRenamesSurvivesAnAttemptThatFails(String made)
      throws IOException {
    file(root.resolve(made), "new");
    Files.writeString(root.resolve("replacement"), made + "\n" + ASIDE + "\n");
    Files.move(layout.server(), Files.createDirectory(root.resolve(ASIDE)).resolve("data"));

    assertThatThrownBy(() ->
            replace((next, staging) -> {
              throw PluginException.user("it is damaged");
            }))
        .hasMessage("it is damaged");

    assertReplaced();
  }

  private void replace(DataExchange.Filler filler) {
    DataReplacement.run(
        layout, DataExchange.REPLACED, 0, InstantSource.fixed(Instant.EPOCH), filler);
  }

  private void assertReplaced() {
    assertThat(layout.server().resolve("file")).hasContent("new");
    assertThat(root.resolve(ASIDE).resolve("data/file")).hasContent("old");
    assertThat(root.resolve(ASIDE).resolve("binlog/file")).hasContent("old log");
    assertThat(layout.binaryLogs()).doesNotExist();
    assertThat(root.resolve("replacement")).doesNotExist();
  }

  private static void file(Path directory, String content) throws IOException {
    Files.createDirectories(directory);
    Files.writeString(directory.resolve("file"), content);
  }
}
