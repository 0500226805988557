package io.upm.hub.engines.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MetricRoutesTest {
  @Test
  void noticesTheSeriesOfASameNamedPodInAnotherCluster() {
    var east = series("upm_engine_up", Map.of("cluster", "east"));

    assertThat(MetricRoutes.mixesClusters(List.of(east, series("upm_engine_up", Map.of()))))
        .isTrue();
    assertThat(
            MetricRoutes.mixesClusters(
                List.of(
                    east,
                    series("upm_disk_bytes", Map.of("cluster", "east", "volume", "data")),
                    series("engine_nodes", Map.of("cluster", "its own label")))))
        .isFalse();
  }

  private static MetricWindow.Series series(String name, Map<String, String> labels) {
    return new MetricWindow.Series(name, labels, /* help= */ "", /* rate= */ false, List.of());
  }
}
