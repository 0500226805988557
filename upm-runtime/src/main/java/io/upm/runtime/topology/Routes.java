package io.upm.runtime.topology;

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
 * Where clients are to be sent.
 *
 * <p>A node that could not be read has no observed role. It keeps the route that it had, as an
 * unreachable observer must not stop a healthy database; whether it can serve is for its own
 * readiness to say. What it does not keep is being the one for writes while another node is, or is
 * to be.
 *
 * @param observed route of each node that has one
 * @param unread nodes that could not be read
 * @param cutOff whether not one node could be read
 * @param next while no node takes writes: the one that is to take them next, be it the one that
 *     took them last or its successor
 */
record Routes(
    Map<String, Route> observed, Set<String> unread, boolean cutOff, Optional<String> next) {
  Routes {
    observed = Map.copyOf(observed);
    unread = Set.copyOf(unread);
  }

  /**
   * @param source the one that is remembered as taking writes, or named as its successor
   * @param underWay whether something is being done about it. One that answers and takes no writes
   *     is led to only as long as that is so: it may be a server without its data
   */
  static Routes of(
      TopologyReport report, Set<String> unread, Optional<String> source, boolean underWay) {
    var observed = new TreeMap<String, Route>();
    for (NodeReport node : report.nodes()) {
      node.route().ifPresent(route -> observed.put(node.name(), route));
    }
    Optional<String> next =
        source
            .filter(name -> report.nodes().stream().anyMatch(node -> node.name().equals(name)))
            .filter(name -> !observed.containsValue(Route.READWRITE))
            .filter(name -> underWay || unread.contains(name));
    return new Routes(observed, unread, unread.size() >= report.nodes().size(), next);
  }

  /** The successor that an intent names, unless it is held up; else the remembered source. */
  static Optional<String> writer(Memory memory, boolean paused) {
    return memory
        .intent()
        .filter(_ -> !paused)
        .map(intent -> intent.notes().get(Intent.SUCCESSOR))
        .or(memory::source);
  }

  /** Whether any node is seen to take writes. */
  boolean served() {
    return observed.containsValue(Route.READWRITE);
  }

  /** The route of a Pod that has had the given one so far. */
  Optional<Route> ofPod(String node, Optional<Route> current) {
    Route route = observed.get(node);
    if (route != null) {
      return Optional.of(route);
    }
    boolean displaced =
        current.filter(Route.READWRITE::equals).isPresent()
            && (served() || next.filter(name -> !name.equals(node)).isPresent());
    return unread.contains(node) && !displaced ? current : Optional.empty();
  }

  /**
   * The route of a node without a Pod. No kubelet looks after its readiness, so one that serves
   * reads keeps its route only when it is the observer that is cut off.
   */
  Optional<Route> ofExternal(String node, Optional<Route> current) {
    if (next.filter(node::equals).isPresent()
        && current.filter(Route.READWRITE::equals).isPresent()) {
      return current;
    }
    Optional<Route> route = ofPod(node, current);
    boolean onlyReads = route.filter(Route.READONLY::equals).isPresent();
    return onlyReads && unread.contains(node) && !cutOff ? Optional.empty() : route;
  }
}
