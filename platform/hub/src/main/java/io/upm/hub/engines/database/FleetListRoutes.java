package io.upm.hub.engines.database;

import io.upm.api.CoverageStatus;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubPermission;
import io.upm.hub.api.ListFilter;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.set.ListPage;
import io.upm.hub.engines.set.SetHealth;
import io.upm.hub.engines.set.SetStatusReader;
import io.upm.hub.engines.set.UnitSetRow;
import io.upm.hub.fleet.ClusterFleet;
import io.upm.hub.fleet.ClusterInfoRoutes;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.FleetCluster;
import io.upm.hub.fleet.UserCluster;
import io.upm.link.FeedItem;
import io.upm.operations.Fields;
import io.upm.operations.Snapshot;
import io.upm.operations.StatusView;
import io.upm.operations.coverage.Coverage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The lists across all clusters. They come from the rows in memory, filtered by what the caller may
 * view.
 */
public record FleetListRoutes(ClusterFleet fleet, SetStatusReader statuses) {
  /** Each explanation reads a whole status, so a page of problems has no more than this many. */
  private static final int MAX_EXPLAINED = 25;

  /**
   * After this time, a problem is shown with the message of its row, so that a slow cluster holds
   * up no other.
   */
  private static final Duration EXPLANATION_TIMEOUT = Duration.ofSeconds(3);

  private record ProblemItem(
      UnitSetRow unitSet, String writable, List<StatusView.Concern> concerns) {}

  private record ProblemList(
      Map<String, Long> counts,
      long withoutBackup,
      List<ProblemItem> items,
      int total,
      @Nullable String nextCursor,
      List<ClusterInfoRoutes.ClusterItem> unreachableClusters) {}

  private record CoverageList(
      Map<String, Long> counts, List<CoverageRow> items, int total, @Nullable String nextCursor) {}

  /** Builds a list's row for the set with a key. */
  private interface RowFactory<T> {
    T of(FleetCluster cluster, String key, FeedItem.SetSummary set, Instant now);
  }

  public void addTo(ClusterRoutes routes) {
    routes.get("/coverage", this::coverage);
    routes.get("/unitsets", this::list);
    routes.get("/problems", this::problems);
  }

  /** The rows are created one at a time, so that a large fleet doesn't fill the heap for a page. */
  private <T> Stream<T> visibleRows(
      List<FleetCluster> clusters, Caller caller, RowFactory<T> rows) {
    record Visible(FleetCluster cluster, Set<String> projects) {}
    Instant now = Instant.now();
    return ClusterFleet.inParallel(
            clusters,
            cluster ->
                new Visible(
                    cluster,
                    Set.copyOf(
                        cluster
                            .reviews()
                            .projectsWith(caller, HubPermission.VIEW, cluster.projectNames()))))
        .stream()
        .filter(visible -> !visible.projects().isEmpty())
        .flatMap(visible ->
            visible.cluster().sets().entrySet().stream()
                .filter(
                    entry -> visible.projects().contains(FleetCluster.namespaceOf(entry.getKey())))
                .map(entry -> rows.of(visible.cluster(), entry.getKey(), entry.getValue(), now)));
  }

  private ApiReply list(ApiCall call) {
    ListFilter filter = ListFilter.of(call, "cluster", "project", "engine", "health");
    filter
        .terms()
        .getOrDefault("health", List.of())
        .forEach(value ->
            RequestFields.parseChoice(
                "filter", value, Stream.of(SetHealth.values()).map(SetHealth::text).toList()));
    List<FleetCluster> clusters =
        fleet.all().stream().filter(cluster -> filter.allows("cluster", cluster.name())).toList();
    Stream<UnitSetRow> matching =
        visibleRows(clusters, call.caller(), UnitSetRow::of).filter(row -> row.matches(filter));
    return ApiReply.ok(
        ListPage.of(matching, UnitSetOrder.of(call.query("sort").orElse("health")), call));
  }

  private ApiReply coverage(ApiCall call) {
    ListFilter filter = ListFilter.of(call, "cluster", "project", "name", "engine", "state");
    var counts = new LinkedHashMap<String, Long>();
    Stream.of(Coverage.State.values()).forEach(state -> counts.put(state.text(), 0L));
    List<String> states =
        counts.keySet().stream().map(state -> state.toLowerCase(Locale.ROOT)).toList();
    filter
        .terms()
        .getOrDefault("state", List.of())
        .forEach(value -> RequestFields.parseChoice("filter", value, states));
    List<FleetCluster> clusters =
        fleet.all().stream().filter(cluster -> filter.allows("cluster", cluster.name())).toList();
    List<CoverageRow> rows =
        visibleRows(clusters, call.caller(), CoverageRow::of)
            .filter(row -> row.matches(filter))
            .toList();
    rows.forEach(row -> counts.merge(row.coverage().state().text(), 1L, Long::sum));
    ListPage<CoverageRow> page =
        ListPage.of(
            rows.stream().filter(row -> filter.allows("state", row.coverage().state().text())),
            CoverageRow.WORST_FIRST,
            call);
    return ApiReply.ok(new CoverageList(counts, page.items(), page.total(), page.nextCursor()));
  }

  private boolean isExempt(UnitSetRow row) {
    return Optional.ofNullable(
            fleet.require(row.cluster()).sets().get(row.project() + "/" + row.name()))
        .map(FeedItem.SetSummary::coverage)
        .map(CoverageStatus::exemption)
        .isPresent();
  }

  private ApiReply problems(ApiCall call) {
    List<UnitSetRow> rows = visibleRows(fleet.all(), call.caller(), UnitSetRow::of).toList();
    var counts = new LinkedHashMap<String, Long>();
    Stream.of(SetHealth.values())
        .forEach(health ->
            counts.put(health.text(), rows.stream().filter(row -> row.health() == health).count()));
    ListPage<UnitSetRow> page =
        ListPage.of(
            rows.stream().filter(row -> row.health().isProblem()), UnitSetOrder.of("health"), call);
    Set<String> withBackups =
        fleet.all().stream()
            .flatMap(cluster -> cluster.engines().values().stream())
            .filter(FeedItem.EngineSummary::hasBackups)
            .map(FeedItem.EngineSummary::type)
            .collect(Collectors.toSet());
    return ApiReply.ok(
        new ProblemList(
            counts,
            rows.stream()
                .filter(row -> !row.backupScheduled() && withBackups.contains(row.engine()))
                .filter(row -> !isExempt(row))
                .count(),
            explain(page.items(), call.caller()),
            page.total(),
            page.nextCursor(),
            fleet.all().stream()
                .filter(cluster -> !cluster.isReachable())
                .map(cluster -> ClusterInfoRoutes.item(fleet, cluster, call.caller()))
                .toList()));
  }

  private List<ProblemItem> explain(List<UnitSetRow> rows, Caller caller) {
    var items = new ArrayList<CompletableFuture<ProblemItem>>();
    Set<String> responsive =
        fleet.all().stream()
            .filter(FleetCluster::isResponsive)
            .map(FleetCluster::name)
            .collect(Collectors.toSet());
    for (UnitSetRow row : rows) {
      ProblemItem brief = brief(row);
      items.add(
          !responsive.contains(row.cluster()) || items.size() >= MAX_EXPLAINED
              ? CompletableFuture.completedFuture(brief)
              : CompletableFuture.supplyAsync(
                      () -> explained(row, caller), Thread::startVirtualThread)
                  .exceptionally(_ -> brief)
                  .completeOnTimeout(brief, EXPLANATION_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
    }
    return items.stream().map(CompletableFuture::join).toList();
  }

  private ProblemItem explained(UnitSetRow row, Caller caller) {
    var cluster = new UserCluster(fleet.require(row.cluster()), caller);
    Snapshot snapshot = statuses.snapshot(cluster, row.project(), row.name());
    StatusView status = statuses.status(cluster, snapshot);
    return new ProblemItem(
        row,
        SetStatusReader.writable(snapshot, status),
        status.concerns().isEmpty() ? brief(row).concerns() : status.concerns());
  }

  private static ProblemItem brief(UnitSetRow row) {
    return new ProblemItem(
        row,
        "unknown",
        List.of(
            new StatusView.Concern(
                "UnitSet " + row.name(),
                "",
                row.state(),
                row.message(),
                Fields.time(row.since()),
                null,
                "For details, run: upm status %s -n %s".formatted(row.name(), row.project()))));
  }
}
