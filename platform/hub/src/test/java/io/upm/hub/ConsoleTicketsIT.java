package io.upm.hub;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the browser tests of tickets, including those that are too long for the default tier. */
class ConsoleTicketsIT {
  @Test
  void passesTheLongBrowserTests(@TempDir Path folder) throws Exception {
    ConsoleIT.runBrowserTests(
        folder, Map.of(), Map.of("UPM_HUB_TEST_LONG", "true"), "tests/tickets");
  }
}
