package io.upm.plugin.kit.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.FileWork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryProgressTest {
  @Test
  void workOutlastsTheTimeoutOnlyWhileItWrites(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("data"), "x");
    Runnable endless =
        () -> {
          while (!Thread.currentThread().isInterrupted()) {
            LockSupport.park();
          }
        };
    LongConsumer growing =
        bytes -> {
          if (bytes < 20) {
            FileWork.run("append", () -> Files.writeString(file, "x", StandardOpenOption.APPEND));
          }
        };
    assertThatThrownBy(() ->
            new DirectoryProgress(directory, Duration.ofMillis(5))
                .run("the clone", endless, growing))
        .hasMessageContaining("the clone has written nothing");
    assertThat(file).hasSize(20);
  }
}
