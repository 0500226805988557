package io.upm.runtime.topology;

import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.TopologyReport;
import java.util.List;
import java.util.Optional;

/**
 * Whether a node has the current data of its topology, judged by its plugin's report. Pure.
 *
 * <p>Readiness alone doesn't tell. A fenced replica is ready, because it does what the spec wants,
 * and a primary that lacks replicas is not. The route does: plugins send no clients to a node that
 * is fenced, empty, diverged or far behind.
 */
public enum NodeFitness {
  /** It is the only node that takes writes. */
  PRIMARY,
  /** It is healthy, serves clients and doesn't lag. */
  CURRENT,
  /** It may lack data, or have other data. */
  UNFIT;

  /** Applies also where the user lets replicas that are further behind serve reads. */
  private static final long MAX_LAG_SECONDS = 60;

  private static final String NO_ROLE = "None";

  static NodeFitness of(NodeReport node, TopologyReport report) {
    List<NodeReport> writers =
        report.nodes().stream()
            .filter(one -> one.route().equals(Optional.of(Route.READWRITE)))
            .toList();
    if (writers.equals(List.of(node))) {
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
