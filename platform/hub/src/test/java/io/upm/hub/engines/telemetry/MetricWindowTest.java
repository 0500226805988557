package io.upm.hub.engines.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MetricWindowTest {
  private static final Instant START = Instant.parse("2026-11-22T14:00:00Z");

  private final MetricWindow window =
      new MetricWindow(Duration.ofMinutes(1), Duration.ofSeconds(15));

  @Test
  void aCounterBecomesARateWithAGapAtItsReset() {
    List<Integer> totals = List.of(0, 150, 450, 30, 45);
    for (int step = 0; step < totals.size(); step++) {
      window.addPage(
          START.plusSeconds(15L * step + 1),
          "# HELP acme_queries_total Queries.\nacme_queries_total{kind=\"a \\\"b\\\", c\"} "
              + totals.get(step));
    }

    assertThat(window.series())
        .containsExactly(
            new MetricWindow.Series(
                "acme_queries_total",
                Map.of("kind", "a \"b\", c"),
                "Queries.",
                true,
                Arrays.asList(10.0, 20.0, null, 1.0)));
    assertThat(window.timestamps()).first().isEqualTo(START.plusSeconds(15).getEpochSecond());
  }

  @Test
  void missingSamplesAreGapsAndOldSeriesExpire() {
    window.addPage(START, "acme_old 1\nacme_up 1");
    window.addPage(
        START.plusSeconds(45),
        "acme_up 2\nacme_nan NaN\nacme_bad 1.2.3\nacme_seconds_bucket{le=\"1\"} 3");
    window.addPage(START.plusSeconds(75), "acme_up 3e0");

    assertThat(window.series())
        .containsExactly(
            new MetricWindow.Series(
                "acme_up", Map.of(), "", false, Arrays.asList(null, 2.0, null, 3.0)));
  }
}
