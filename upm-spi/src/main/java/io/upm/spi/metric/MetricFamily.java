package io.upm.spi.metric;

import java.util.List;
import java.util.Objects;

/**
 * A metric family, named by the conventions of Prometheus and OpenMetrics.
 *
 * @param name such as {@code mysql_threads_connected}. It starts with the engine's name, and ends
 *     with the unit, if there is one, followed by {@code _total} for a counter
 * @param type counter or gauge
 * @param unit the base unit, such as {@code seconds} or {@code bytes}; empty for plain numbers
 * @param help one sentence
 * @param labels the names of its labels, in the order of {@link MetricSample#labels()}
 */
public record MetricFamily(
    String name, MetricType type, String unit, String help, List<String> labels) {
  private static final String TOTAL = "_total";

  public MetricFamily {
    Objects.requireNonNull(type, "type");
    labels = List.copyOf(labels);
    check(name.matches("[a-z][a-z0-9]*(_[a-z0-9]+)*"), name, "is not a valid metric name");
    check(
        (type == MetricType.COUNTER) == name.endsWith(TOTAL),
        name,
        "must end with _total if and only if it is a counter");
    String stem =
        type == MetricType.COUNTER ? name.substring(0, name.length() - TOTAL.length()) : name;
    check(unit.isEmpty() || stem.endsWith("_" + unit), name, "does not have its unit in its name");
    check(!help.isBlank() && help.lines().count() == 1, name, "needs a help text of one line");
    check(
        labels.stream().allMatch(label -> label.matches("[a-z][a-z0-9_]*")),
        name,
        "has an invalid label name");
    check(labels.stream().distinct().count() == labels.size(), name, "has a duplicate label");
  }

  /** Creates a family of counters. */
  public static MetricFamily counter(String name, String unit, String help, String... labels) {
    return new MetricFamily(name, MetricType.COUNTER, unit, help, List.of(labels));
  }

  /** Creates a family of gauges. */
  public static MetricFamily gauge(String name, String unit, String help, String... labels) {
    return new MetricFamily(name, MetricType.GAUGE, unit, help, List.of(labels));
  }

  /** Creates one sample of this family. */
  public MetricSample sample(double value, String... labels) {
    return new MetricSample(this, List.of(labels), value);
  }

  private static void check(boolean condition, String name, String problem) {
    if (!condition) {
      throw new IllegalArgumentException("metric \"%s\" %s".formatted(name, problem));
    }
  }
}
