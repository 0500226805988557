package io.upm.spi;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks the API of the last SPI 0.1.0 builds. It was much larger than that of the first jar, and
 * plugins were built against it.
 */
class ReleasedApiTest {
  @Test
  void allThatWasReleasedIsStillThere() throws IOException {
    List<String> today = Files.readAllLines(Path.of("api", "upm-spi.api"));
    var kept = new HashSet<>(today);
    // An abstract method may have become a default method since then.
    today.forEach(line -> kept.add(line.replace(") public ", ") public abstract ")));

    assertThat(Files.readAllLines(Path.of("api", "released.api")))
        .isNotEmpty()
        .filteredOn(line -> !kept.contains(line))
        .isEmpty();
  }
}
