package io.upm.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.config.ConfigFile;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the message that a plugin author gets when the rendered configuration isn't reproducible.
 */
class FileDifferenceTest {
  private static final ConfigFile USERS = new ConfigFile("users", "a\n", true);

  @Test
  void saysTheOneLineThatDiffers() {
    assertThat(FileDifference.first(files("port = 1\nmax = 100\n"), files("port = 1\nmax = ١٠٠\n")))
        .contains("server.conf, line 2: \"max = 100\", then \"max = ١٠٠\"");
    assertThat(FileDifference.first(files("port = 1\n"), files("port = 1")))
        .contains("server.conf, line 2: \"\", then no such line");
  }

  @Test
  void saysWhichFilesThereAre() {
    assertThat(FileDifference.first(files("a"), List.of(USERS)))
        .contains("files [users, server.conf], then [users]");
    assertThat(FileDifference.first(List.of(USERS), List.of(new ConfigFile("users", "a\n", false))))
        .contains("users is secret in only one rendering");
  }

  @Test
  void theSameDiffersInNothing() {
    assertThat(FileDifference.first(files("a\n"), files("a\n"))).isEmpty();
  }

  private static List<ConfigFile> files(String content) {
    return List.of(USERS, new ConfigFile("server.conf", content, false));
  }
}
