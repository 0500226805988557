package io.upm.hub.engines.telemetry;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Quantity;
import io.upm.hub.api.HubJson;
import io.upm.link.FeedItem;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What one unit uses, beside what it may use. A figure that its agent doesn't report is null. It
 * does no I/O.
 *
 * @param cpuSeconds the counter from which the next reading gets its rate
 * @param failure why nothing is known
 */
record UnitLoad(
    Instant time,
    @Nullable Double cpuSeconds,
    @Nullable Usage cpu,
    @Nullable Usage memory,
    @Nullable Usage connections,
    @Nullable Usage storage,
    @Nullable String failure) {
  /** The usual names of these gauges, after the engine's prefix. The first that exists counts. */
  private static final List<String> CONNECTIONS =
      List.of("client_connections", "connections", "threads_connected", "sessions", "clients");

  private static final List<String> CONNECTION_LIMITS =
      List.of("max_client_connections", "max_connections", "max_clients");

  /** The schema {@code Usage}. */
  record Usage(String unit, double used, @Nullable Double limit, @Nullable Double request) {
    static final Comparator<Usage> BY_SHARE =
        Comparator.comparingDouble(Usage::share).thenComparingDouble(Usage::used);

    private double share() {
      return limit == null ? 0 : used / limit;
    }
  }

  static UnitLoad unknown(Instant time, String failure) {
    return new UnitLoad(time, null, null, null, null, null, failure);
  }

  /**
   * @param pod has the limits in force, also those from a LimitRange
   * @param page its agent's metrics in Prometheus' text format
   */
  static UnitLoad of(
      JsonNode pod,
      FeedItem.SetSummary set,
      String page,
      Instant time,
      Optional<UnitLoad> previous) {
    var reading = new Scrape(pod, set.engine(), set.storageSize(), MetricWindow.valuesIn(page));
    Optional<Double> seconds = reading.sum("upm_container_cpu_seconds_total");
    return new UnitLoad(
        time,
        seconds.orElse(null),
        seconds
            .flatMap(now -> previous.flatMap(before -> before.coresUntil(time, now)))
            .map(cores -> reading.resource("cpu", cores))
            .orElse(null),
        reading
            .sum("upm_container_memory_bytes")
            .map(bytes -> reading.resource("memory", bytes))
            .orElse(null),
        reading.connections().orElse(null),
        reading.fullestVolume().orElse(null),
        /* failure= */ null);
  }

  /** Whether one more reading will show the CPU. */
  boolean awaitsRate() {
    return cpuSeconds != null && cpu == null;
  }

  /** A counter that falls was reset by a restart. */
  private Optional<Double> coresUntil(Instant later, double seconds) {
    long millis = Duration.between(time, later).toMillis();
    return Optional.ofNullable(cpuSeconds)
        .filter(before -> before <= seconds && millis > 0)
        .map(before -> (seconds - before) * 1000 / millis);
  }

  private record Scrape(
      JsonNode pod, String engine, String dataSize, Map<MetricWindow.SeriesKey, Double> values) {
    Optional<Double> sum(String metric) {
      return values.entrySet().stream()
          .filter(one -> one.getKey().name().equals(metric))
          .map(Map.Entry::getValue)
          .reduce(Double::sum);
    }

    Usage resource(String resource, double used) {
      JsonNode resources =
          pod.at("/spec/containers")
              .valueStream()
              .max(
                  Comparator.comparing(container -> container.path("name").asText().equals(engine)))
              .orElseGet(HubJson::object)
              .path("resources");
      return new Usage(
          name(),
          used,
          amount(resources.path("limits").path(resource).asText()),
          amount(resources.path("requests").path(resource).asText()));
    }

    Optional<Usage> connections() {
      Double limit = firstOf(CONNECTION_LIMITS).filter(most -> most > 0).orElse(null);
      return firstOf(CONNECTIONS).map(open -> new Usage(name(), open, limit, /* request= */ null));
    }

    /** The agent also reports mounted Secrets, which have no PVC. */
    Optional<Usage> fullestVolume() {
      return pod.at("/spec/volumes")
          .valueStream()
          .filter(one -> one.has("persistentVolumeClaim"))
          .flatMap(one -> volume(one.path("name").asText()).stream())
          .max(Usage.BY_SHARE);
    }

    private Optional<Usage> volume(String volume) {
      var labels = Map.of("volume", volume);
      Double size = values.get(new MetricWindow.SeriesKey("upm_volume_size_bytes", labels));
      Double free = values.get(new MetricWindow.SeriesKey("upm_volume_available_bytes", labels));
      return size == null || free == null || size <= 0
          ? Optional.empty()
          : Optional.of(
              new Usage(
                  name(), size - free, size, volume.equals("data") ? amount(dataSize) : null));
    }

    private Optional<Double> firstOf(List<String> suffixes) {
      return suffixes.stream()
          .flatMap(suffix -> sum(engine.replace('-', '_') + "_" + suffix).stream())
          .findFirst();
    }

    private String name() {
      return pod.at("/metadata/name").asText();
    }

    /** For Kubernetes, a limit of 0 is no limit. */
    private static @Nullable Double amount(String quantity) {
      double amount =
          quantity.isEmpty() ? 0 : new Quantity(quantity).getNumericalAmount().doubleValue();
      return amount > 0 ? Double.valueOf(amount) : null;
    }
  }
}
