package io.upm.agent.scrape;

import io.upm.spi.metric.MetricFamily;
import io.upm.spi.metric.MetricSample;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/** Validates a plugin's samples, so that they cannot break a scrape or overload Prometheus. */
final class SampleRules {
  static final int MAX_SAMPLES = 2000;
  static final int MAX_LABEL_LENGTH = 256;

  /** The prefix of the agent's own metrics. */
  private static final String RESERVED_PREFIX = "upm_";

  private SampleRules() {}

  private record Series(String family, List<String> labels) {}

  /**
   * Returns the samples grouped by family, in the order in which the families were declared.
   *
   * @throws IllegalArgumentException if a sample is invalid
   */
  static List<MetricSample> validateAndSort(
      List<MetricFamily> families, List<MetricSample> samples) {
    Map<String, Integer> positions = positions(families);
    require(
        samples.size() <= MAX_SAMPLES,
        "%d samples exceed the limit of %d".formatted(samples.size(), MAX_SAMPLES));
    var seen = new HashSet<Series>();
    for (MetricSample sample : samples) {
      String name = sample.family().name();
      Integer position = positions.get(name);
      require(
          position != null && families.get(position).equals(sample.family()),
          "\"%s\" isn't a declared metric".formatted(name));
      require(
          sample.labels().stream().allMatch(label -> label.length() <= MAX_LABEL_LENGTH),
          "\"%s\" has a label of more than %d characters".formatted(name, MAX_LABEL_LENGTH));
      require(
          seen.add(new Series(name, sample.labels())),
          "\"%s\" has two samples with the same labels".formatted(name));
    }
    return samples.stream()
        .sorted(Comparator.comparing(sample -> positions.getOrDefault(sample.family().name(), 0)))
        .toList();
  }

  private static Map<String, Integer> positions(List<MetricFamily> families) {
    var positions = new HashMap<String, Integer>();
    for (MetricFamily family : families) {
      require(
          !family.name().startsWith(RESERVED_PREFIX),
          "\"%s\" has a prefix that is reserved for UPM".formatted(family.name()));
      require(
          positions.put(family.name(), positions.size()) == null,
          "\"%s\" is declared twice".formatted(family.name()));
    }
    return positions;
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalArgumentException(problem);
    }
  }
}
