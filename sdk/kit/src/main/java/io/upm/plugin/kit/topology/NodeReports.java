package io.upm.plugin.kit.topology;

import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.NodeReport.Route;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Helpers that the reports of all topologies share. */
public final class NodeReports {
  /** The role of a node that has none, or is unknown. */
  public static final String NO_ROLE = "None";

  private NodeReports() {}

  /**
   * Returns the report of a node that wasn't observed. It has no role and no route.
   *
   * @param ready true if the topology doesn't need the node
   */
  public static NodeReport absent(String name, boolean ready, String problem) {
    return new NodeReport(
        name, NO_ROLE, ready, problem, OptionalLong.empty(), "", Optional.empty(), Map.of());
  }

  /**
   * Returns the name and problem of the first node that isn't ready, for the topology's message.
   */
  public static Optional<String> firstProblem(List<NodeReport> nodes) {
    return nodes.stream()
        .filter(node -> !node.ready())
        .findFirst()
        .map(node -> "%s: %s".formatted(node.name(), node.problem()));
  }

  /** Whether writes are routed to any of the nodes. */
  public static boolean anyTakesWrites(List<NodeReport> nodes) {
    return nodes.stream().anyMatch(node -> node.route().equals(Optional.of(Route.READWRITE)));
  }
}
