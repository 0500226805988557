package io.upm.agent.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.metric.MetricSample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainerUsageTest {
  @Test
  void readsVersion2AndLeavesOutTheInactiveCache(@TempDir Path cgroup) throws IOException {
    assertThat(new ContainerUsage(cgroup).read()).isEmpty();
    Files.writeString(cgroup.resolve("cpu.stat"), "usage_usec 1500000\nuser_usec 7\n");
    Files.writeString(cgroup.resolve("memory.current"), "1000\n");
    Files.writeString(cgroup.resolve("memory.stat"), "active_file 5\ninactive_file 300\n");

    assertThat(new ContainerUsage(cgroup).read())
        .map(MetricSample::value)
        .containsExactly(1.5, 700.0);
  }
}
