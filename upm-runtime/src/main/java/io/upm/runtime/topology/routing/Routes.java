package io.upm.runtime.topology.routing;

import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.TopologyReport;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides which nodes get reads and writes.
 *
 * <p>An unreachable node has no observed role. It keeps its previous route, because a runtime that
 * is cut off must not stop a healthy database. The node's own readiness decides whether it serves.
 * It does lose the read-write route when another node is, or is about to be, the primary.
 *
 * @param observed the route of each node that has one
 * @param unreachable the nodes that could not be read
 * @param noneReachable whether no node could be read
 * @param nextPrimary while there is no primary, the node that is expected to be next: the old
 *     primary or its successor
 */
public record Routes(
    Map<String, Route> observed,
    Set<String> unreachable,
    boolean noneReachable,
    Optional<String> nextPrimary) {
  public Routes {
    observed = Map.copyOf(observed);
    unreachable = Set.copyOf(unreachable);
  }

  /**
   * Derives the routes from a report.
   *
   * @param source the primary in the memory, or its named successor
   * @param primaryChanging whether a change of primary is in progress. A source that is reachable
   *     but read-only gets writes only during one, because it may be a server that has lost its
   *     data
   */
  public static Routes of(
      TopologyReport report,
      Set<String> unreachable,
      Optional<String> source,
      boolean primaryChanging) {
    var observed = new TreeMap<String, Route>();
    for (NodeReport node : report.nodes()) {
      node.route().ifPresent(route -> observed.put(node.name(), route));
    }
    Optional<String> nextPrimary =
        source
            .filter(name -> report.nodes().stream().anyMatch(node -> node.name().equals(name)))
            .filter(name -> !observed.containsValue(Route.READWRITE))
            .filter(name -> primaryChanging || unreachable.contains(name));
    return new Routes(
        observed, unreachable, unreachable.size() >= report.nodes().size(), nextPrimary);
  }

  /**
   * Returns the intent's successor, or the primary in the memory if there is none or it is paused.
   */
  public static Optional<String> intendedPrimary(Memory memory, boolean paused) {
    return memory
        .intent()
        .filter(_ -> !paused)
        .map(intent -> intent.notes().get(Intent.SUCCESSOR))
        .or(memory::source);
  }

  /** Whether any node was observed to be writable. */
  public boolean hasPrimary() {
    return observed.containsValue(Route.READWRITE);
  }

  /** Returns the route of a Pod, given its current one. */
  Optional<Route> ofPod(String node, Optional<Route> current) {
    Route route = observed.get(node);
    if (route != null) {
      return Optional.of(route);
    }
    boolean displaced =
        current.filter(Route.READWRITE::equals).isPresent()
            && (hasPrimary() || nextPrimary.filter(name -> !name.equals(node)).isPresent());
    return unreachable.contains(node) && !displaced ? current : Optional.empty();
  }

  /**
   * Returns the route of a node without a Pod. No kubelet checks its readiness, so an unreachable
   * replica keeps its route only if no node is reachable, which suggests that the runtime is cut
   * off.
   */
  public Optional<Route> ofExternal(String node, Optional<Route> current) {
    if (nextPrimary.filter(node::equals).isPresent()
        && current.filter(Route.READWRITE::equals).isPresent()) {
      return current;
    }
    Optional<Route> route = ofPod(node, current);
    boolean onlyReads = route.filter(Route.READONLY::equals).isPresent();
    return onlyReads && unreachable.contains(node) && !noneReachable ? Optional.empty() : route;
  }
}
