package io.upm.agent.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.agent.report.Status.FullVolume;
import java.util.List;
import org.junit.jupiter.api.Test;

class FullVolumesTest {
  private static final long MEBI = 1L << 20;
  private static final long SIZE = 1000 * MEBI;

  private List<FullVolume> full = List.of();

  @Test
  void isFullBelowThreePercentUntilThereAreFive() {
    observe(30 * MEBI);
    assertThat(full).isEmpty();
    observe(30 * MEBI - 1);
    assertThat(full).containsExactly(new FullVolume("data", SIZE, 32 * MEBI));
    observe(50 * MEBI - 1);
    assertThat(full).hasSize(1);
    observe(50 * MEBI);
    assertThat(full).isEmpty();
    observe(30 * MEBI);
    assertThat(full).isEmpty();
  }

  @Test
  void reportsOnlyAClearChangeOfFreeSpace() {
    observe(17 * MEBI);
    assertThat(full).containsExactly(new FullVolume("data", SIZE, 32 * MEBI));
    observe(8 * MEBI);
    assertThat(full).containsExactly(new FullVolume("data", SIZE, 32 * MEBI));
    observe(8 * MEBI - 1);
    assertThat(full).containsExactly(new FullVolume("data", SIZE, 8 * MEBI));
    observe(8 * MEBI);
    assertThat(full).containsExactly(new FullVolume("data", SIZE, 16 * MEBI));
    observe(0);
    assertThat(full).containsExactly(new FullVolume("data", SIZE, MEBI));
    observe(4096);
    assertThat(full).containsExactly(new FullVolume("data", SIZE, MEBI));
  }

  @Test
  void reportsOnlyFullVolumes() {
    var uses =
        List.of(
            new VolumeUsage("data", SIZE, SIZE / 2),
            new VolumeUsage("log", SIZE, 0),
            new VolumeUsage("small", 100, 3),
            new VolumeUsage("unknown", 0, 0));
    assertThat(FullVolumes.among(uses, List.of()))
        .containsExactly(new FullVolume("log", SIZE, MEBI));
  }

  private void observe(long available) {
    full = FullVolumes.among(List.of(new VolumeUsage("data", SIZE, available)), full);
  }
}
