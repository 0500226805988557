package io.upm.hub.fleet;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubAccess;
import io.upm.hub.api.HubPermission;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** The clusters that the hub manages. */
public final class ClusterFleet implements HubAccess, AutoCloseable {
  /** After this time, a list across clusters leaves out those that have not answered. */
  private static final Duration LIST_TIMEOUT = Duration.ofSeconds(3);

  private final FleetCluster local;
  private final Map<String, FleetCluster> clusters = new ConcurrentSkipListMap<>();

  public ClusterFleet(FleetCluster local) {
    this.local = local;
    clusters.put(local.name(), local);
  }

  /** Returns the cluster that the hub runs in. */
  public FleetCluster local() {
    return local;
  }

  /** Returns the hub's own cluster and those that have joined, by name. */
  public List<FleetCluster> all() {
    return clusters.values().stream().filter(cluster -> cluster.registration().joined()).toList();
  }

  /** Also returns the clusters whose link has not joined yet. */
  public List<FleetCluster> registered() {
    return List.copyOf(clusters.values());
  }

  /** Adds a linked cluster. The caller closes it. */
  public void add(FleetCluster cluster) {
    clusters.put(cluster.name(), cluster);
  }

  public void remove(FleetCluster cluster) {
    clusters.remove(cluster.name(), cluster);
  }

  public FleetCluster require(String name) {
    return Optional.ofNullable(clusters.get(name.toLowerCase(Locale.ROOT)))
        .orElseThrow(() -> ApiProblem.notFound("Cluster", name));
  }

  /** Returns the cluster that the query names, or else all. */
  public List<FleetCluster> selected(ApiCall call) {
    return call.query("cluster").map(name -> List.of(require(name))).orElseGet(this::all);
  }

  /** Returns the cluster in a request's path, as its caller. */
  public UserCluster of(ApiCall call) {
    return new UserCluster(require(call.path("cluster")), call.caller());
  }

  /** Asks all clusters at the same time, so that a slow one doesn't delay the others. */
  public static <T, R> List<R> inParallel(Collection<T> items, Function<T, R> task) {
    if (items.size() <= 1) {
      return items.stream().map(task).toList();
    }
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      return items.stream()
          .map(item -> CompletableFuture.supplyAsync(() -> task.apply(item), threads))
          .toList()
          .stream()
          .map(CompletableFuture::join)
          .toList();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /**
   * Reads a list from each cluster at the same time. Of several clusters, it leaves out those that
   * are unreachable or too slow, so that they hold up no other.
   */
  public static <R> List<R> fromResponsive(
      List<FleetCluster> clusters, Function<FleetCluster, List<R>> task) {
    if (clusters.size() == 1) {
      return clusters.getFirst().isReachable() ? task.apply(clusters.getFirst()) : List.of();
    }
    return inParallel(
            clusters.stream().filter(FleetCluster::isResponsive).toList(),
            cluster -> readOrSkip(() -> task.apply(cluster)))
        .stream()
        .flatMap(List::stream)
        .toList();
  }

  private static <R> List<R> readOrSkip(Supplier<List<R>> task) {
    try {
      return CompletableFuture.supplyAsync(task, Thread::startVirtualThread)
          .completeOnTimeout(List.of(), LIST_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
          .join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof ApiProblem problem
          && problem.reason() == ApiProblem.Reason.CLUSTER_UNAVAILABLE) {
        return List.of();
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  @Override
  public boolean allows(Caller caller, HubPermission permission) {
    return local.reviews().allows(caller, permission, "");
  }

  @Override
  public void close() {
    local.close();
  }
}
