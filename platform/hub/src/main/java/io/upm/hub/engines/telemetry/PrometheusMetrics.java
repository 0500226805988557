package io.upm.hub.engines.telemetry;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.api.HubJson;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads a unit's metrics from Prometheus, which knows them by the labels {@code namespace} and
 * {@code pod}.
 */
public final class PrometheusMetrics implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration MIN_STEP = Duration.ofSeconds(60);
  private static final int POINTS = 120;
  private static final int MAX_BYTES = 8 << 20;
  private static final Set<String> TARGET_LABELS =
      Set.of("__name__", "namespace", "pod", "container", "endpoint", "instance", "job", "service");

  private final URI server;
  private final HttpClient http = HttpClient.newBuilder().connectTimeout(TIMEOUT).build();

  public PrometheusMetrics(URI server) {
    this.server = server;
  }

  /** The names are Kubernetes names, so they need no escaping in the query. */
  MetricWindow read(AgentMetrics.Source source, String engine, Duration range, Instant now)
      throws IOException, InterruptedException {
    Duration step = Duration.ofSeconds(Math.max(MIN_STEP.toSeconds(), range.toSeconds() / POINTS));
    long end = now.getEpochSecond() / step.toSeconds() * step.toSeconds();
    long start = end - range.toSeconds() / step.toSeconds() * step.toSeconds();
    String query =
        "{namespace=\"%s\",pod=\"%s\",__name__=~\"(upm|%s)_.+\"}"
            .formatted(source.project(), source.unit(), engine.replaceAll("[^a-z0-9]", "_"));
    URI uri =
        URI.create(
            "%s/api/v1/query_range?query=%s&start=%d&end=%d&step=%d"
                .formatted(
                    server.toString().replaceFirst("/$", ""),
                    URLEncoder.encode(query, StandardCharsets.UTF_8),
                    start,
                    end,
                    step.toSeconds()));
    HttpResponse<byte[]> response =
        http.send(
            HttpRequest.newBuilder(uri).timeout(TIMEOUT).build(),
            HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), MAX_BYTES));
    if (response.statusCode() != HttpURLConnection.HTTP_OK) {
      throw new IOException("it answered with status " + response.statusCode());
    }
    var window = new MetricWindow(range, step);
    window.advanceTo(now);
    for (JsonNode series : HubJson.MAPPER.readTree(response.body()).at("/data/result")) {
      var labels = new TreeMap<String, String>();
      series
          .path("metric")
          .propertyStream()
          .filter(label -> !TARGET_LABELS.contains(label.getKey()))
          .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
      var key = new MetricWindow.SeriesKey(series.at("/metric/__name__").asText(), labels);
      series
          .path("values")
          .forEach(point ->
              window.add(
                  Instant.ofEpochSecond(point.path(0).asLong()), key, point.path(1).asText()));
    }
    return window;
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
