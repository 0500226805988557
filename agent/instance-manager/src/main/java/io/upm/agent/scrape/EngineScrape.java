package io.upm.agent.scrape;

import io.upm.spi.metric.MetricSample;
import java.util.List;

/**
 * The result of collecting the engine's metrics.
 *
 * @param success whether the engine responded and the samples match the plugin's declarations
 * @param seconds how long the collection took
 * @param samples the samples; empty after a failure
 */
public record EngineScrape(boolean success, double seconds, List<MetricSample> samples) {
  public EngineScrape {
    samples = List.copyOf(samples);
  }
}
