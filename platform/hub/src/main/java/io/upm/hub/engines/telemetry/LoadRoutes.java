package io.upm.hub.engines.telemetry;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.Names;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.fleet.ClusterFleet;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.fleet.UserCluster;
import io.upm.link.FeedItem;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The load of the UnitSets that a page shows. It is apart from their list, so that no list waits
 * for an agent. A set's load is that of its primary. Without one, each figure is that of its
 * busiest unit.
 */
public final class LoadRoutes {
  private static final String PARAMETER = "unitSets";
  private static final int MAX_SETS = 50;
  private static final int MAX_UNITS_PER_SET = 12;
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private record LoadItem(
      String cluster,
      String project,
      String name,
      boolean pending,
      UnitLoad.@Nullable Usage cpu,
      UnitLoad.@Nullable Usage memory,
      UnitLoad.@Nullable Usage connections,
      UnitLoad.@Nullable Usage storage,
      @Nullable String message) {}

  private record SetReadings(
      String cluster, String project, String name, List<LoadReadings.Latest> units) {}

  private final ClusterFleet fleet;
  private final LoadReadings readings = new LoadReadings(InstantSource.system());

  public LoadRoutes(ClusterFleet fleet) {
    this.fleet = fleet;
  }

  public void addTo(ClusterRoutes routes) {
    routes.get("/load", this::list);
  }

  private ApiReply list(ApiCall call) {
    String text = call.query(PARAMETER).orElse("");
    List<List<String>> names =
        Stream.of(text.split(",", -1))
            .map(name -> List.of(name.strip().split("/", -1)))
            .distinct()
            .toList();
    if (names.size() > MAX_SETS || names.stream().anyMatch(parts -> parts.size() != 3)) {
      throw ApiProblem.invalid(
          PARAMETER,
          "Name 1 to %d UnitSets as CLUSTER/PROJECT/NAME, separated by commas."
              .formatted(MAX_SETS));
    }
    List<SetReadings> sets =
        ClusterFleet.inParallel(
                fleet.all(),
                cluster ->
                    names.stream()
                        .filter(parts -> parts.getFirst().equals(cluster.name()))
                        .flatMap(parts ->
                            request(
                                new UserCluster(cluster, call.caller()), parts.get(1), parts.get(2))
                                .stream())
                        .toList())
            .stream()
            .flatMap(List::stream)
            .toList();
    CompletableFuture.allOf(
            sets.stream()
                .flatMap(set -> set.units().stream())
                .map(LoadReadings.Latest::current)
                .toArray(CompletableFuture<?>[]::new))
        .completeOnTimeout(null, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .join();
    return ApiReply.items(sets.stream().map(LoadRoutes::item).toList());
  }

  /** A set that the caller may not view looks like one that doesn't exist. */
  private Optional<SetReadings> request(UserCluster cluster, String project, String name) {
    FeedItem.SetSummary set = cluster.cluster().sets().get(project + "/" + name);
    if (set == null || !cluster.cluster().reviews().mayView(cluster.caller(), project)) {
      return Optional.empty();
    }
    Stream<String> units =
        set.primary().isEmpty()
            ? IntStream.range(0, Math.min(set.units(), MAX_UNITS_PER_SET))
                .mapToObj(ordinal -> Names.unit(name, ordinal))
            : Stream.of(set.primary());
    return Optional.of(
        new SetReadings(
            cluster.name(),
            project,
            name,
            units
                .map(unit -> new AgentMetrics.Source(cluster.name(), project, unit))
                .map(source ->
                    readings.request(source, previous -> read(cluster, source, set, previous)))
                .toList()));
  }

  private static UnitLoad read(
      UserCluster cluster,
      AgentMetrics.Source source,
      FeedItem.SetSummary set,
      Optional<UnitLoad> previous) {
    JsonNode pod =
        cluster
            .findJson(ResourcePath.of(Pod.class).object(source.project(), source.unit()))
            .orElseThrow(() -> ApiProblem.notFound("Pod", source.unit()));
    try {
      return UnitLoad.of(
          pod, set, AgentMetrics.scrape(cluster.cluster(), source), Instant.now(), previous);
    } catch (IOException e) {
      return UnitLoad.unknown(Instant.now(), String.valueOf(e.getMessage()));
    }
  }

  private static LoadItem item(SetReadings set) {
    boolean isReading = set.units().stream().anyMatch(unit -> !unit.current().isDone());
    List<UnitLoad> known = set.units().stream().flatMap(unit -> unit.known().stream()).toList();
    return new LoadItem(
        set.cluster(),
        set.project(),
        set.name(),
        isReading || known.stream().anyMatch(UnitLoad::awaitsRate),
        highest(known, UnitLoad::cpu),
        highest(known, UnitLoad::memory),
        highest(known, UnitLoad::connections),
        highest(known, UnitLoad::storage),
        known.stream().flatMap(unit -> Stream.ofNullable(unit.failure())).findFirst().orElse(null));
  }

  private static UnitLoad.@Nullable Usage highest(
      List<UnitLoad> units, Function<UnitLoad, UnitLoad.@Nullable Usage> figure) {
    return units.stream()
        .flatMap(unit -> Stream.ofNullable(figure.apply(unit)))
        .max(UnitLoad.Usage.BY_SHARE)
        .orElse(null);
  }
}
