package io.upm.spi.topology;

import java.util.List;
import java.util.Objects;

/**
 * The reported status of a topology.
 *
 * @param nodes one report for each node of the spec
 * @param ready whether everything is as the spec asks
 * @param message one sentence that says what is missing, or that the topology is healthy
 */
public record TopologyReport(List<NodeReport> nodes, boolean ready, String message) {
  public TopologyReport {
    nodes = List.copyOf(nodes);
    Objects.requireNonNull(message, "message");
  }
}
