package io.upm.hub.fleet;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubAccess;
import io.upm.hub.api.HubPermission;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** The clusters that the hub manages. */
public final class ClusterFleet implements HubAccess, AutoCloseable {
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

  public List<FleetCluster> all() {
    return List.copyOf(clusters.values());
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

  @Override
  public boolean allows(Caller caller, HubPermission permission) {
    return local.reviews().allows(caller, permission, "");
  }

  @Override
  public void close() {
    clusters.values().forEach(FleetCluster::close);
  }
}
