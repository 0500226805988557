package io.upm.testkit;

import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Reading;
import java.util.Map;

/**
 * The nodes of a topology that follows other topologies, for a plugin's tests.
 *
 * @param own its own nodes
 * @param reports the reports of the other topologies, by name; any other topology is unknown
 */
public record FollowingNodes(Nodes own, Map<String, FollowedTopology> reports)
    implements ForwardingNodes {
  public FollowingNodes {
    reports = Map.copyOf(reports);
  }

  @Override
  public Reading<FollowedTopology> report(String topology) {
    FollowedTopology report = reports.get(topology);
    return report == null ? own.report(topology) : Reading.of(report, now());
  }
}
