package io.upm.agent.scrape;

import io.upm.spi.metric.MetricFamily;
import io.upm.spi.metric.MetricSample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the container's CPU time and memory from its cgroup, of version 2 or 1. */
public record ContainerUsage(Path cgroup) {
  private static final MetricFamily CPU =
      MetricFamily.counter(
          "upm_container_cpu_seconds_total", "seconds", "CPU time of the engine and its agent.");
  private static final MetricFamily MEMORY =
      MetricFamily.gauge(
          "upm_container_memory_bytes",
          "bytes",
          "Working set of the engine and its agent, as kubectl top shows it.");

  /** Omits what the cgroup doesn't show. */
  public List<MetricSample> read() {
    Optional<Double> seconds =
        number("cpu.stat", "usage_usec ")
            .map(micros -> micros / 1e6)
            .or(() -> number("cpuacct/cpuacct.usage").map(nanos -> nanos / 1e9));
    double inactive =
        number("memory.stat", "inactive_file ")
            .or(() -> number("memory/memory.stat", "total_inactive_file "))
            .orElse(0.0);
    Optional<Double> used =
        number("memory.current").or(() -> number("memory/memory.usage_in_bytes"));
    return Stream.concat(
            seconds.map(CPU::sample).stream(),
            used.map(bytes -> MEMORY.sample(Math.max(0, bytes - inactive))).stream())
        .toList();
  }

  private Optional<Double> number(String file) {
    return number(file, /* prefix= */ "");
  }

  private Optional<Double> number(String file, String prefix) {
    try {
      return Files.readAllLines(cgroup.resolve(file)).stream()
          .filter(line -> line.startsWith(prefix))
          .findFirst()
          .map(line -> Double.valueOf(line.substring(prefix.length())));
    } catch (IOException | NumberFormatException e) {
      return Optional.empty();
    }
  }
}
