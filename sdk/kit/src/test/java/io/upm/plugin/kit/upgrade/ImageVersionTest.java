package io.upm.plugin.kit.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageVersionTest {
  private static final EngineDescriptor ENGINE =
      EngineDescriptor.of("sample", "Sample")
          .series(EngineSeries.of("1.4", "1.4.3", "1.5", "sample:{version}"))
          .series(EngineSeries.of("2.x", "2.0", "3", "sample:{version}"))
          .series(EngineSeries.of("fork-2", "2.0+fork", "3", "fork:{version}"))
          .build();

  @ParameterizedTest
  @CsvSource({"1.4.5,1.4.1", "2.1.0,2.7.3", "2.1.0+fork,2.7.3"})
  void acceptsAnyVersionOfTheSameReleaseSeries(String desired, String found) {
    assertThat(check(desired, 0, "Sample v=" + found)).hasToString(found);
  }

  @Test
  void refusesAnotherReleaseSeries() {
    assertThatThrownBy(() -> check("2.1.0+fork", 0, "Sample v=1.4.5"))
        .hasMessageStartingWith("The image has version 1.4.5, but spec.version is 2.1.0,");
  }

  @Test
  void refusesAServerThatFailsOrPrintsNoVersion() {
    assertThatThrownBy(() -> check("2.1.0", 127, "v=2.1.0\nlibssl.so: not found\n\tat main\n"))
        .hasMessageContaining("(exit code 127: v=2.1.0 | libssl.so: not found)");
    assertThatThrownBy(() -> check("2.1.0", 0, "")).hasMessageContaining("(exit code 0)");
  }

  private static EngineVersion check(String desired, int exitCode, String output) {
    Path root = Path.of("/");
    var instance =
        new Instance(
            new Instance.Identity("shop", "db", "db-0", 0, "db-0"),
            EngineVersion.parse(desired),
            "",
            Limits.NONE,
            new Layout(root, root, root, Map.of()),
            Map.of(),
            Map.of(),
            List.of());
    return new ImageVersion(ENGINE, Pattern.compile("v=([\\d.]+)"))
        .check(
            instance,
            (_, _, _) -> new ProcessRunner.Result(exitCode, output),
            new ProcessSpec(List.of("sample", "--version"), Map.of(), root));
  }
}
