package io.upm.hub.fleet;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.ApiRoutes;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Registers the routes that work with clusters. A route that changes something only plans, and
 * {@link ChangeExecutor} does the rest.
 */
public final class ClusterRoutes {
  public static final String CLUSTER = "/clusters/{cluster}";
  public static final String PROJECT = CLUSTER + "/projects/{project}";
  public static final String UNIT_SET = PROJECT + "/unitsets/{name}";
  public static final String CLONES = PROJECT + "/clones";

  /** Turns a request into a change. It may read from the cluster, and writes nothing. */
  @FunctionalInterface
  public interface Planner {
    PlannedChange plan(ApiCall call);
  }

  private final ApiRoutes routes;
  private final ChangeExecutor executor;
  private final BiFunction<ApiCall, ApiReply, ApiReply> filter;
  private final Map<String, ApiRoutes.Handler> readers = new LinkedHashMap<>();
  private final Map<String, Map<String, Planner>> plannersByMethod = new LinkedHashMap<>();

  /**
   * @param filter removes from the reply to a GET what its caller may not see
   */
  public ClusterRoutes(
      ApiRoutes routes, ChangeExecutor executor, BiFunction<ApiCall, ApiReply, ApiReply> filter) {
    this.filter = filter;
    this.routes = routes;
    this.executor = executor;
  }

  public void get(String path, ApiRoutes.Handler handler) {
    readers.put(path, translating(handler));
    routes.get(path, translating(call -> filter.apply(call, handler.handle(call))));
  }

  /** Registers a POST that only reads, and so needs no ticket. */
  public void query(String path, ApiRoutes.Handler handler) {
    routes.post(path, translating(handler));
  }

  /** Registers a POST that is the dry run of another route. */
  public void preview(String path, String method, String changePath, Planner planner) {
    routes.post(
        path,
        translating(call ->
            executor.preview(
                call, ChangeRequest.of(method, changePath, call), planner.plan(call))));
  }

  public void post(String path, Planner planner) {
    routes.post(path, changing("POST", path, planner));
  }

  public void put(String path, Planner planner) {
    routes.put(path, changing("PUT", path, planner));
  }

  public void patch(String path, Planner planner) {
    routes.patch(path, changing("PATCH", path, planner));
  }

  public void delete(String path, Planner planner) {
    routes.delete(path, changing("DELETE", path, planner));
  }

  /** Returns the GET routes by path, for the steps of workflows. */
  public Map<String, ApiRoutes.Handler> readers() {
    return Collections.unmodifiableMap(readers);
  }

  /** Returns the planners of one method by path, for the steps of workflows. */
  public Map<String, Planner> planners(String method) {
    return Collections.unmodifiableMap(plannersByMethod.getOrDefault(method, Map.of()));
  }

  private ApiRoutes.Handler changing(String method, String path, Planner planner) {
    plannersByMethod
        .computeIfAbsent(method, _ -> new LinkedHashMap<>())
        .put(path, call -> KubernetesErrors.translating(() -> planner.plan(call)));
    return translating(
        call -> executor.handle(call, ChangeRequest.of(method, path, call), planner.plan(call)));
  }

  private static ApiRoutes.Handler translating(ApiRoutes.Handler handler) {
    return call -> KubernetesErrors.translating(() -> handler.handle(call));
  }
}
