package io.upm.plugin.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UninterruptedTest {
  /** A FileChannel is closed as soon as an interrupted thread uses it. */
  @Test
  void whatHasBegunIsDoneAndTheInterruptIsKept(@TempDir Path folder) throws IOException {
    Thread.currentThread().interrupt();
    try {
      assertThat(
              Uninterrupted.run(
                  "flushes",
                  () -> {
                    Directories.flush(folder);
                    return "done";
                  }))
          .isEqualTo("done");
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
  }

  @Test
  void whatFailsSaysWhy() {
    assertThatThrownBy(() ->
            Uninterrupted.run(
                "fails",
                () -> {
                  throw new IOException("no room");
                }))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("no room");
  }
}
