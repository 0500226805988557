package io.upm.hub.workflows.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.RequestFields;
import io.upm.hub.fleet.ClusterFleet;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.PlannedChange;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Calls the hub's routes for the steps of workflows, in this process.
 *
 * <p>The route is chosen from the path as the file has it, before any reference is replaced. A
 * value only ever becomes a parameter of that route, so no value can select another route.
 */
public record StepRoutes(ClusterRoutes routes, ClusterFleet fleet)
    implements WorkflowParser.Routes {
  /** It streams, and its lines are not meant for a ticket. */
  private static final String LOGS = ClusterRoutes.UNIT_SET + "/units/{unit}/logs";

  /**
   * A request with its route and values.
   *
   * @param route the path as in {@code openapi.yaml}
   */
  public record Call(
      String method,
      String route,
      Map<String, String> pathParameters,
      Map<String, String> query,
      JsonNode body) {
    /** Returns empty if the route has no such parameter. */
    public String parameter(String name) {
      return pathParameters.getOrDefault(name, "");
    }

    /** Returns the path for people to read. It is not escaped. */
    public String path() {
      return "/"
          + String.join(
              "/",
              segmentsOf(route).stream()
                  .map(part -> isParameter(part) ? parameter(nameOf(part)) : part)
                  .toList());
    }

    private ApiCall by(Caller caller) {
      return new ApiCall(
          caller, pathParameters, query, Map.of(), body.deepCopy(), caller.address());
    }

    /** The body may have passwords. */
    @Override
    public String toString() {
      return method + " " + path();
    }
  }

  @Override
  public boolean has(String method, String path) {
    return path.startsWith("/")
        && !path.replaceAll("\\$\\{[^}]*}", "").contains("?")
        && routeOf(method, segmentsOf(path)).isPresent();
  }

  /**
   * Replaces the references of a request.
   *
   * @throws ApiProblem if a value is absent, or there is no such route
   */
  public Call resolve(Workflow.Request request, Template.Scope scope) {
    String method = Template.requiredText(request.method(), scope);
    boolean literal = !request.path().startsWith("/");
    List<String> segments =
        literal
            ? segmentsOf(Template.requiredText(request.path(), scope)).stream()
                .map(StepRoutes::decode)
                .toList()
            : segmentsOf(request.path());
    String route =
        routeOf(method, segments)
            .orElseThrow(
                () -> ApiProblem.notFound("The route", method + " /" + String.join("/", segments)));
    var parameters = new HashMap<String, String>();
    List<String> parts = segmentsOf(route);
    for (int index = 0; index < parts.size(); index++) {
      if (isParameter(parts.get(index))) {
        String name = nameOf(parts.get(index));
        String value =
            literal ? segments.get(index) : Template.requiredText(segments.get(index), scope);
        // An empty project would mean all projects.
        if (value.isBlank()) {
          throw ApiProblem.invalid(name, "The path of a step needs a value for it.");
        }
        parameters.put(name, value);
      }
    }
    JsonNode query = HubJson.object().set("query", Template.resolve(request.query(), scope));
    return new Call(
        method,
        route,
        parameters,
        RequestFields.of(query, "").textMap("query"),
        Template.resolve(request.body(), scope));
  }

  /**
   * Returns the answer of a GET route as JSON.
   *
   * @throws ApiProblem as the route does; with {@code NOT_FOUND} only if the cluster has answered
   */
  public JsonNode read(Call call, Caller caller) {
    requireCluster(call, caller);
    Object json =
        Objects.requireNonNull(routes.readers().get(call.route())).handle(call.by(caller)).json();
    return json == null ? TextNode.valueOf("") : HubJson.MAPPER.valueToTree(json);
  }

  public PlannedChange plan(Call call, Caller caller) {
    requireCluster(call, caller);
    return Objects.requireNonNull(routes.planners(call.method()).get(call.route()))
        .plan(call.by(caller));
  }

  /** A cluster that is unknown must not look like an object that was deleted. */
  private void requireCluster(Call call, Caller caller) {
    String name = call.parameter("cluster");
    if (!name.isEmpty()) {
      requireCluster(name, caller);
    }
  }

  public void requireCluster(String name, Caller caller) {
    try {
      fleet.require(name);
    } catch (ApiProblem unknown) {
      // A run waits, because another replica may know the cluster already.
      throw new ApiProblem(
          caller.approval() == null
              ? ApiProblem.Reason.INVALID
              : ApiProblem.Reason.CLUSTER_UNAVAILABLE,
          unknown.detail() + " The page Clusters lists those that the hub manages.");
    }
  }

  /** Of several routes that match, the one with the fewest parameters wins. */
  private Optional<String> routeOf(String method, List<String> segments) {
    Set<String> paths =
        method.equals("GET") ? routes.readers().keySet() : routes.planners(method).keySet();
    return paths.stream()
        .filter(path -> !path.equals(LOGS) && matches(segmentsOf(path), segments))
        .min(
            Comparator.comparingLong(
                path -> segmentsOf(path).stream().filter(StepRoutes::isParameter).count()));
  }

  private static boolean matches(List<String> route, List<String> segments) {
    return route.size() == segments.size()
        && IntStream.range(0, route.size())
            .allMatch(index ->
                isParameter(route.get(index))
                    ? !segments.get(index).isEmpty()
                    : route.get(index).equals(segments.get(index)));
  }

  /** Splits at the slashes that are not within a reference. */
  static List<String> segmentsOf(String path) {
    return Arrays.stream(path.split("/(?![^{}]*})", -1)).skip(1).toList();
  }

  private static String decode(String segment) {
    try {
      return URLDecoder.decode(segment, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw ApiProblem.notAllowed("path", segment, "a path that is escaped as in a URL");
    }
  }

  private static boolean isParameter(String segment) {
    return segment.startsWith("{");
  }

  private static String nameOf(String parameter) {
    return parameter.substring(1, parameter.length() - 1);
  }
}
