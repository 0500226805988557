package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.hub.recorded.BrowserTestLink;
import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedHub;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the console's browser tests against a hub on the recorded cluster. */
class ConsoleIT {
  private static final String SCRIPT = Path.of("../../hack/console").toAbsolutePath().toString();

  @Test
  void passesTheBrowserTests(@TempDir Path folder) throws Exception {
    runBrowserTests(
        folder, Map.of(), Map.of(), "tests/" + System.getProperty("upm.console.test", ""));
  }

  /** Runs the tests that these arguments of Vitest select, and returns its output. */
  static String runBrowserTests(
      Path folder,
      Map<String, String> hubSettings,
      Map<String, String> variables,
      String... selection)
      throws Exception {
    var settings = new HashMap<>(hubSettings);
    settings.put("UPM_HUB_CONSOLE_DIRECTORY", "console/dist");
    try (RecordedCluster cluster = RecordedCluster.open()) {
      var build = TestProgram.run(new ProcessBuilder(SCRIPT, "build"), Duration.ofMinutes(10));
      assertThat(build.exitCode()).as(build.output()).isZero();
      try (var hub = RecordedHub.start(cluster, folder, cluster.url(), settings);
          var link = BrowserTestLink.start(hub, folder)) {
        var command = new ProcessBuilder(SCRIPT, "npm", "run", "test:browser", "--");
        command.command().addAll(List.of(selection));
        command.environment().putAll(variables);
        command.environment().putAll(link.browserTestVariables());
        command.environment().put("NO_COLOR", "1");
        var tests = TestProgram.run(command, Duration.ofMinutes(20));
        assertThat(tests.exitCode()).as(tests.output()).isZero();
        return tests.output();
      }
    }
  }
}
