package io.upm.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.cli.Golden;
import io.upm.cli.text.StatusText;
import io.upm.cli.text.Style;
import io.upm.operations.Snapshots;
import io.upm.operations.StatusView;
import io.upm.operations.status.CrashLog;
import io.upm.operations.status.StatusAssembly;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * What {@code upm status} prints for common incidents of a MySQL set. The messages in the snapshots
 * are copied from the runtime, the agent and the MySQL plugin. The tool selects the root causes and
 * the hints itself.
 */
class TroubledScreensTest {
  private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

  @Test
  void blockedFailover() {
    assertScreen("blocked-failover.txt", status("blocked-failover"));
  }

  @Test
  void crashLoop() {
    StatusView view = status("crash-loop");
    String log = "[ERROR] [MY-012224] [InnoDB] Checksum mismatch in datafile: ./ibdata1";
    var crash = CrashLog.appendExcerpt(view.concerns().getFirst(), log);

    assertScreen(
        "crash-loop.txt",
        view.withConcerns(
            Stream.concat(Stream.of(crash), view.concerns().stream().skip(1)).toList()));
  }

  @Test
  void fullVolume() {
    assertScreen("full-volume.txt", status("full-volume"));
  }

  @Test
  void refusedParameter() {
    assertScreen("refused-parameter.txt", status("refused-parameter"));
  }

  @Test
  void aWaitWithADeadlineShowsTheRemainingTime() {
    assertThat(render(StatusAssembly.assemble(Snapshots.crashed())))
        .contains("(for 30 s, times out in 4 min): waiting until orders-1 is reachable");
  }

  private static StatusView status(String incident) {
    return StatusAssembly.assemble(Snapshots.incident(incident));
  }

  private static void assertScreen(String file, StatusView view) {
    String text = render(view);

    assertThat(view.healthy()).isFalse();
    assertThat(text.lines()).allMatch(line -> line.length() <= StatusText.WIDTH);
    Golden.assertMatches(file, text);
  }

  private static String render(StatusView view) {
    return StatusText.render(view, new StatusText.Options(false, Style.PLAIN, NOW));
  }
}
