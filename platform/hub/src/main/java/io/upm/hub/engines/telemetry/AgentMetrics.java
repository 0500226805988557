package io.upm.hub.engines.telemetry;

import io.upm.api.Names;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.fleet.ClusterFleet;
import io.upm.hub.fleet.FleetCluster;
import io.upm.link.GatewayRequest;
import io.upm.link.GatewayResponse;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the last 15 minutes of agents' metrics in memory. In a small fleet it reads all units. In a
 * large one it reads those that someone has viewed recently.
 */
public final class AgentMetrics implements AutoCloseable {
  static final Duration RANGE = Duration.ofMinutes(15);
  private static final Duration STEP = Duration.ofSeconds(15);
  private static final Duration INTEREST = Duration.ofMinutes(30);
  private static final int SMALL_FLEET_UNITS = 50;
  private static final int MAX_VIEWED_UNITS = 100;

  /** A unit's Pod. */
  record Source(String cluster, String project, String unit) {}

  /**
   * @param failure why the last sample is missing
   */
  record Samples(MetricWindow window, @Nullable String failure) {}

  private final ClusterFleet fleet;
  private final Map<Source, Samples> samples = new ConcurrentHashMap<>();
  private final Map<Source, Instant> viewed = new ConcurrentHashMap<>();
  private final Thread sampler =
      Thread.ofVirtual().name("agent-metrics").unstarted(this::sampleForever);

  private AgentMetrics(ClusterFleet fleet) {
    this.fleet = fleet;
  }

  public static AgentMetrics start(ClusterFleet fleet) {
    var metrics = new AgentMetrics(fleet);
    metrics.sampler.start();
    return metrics;
  }

  Samples view(Source source) {
    viewed.put(source, Instant.now());
    if (viewed.size() > MAX_VIEWED_UNITS) {
      viewed.entrySet().stream()
          .min(Map.Entry.comparingByValue())
          .map(Map.Entry::getKey)
          .ifPresent(viewed::remove);
    }
    // A round that came before the cluster or the Pod was up must not hide the first sample.
    return Optional.ofNullable(samples.get(source))
        .filter(last -> last.failure() == null || !last.window().series().isEmpty())
        .orElseGet(() -> sample(source));
  }

  private void sampleForever() {
    try {
      while (true) {
        Thread.sleep(STEP.toMillis() - System.currentTimeMillis() % STEP.toMillis());
        viewed.values().removeIf(time -> time.plus(INTEREST).isBefore(Instant.now()));
        var sources = new HashSet<>(viewed.keySet());
        sources.addAll(smallFleet());
        samples.keySet().retainAll(sources);
        sources.forEach(source -> Thread.startVirtualThread(() -> sample(source)));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private List<Source> smallFleet() {
    List<Source> units =
        fleet.all().stream()
            .filter(FleetCluster::isReachable)
            .flatMap(cluster ->
                cluster.sets().entrySet().stream()
                    .filter(entry -> entry.getValue().readyUnits() > 0)
                    .flatMap(entry -> unitsOf(cluster, entry.getKey(), entry.getValue().units())))
            .limit(SMALL_FLEET_UNITS + 1)
            .toList();
    return units.size() > SMALL_FLEET_UNITS ? List.of() : units;
  }

  private static Stream<Source> unitsOf(FleetCluster cluster, String key, int units) {
    String project = FleetCluster.namespaceOf(key);
    return IntStream.range(0, units)
        .mapToObj(ordinal ->
            new Source(
                cluster.name(), project, Names.unit(key.substring(project.length() + 1), ordinal)));
  }

  private Samples sample(Source source) {
    Instant now = Instant.now();
    MetricWindow window =
        Optional.ofNullable(samples.get(source))
            .map(Samples::window)
            .orElseGet(() -> new MetricWindow(RANGE, STEP));
    window.advanceTo(now);
    String failure = null;
    try {
      window.addPage(now, scrape(fleet.require(source.cluster()), source));
    } catch (IOException | ApiProblem e) {
      failure = e.getMessage();
    }
    var result = new Samples(window, failure);
    samples.put(source, result);
    return result;
  }

  /**
   * Returns an agent's metrics in Prometheus' text format.
   *
   * @throws IOException with a message for users
   */
  static String scrape(FleetCluster cluster, Source source) throws IOException {
    String failure = "The agent of %s can't be read".formatted(source.unit());
    if (!cluster.isReachable()) {
      throw new IOException("%s: cluster %s is unreachable.".formatted(failure, cluster.name()));
    }
    int status;
    try (GatewayResponse response =
        cluster.gateway().send(GatewayRequest.metrics(source.project(), source.unit()))) {
      if (response.succeeded()) {
        return response.text();
      }
      status = response.status();
    } catch (IOException e) {
      throw new IOException(failure + ": " + e.getMessage(), e);
    }
    throw new IOException("%s (status %d). Its Pod may not be running.".formatted(failure, status));
  }

  @Override
  public void close() {
    sampler.interrupt();
  }
}
