package io.upm.agent.inspect;

import static io.upm.spi.instance.ImageRequirement.file;
import static io.upm.spi.instance.ImageRequirement.program;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageContentsTest {
  @Test
  void programMustBeAnExecutableFileButAFileMayBeADirectory(@TempDir Path bin) throws IOException {
    Path dump = Files.createFile(bin.resolve("dump"));
    Path folder = Files.createDirectory(bin.resolve("folder"));
    var image = new ImageContents(bin.resolve("absent") + ":" + bin);
    assertThat(image.meets(program("dump"))).isFalse();

    assertThat(dump.toFile().setExecutable(true)).isTrue();

    assertThat(image.meets(program("other", "dump"))).isTrue();
    assertThat(image.meets(program(dump.toString()))).isTrue();
    assertThat(image.meets(program("folder"))).isFalse();
    assertThat(image.meets(file(folder))).isTrue();
    assertThat(image.meets(file(bin.resolve("absent")))).isFalse();
  }
}
