package io.upm.hub.http;

import java.util.HashSet;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts requests, and writes the text format of Prometheus. */
final class HubMetrics {
  private final Map<Integer, LongAdder> requestsByStatus = new ConcurrentHashMap<>();

  void countRequest(int status) {
    requestsByStatus.computeIfAbsent(status, _ -> new LongAdder()).increment();
  }

  /**
   * @param gauges by name, which may be followed by labels
   */
  String render(Map<String, Long> gauges, int openStreams) {
    var text = new StringBuilder("# TYPE upm_hub_requests_total counter\n");
    new TreeMap<>(requestsByStatus)
        .forEach((status, count) ->
            text.append("upm_hub_requests_total{code=\"%d\"} %d\n".formatted(status, count.sum())));
    var all = new TreeMap<>(gauges);
    all.put("upm_hub_open_streams", (long) openStreams);
    all.put(
        "upm_hub_heap_used_bytes",
        Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
    var declared = new HashSet<String>();
    all.forEach((series, value) -> {
      String name = series.split("\\{", 2)[0];
      if (declared.add(name)) {
        text.append("# TYPE %s gauge\n".formatted(name));
      }
      text.append("%s %d\n".formatted(series, value));
    });
    return text.toString();
  }
}
