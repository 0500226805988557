package io.upm.runtime.topology;

import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.TopologyReport;
import java.util.List;
import java.util.Optional;

/**
 * Whether a node has its topology's current data, according to the plugin's report. Has no side
 * effects.
 *
 * <p>Readiness alone doesn't show that. A fenced replica is ready, because it matches the spec, and
 * a primary that lacks replicas is not. The route does show it: plugins route no clients to a node
 * that is fenced, empty, diverged or far behind.
 */
public enum NodeFitness {
  /** The node is the only writable one. */
  PRIMARY,
  /** The node is healthy, serves clients and doesn't lag. */
  CURRENT,
  /** The node may lack data or have diverged. */
  UNFIT;

  /** Applies even if the user lets replicas with more lag serve reads. */
  private static final long MAX_LAG_SECONDS = 60;

  private static final String NO_ROLE = "None";

  static NodeFitness of(NodeReport node, TopologyReport report) {
    List<NodeReport> primaries =
        report.nodes().stream()
            .filter(one -> one.route().equals(Optional.of(Route.READWRITE)))
            .toList();
    if (primaries.equals(List.of(node))) {
      return PRIMARY;
    }
    // A plugin need not route clients at all.
    boolean routes = report.nodes().stream().anyMatch(one -> one.route().isPresent());
    boolean serves = routes ? node.route().isPresent() : !node.role().equals(NO_ROLE);
    return node.ready() && serves && node.lagSeconds().orElse(0) <= MAX_LAG_SECONDS
        ? CURRENT
        : UNFIT;
  }
}
