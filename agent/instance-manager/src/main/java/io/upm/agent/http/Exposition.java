package io.upm.agent.http;

import io.upm.spi.metric.MetricFamily;
import io.upm.spi.metric.MetricSample;
import java.util.List;
import java.util.Locale;

/** Writes the Prometheus text format. The samples of a family must be added consecutively. */
final class Exposition {
  /** A double cannot represent every integer above this value. */
  private static final double MAX_EXACT_INTEGER = 1L << 53;

  private final StringBuilder text = new StringBuilder();
  private String family = "";

  /** Adds a gauge with one sample and no labels. */
  Exposition gauge(String name, String help, double value) {
    return sample(MetricFamily.gauge(name, "", help).sample(value));
  }

  Exposition sample(MetricSample sample) {
    MetricFamily of = sample.family();
    if (!of.name().equals(family)) {
      family = of.name();
      text.append("# HELP ").append(family).append(' ').append(escaped(of.help())).append('\n');
      text.append("# TYPE ").append(family).append(' ');
      text.append(of.type().name().toLowerCase(Locale.ROOT)).append('\n');
    }
    text.append(family);
    labels(of.labels(), sample.labels());
    text.append(' ').append(number(sample.value())).append('\n');
    return this;
  }

  private void labels(List<String> names, List<String> values) {
    for (int index = 0; index < names.size(); index++) {
      text.append(index == 0 ? '{' : ',').append(names.get(index)).append("=\"");
      text.append(escaped(values.get(index)).replace("\"", "\\\"")).append('"');
    }
    if (!names.isEmpty()) {
      text.append('}');
    }
  }

  private static String escaped(String text) {
    return text.replace("\\", "\\\\").replace("\n", "\\n");
  }

  private static String number(double value) {
    return value == Math.rint(value) && Math.abs(value) < MAX_EXACT_INTEGER
        ? Long.toString((long) value)
        : Double.toString(value);
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
