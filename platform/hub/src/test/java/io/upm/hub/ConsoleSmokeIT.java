package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the browser tests of the console's main paths. {@link ConsoleIT} runs all of them. */
@Tag("quick")
class ConsoleSmokeIT {
  private static final List<String> TESTS =
      List.of(
          "a login returns to the requested page",
          "the overview counts databases",
          "the recovery window shows its gaps",
          "the wizard creates a project",
          "two administrators edit a user at once",
          "a switchover proposes the best replica");

  @Test
  void passesTheMainBrowserTests(@TempDir Path folder) throws Exception {
    String output =
        ConsoleIT.runBrowserTests(
            folder,
            Map.of(),
            Map.of("UPM_HUB_TEST_SKIP_AXE", "true"),
            "--testNamePattern",
            String.join("|", TESTS));

    assertThat(output).containsPattern("Tests +%d passed".formatted(TESTS.size()));
  }
}
