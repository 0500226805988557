package io.upm.plugin.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileCacheTest {
  private final FileCache<Integer> cache = new FileCache<>();
  private int reads;

  @Test
  void derivesOnceForEachStateOfAFile(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("file");
    assertThat(readTwice(file)).isEqualTo(1);
    assertThat(readTwice(write(file, 1000))).isEqualTo(2);
    assertThat(readTwice(write(file, 2000))).isEqualTo(3);
    Files.delete(file);
    assertThat(readTwice(file)).isEqualTo(4);
    cache.invalidate();
    assertThat(readTwice(file)).isEqualTo(5);
  }

  @Test
  void noticesALinkToAnotherFileOfTheSameSizeAndAge(@TempDir Path folder) throws IOException {
    Path link = Files.createSymbolicLink(folder.resolve("link"), write(folder.resolve("a"), 1000));
    assertThat(readTwice(link)).isEqualTo(1);
    Files.delete(link);
    Files.createSymbolicLink(link, write(folder.resolve("b"), 1000));
    assertThat(readTwice(link)).isEqualTo(2);
  }

  @Test
  void doesNotTrustAFileThatWasJustWritten(@TempDir Path folder) throws IOException {
    assertThat(readTwice(write(folder.resolve("file"), System.currentTimeMillis() + 1900)))
        .isEqualTo(2);
  }

  private int readTwice(Path file) {
    cache.get(List.of(file), () -> ++reads);
    return cache.get(List.of(file), () -> ++reads);
  }

  private static Path write(Path file, long modifiedMillis) throws IOException {
    return Files.setLastModifiedTime(
        Files.writeString(file, "text"), FileTime.fromMillis(modifiedMillis));
  }
}
