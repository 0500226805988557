package io.upm.spi.metric;

/** The type of a {@link MetricFamily}. */
public enum MetricType {
  /** A value that only increases, and is reset to 0 when the engine starts. */
  COUNTER,
  /** A value that can increase and decrease. */
  GAUGE
}
