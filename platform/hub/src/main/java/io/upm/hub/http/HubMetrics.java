package io.upm.hub.http;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.HashMap;
import java.util.Map;

/** Counts requests, and returns all of the hub's metrics in the text format of Prometheus. */
final class HubMetrics {
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  void countRequest(int status) {
    registry.counter("upm_hub_requests", "code", String.valueOf(status)).increment();
  }

  /**
   * @param gauges by name. One that is unknown at the moment is missing, also in the result.
   */
  synchronized String render(Map<String, Long> gauges, int openStreams) {
    var all = new HashMap<>(gauges);
    all.put("upm_hub_open_streams", (long) openStreams);
    all.put(
        "upm_hub_heap_used_bytes",
        Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
    registry.getMeters().stream().filter(Gauge.class::isInstance).forEach(registry::remove);
    all.forEach((name, value) -> Gauge.builder(name, () -> value).register(registry));
    return registry.scrape();
  }
}
