package io.upm.plugin.kit.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.Directories;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataExchangeTest {
  private static final Instant NOW = Instant.parse("2026-11-22T10:15:00Z");
  private static final String ASIDE = "replaced-20261122T101500Z";

  @TempDir private Path root;
  private DataExchange exchange;

  @BeforeEach
  void make() throws IOException {
    exchange =
        new DataExchange(root.resolve("data"), List.of(root.resolve("log"), root.resolve("relay")));
    file(root.resolve("data"), "old");
    file(root.resolve("log"), "old log");
  }

  @Test
  void theOldAreMovedAsideWithTheirCompanions() throws IOException {
    file(root.resolve(".restore-7"), "of a crash");

    ActionResult result = replace(InstantSource.fixed(NOW));

    assertReplaced();
    assertThat(root.toFile().list()).containsExactlyInAnyOrder("data", ASIDE);
    assertThat(result.message())
        .isEqualTo("done; the previous data stays in " + ASIDE + " until you run discard-replaced");
    assertThat(result.values()).isEqualTo(Map.of("at", "7", "replaced", ASIDE));
  }

  @Test
  void twoInOneSecondKeepBoth() {
    replace(InstantSource.fixed(NOW));

    assertThat(replace(InstantSource.fixed(NOW)).values())
        .containsEntry("replaced", "replaced-20261122T101501Z");
    assertReplaced();
  }

  @Test
  void emptyDirectoriesAreNotKept() throws IOException {
    Files.delete(root.resolve("data/file"));
    Files.delete(root.resolve("log/file"));

    assertThat(replace(InstantSource.fixed(NOW)).message()).isEqualTo("done");
    assertThat(root.toFile().list()).containsExactly("data");
  }

  @Test
  void aFailureOrAnEarlyCancelLeavesAllAsItWas() {
    assertThatThrownBy(() ->
            exchange.replace(
                DataExchange.REPLACED,
                0,
                () -> NOW,
                (made, staging) -> {
                  file(made, "half");
                  throw PluginException.user("it is damaged");
                }))
        .hasMessage("it is damaged");
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> replace(() -> NOW)).isInstanceOf(PluginException.class);
    assertThat(Thread.interrupted()).isTrue();

    assertThat(root.resolve("data/file")).hasContent("old");
    assertThat(root.toFile().list()).containsExactlyInAnyOrder("data", "log");
  }

  /** Many companion files widen the window between the first rename and the last. */
  @Test
  void aCancelBetweenTwoRenamesIsTooLate() throws Exception {
    List<Path> companions = IntStream.range(0, 300).mapToObj(n -> root.resolve("c" + n)).toList();
    for (Path each : companions) {
      Files.createFile(each);
    }
    exchange = new DataExchange(root.resolve("data"), companions);
    var result = new CompletableFuture<ActionResult>();
    Thread action =
        Thread.ofPlatform()
            .uncaughtExceptionHandler((thread, e) -> result.completeExceptionally(e))
            .start(() -> result.complete(replace(() -> NOW)));
    while (!Files.exists(root.resolve(ASIDE + "/data")) && !result.isDone()) {
      Thread.onSpinWait();
    }
    action.interrupt();
    assertThat(exchange.finish()).as("who looks meanwhile leaves it to the action").isFalse();

    assertThat(result.get().values()).containsEntry("replaced", ASIDE);
    assertThat(root.resolve("data/file")).hasContent("new");
    assertThat(root.resolve(ASIDE + "/data/file")).hasContent("old");
  }

  /** Reading the clock is the last step before the marker file is written. */
  @Test
  void whoIsInterruptedAtTheLastMomentFindsItDone() {
    replace(() -> {
      Thread.currentThread().interrupt();
      return NOW;
    });

    assertThat(Thread.interrupted()).as("the interrupt is kept").isTrue();
    assertReplaced();
  }

  /**
   * Each case is a state that a crash may leave, also in older versions with their own code for
   * this.
   */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void whatACrashInterruptedIsFinished(int moves) throws IOException {
    crash(moves);

    assertThat(exchange.finish()).isTrue();

    assertReplaced();
    assertThat(exchange.finish()).isFalse();
  }

  @Test
  void aMarkerNextToDataIsRemoved() throws IOException {
    crash(0);

    assertThat(exchange.finish()).isFalse();

    assertThat(root.resolve("data/file")).hasContent("old");
    assertThat(root.resolve("replacement")).doesNotExist();
  }

  @Test
  void withoutEitherNothingIsMade() throws IOException {
    crash(1);
    Directories.delete(root.resolve(".restore-1"));

    assertThatThrownBy(exchange::finish)
        .isInstanceOf(PluginException.class)
        .hasMessageContaining("The previous data is in " + root.resolve(ASIDE));
  }

  @Test
  void anActionThatIsRepeatedAfterACrashFindsItsData() throws IOException {
    crash(1);

    assertThat(exchange.resume("restore", null))
        .map(ActionResult::message)
        .contains("an interrupted restore was completed, and its data is in place");
    assertReplaced();
    assertThatThrownBy(() -> exchange.resume("restore", "false"))
        .hasMessageStartingWith("spec.parameters.overwrite: \"false\" is not allowed");
    assertThat(exchange.resume("restore", "true")).isEmpty();
  }

  @Test
  void aVolumeThatIsTooSmallOrFullIsNamed() {
    assertThatThrownBy(() ->
            exchange.replace(
                DataExchange.REPLACED,
                Long.MAX_VALUE,
                () -> NOW,
                (made, staging) -> {
                  throw new AssertionError("begun");
                }))
        .hasMessageContaining("expand the volume");
    PluginException failure = PluginException.user("error 28");
    assertThat(VolumeSpace.explain(failure, 1 << 30)).isSameAs(failure);
    assertThat(VolumeSpace.explain(failure, 1 << 20))
        .hasMessageStartingWith("the data volume is full")
        .hasMessageEndingWith("error 28");
  }

  private ActionResult replace(InstantSource clock) {
    return exchange.replace(
        DataExchange.REPLACED,
        0,
        clock,
        (made, staging) -> {
          file(made, "new");
          return new ActionResult("done", Map.of("at", "7"));
        });
  }

  private void crash(int moves) throws IOException {
    file(root.resolve(".restore-1/data"), "new");
    Path aside = Files.createDirectory(root.resolve(ASIDE));
    Files.writeString(root.resolve("replacement"), ".restore-1/data\n" + ASIDE + "\n");
    if (moves > 0) {
      Files.move(root.resolve("data"), aside.resolve("data"));
    }
    if (moves > 1) {
      Files.move(root.resolve("log"), aside.resolve("log"));
    }
    if (moves > 2) {
      Files.createDirectories(root.resolve("relay"));
    }
  }

  private void assertReplaced() {
    assertThat(root.resolve("data/file")).hasContent("new");
    assertThat(root.resolve(ASIDE + "/data/file")).hasContent("old");
    assertThat(root.resolve(ASIDE + "/log/file")).hasContent("old log");
    assertThat(root.resolve("log")).doesNotExist();
    assertThat(root.resolve("replacement")).doesNotExist();
  }

  private static void file(Path directory, String content) throws IOException {
    Files.createDirectories(directory);
    Files.writeString(directory.resolve("file"), content);
  }
}
