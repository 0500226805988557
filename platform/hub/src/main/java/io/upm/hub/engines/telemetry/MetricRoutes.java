package io.upm.hub.engines.telemetry;

import io.upm.api.Unit;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.ResourcePath;
import io.upm.records.time.TypedDuration;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of a unit: from its agent for the last 15 minutes, and from Prometheus beyond that.
 */
public record MetricRoutes(
    RequestedSet.Finder sets, AgentMetrics agents, Optional<PrometheusMetrics> prometheus) {

  private static final Duration MAX_RANGE = Duration.ofDays(31);
  private static final List<String> CLUSTER_LABELS =
      List.of("cluster", "cluster_id", "cluster_name", "k8s_cluster", "k8s_cluster_name");

  private record MetricsItem(
      String source,
      List<Long> timestamps,
      List<MetricWindow.Series> series,
      @Nullable String message) {
    static MetricsItem of(String source, MetricWindow window, @Nullable String message) {
      synchronized (window) {
        return new MetricsItem(source, window.timestamps(), window.series(), message);
      }
    }
  }

  public void addTo(ClusterRoutes routes) {
    routes.get(ClusterRoutes.UNIT_SET + "/units/{unit}/metrics", this::metrics);
  }

  private ApiReply metrics(ApiCall call) {
    Duration range = call.query("range").map(MetricRoutes::range).orElse(AgentMetrics.RANGE);
    RequestedSet set = sets.of(call);
    String unit = call.path("unit");
    if (!set.hasUnit(unit)
        || set.cluster()
            .findJson(ResourcePath.of(Unit.class).object(set.project(), unit))
            .isEmpty()) {
      throw ApiProblem.notFound("Unit", unit);
    }
    var source = new AgentMetrics.Source(set.cluster().name(), set.project(), unit);
    Optional<PrometheusMetrics> server =
        prometheus.filter(_ -> set.cluster().cluster().equals(sets.fleet().local()));
    String note =
        range.compareTo(AgentMetrics.RANGE) > 0
            ? "Only the last 15 minutes are known, because the hub has no Prometheus for this cluster."
            : null;
    if (server.isPresent()) {
      try {
        MetricWindow window = server.get().read(source, set.spec().type(), range, Instant.now());
        if (!mixesClusters(window.series())) {
          return ApiReply.ok(MetricsItem.of("prometheus", window, null));
        }
        note =
            "Prometheus has a Pod with this name in several clusters, so these are the agent's last 15 minutes. Set hub.prometheusUrl to a Prometheus that has only the hub's cluster.";
      } catch (IOException e) {
        note =
            "Prometheus can't be read (%s), so these are the agent's last 15 minutes."
                .formatted(Objects.requireNonNullElse(e.getMessage(), "it is unreachable"));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    AgentMetrics.Samples samples = agents.view(source);
    return ApiReply.ok(
        MetricsItem.of(
            "agent", samples.window(), samples.failure() == null ? note : samples.failure()));
  }

  /**
   * A Prometheus for several clusters tells them apart by a label, and the hub can't know which
   * value is its own. One Pod's series never differ in these labels.
   */
  static boolean mixesClusters(List<MetricWindow.Series> series) {
    return series.stream()
            .filter(one -> one.name().startsWith("upm_"))
            .map(one -> CLUSTER_LABELS.stream().map(one.labels()::get).toList())
            .distinct()
            .count()
        > 1;
  }

  private static Duration range(String text) {
    return TypedDuration.parse(text)
        .filter(range -> range.toMinutes() > 0 && range.compareTo(MAX_RANGE) <= 0)
        .orElseThrow(() ->
            ApiProblem.refused(
                "range",
                text,
                TypedDuration.advice(text, "a duration from 1m to 31d, such as 15m or 24h")));
  }
}
