package io.upm.testkit;

import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.TopologyReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Reports of a database with the servers a, b and c, for tests of topologies that follow it. */
public final class FollowedSamples {
  private static final List<String> SERVERS = List.of("a", "b", "c");

  private FollowedSamples() {}

  /**
   * Returns a report in which each server's host is its name, and its port is 1234.
   *
   * @param roles one letter for each server: P for the primary, R for a replica that serves reads,
   *     a dash for one that doesn't, and a question mark for an unreachable one
   */
  public static FollowedTopology of(FollowedTopology.Phase phase, String roles) {
    var nodes = new ArrayList<NodeReport>();
    for (String server : SERVERS) {
      Optional<NodeReport.Route> route =
          switch (roles.charAt(SERVERS.indexOf(server))) {
            case 'P' -> Optional.of(NodeReport.Route.READWRITE);
            case 'R' -> Optional.of(NodeReport.Route.READONLY);
            default -> Optional.empty();
          };
      nodes.add(
          new NodeReport(
              server, "None", route.isPresent(), "", OptionalLong.empty(), "", route, Map.of()));
    }
    return new FollowedTopology(
        "Sample",
        SERVERS.stream().map(name -> new Endpoint(name, name, 1234)).toList(),
        new TopologyReport(nodes, true, roles),
        1,
        phase,
        SERVERS.stream()
            .filter(name -> roles.charAt(SERVERS.indexOf(name)) == '?')
            .collect(Collectors.toSet()));
  }

  /** Returns the report of a standby of another cluster. A fenced set has only dashes. */
  public static FollowedTopology standby(String roles) {
    FollowedTopology plain = of(FollowedTopology.Phase.STEADY, roles);
    List<NodeReport> nodes =
        plain.report().nodes().stream()
            .map(node -> plain.unreachable().contains(node.name()) ? node : following(node))
            .toList();
    return new FollowedTopology(
        plain.kind(),
        plain.endpoints(),
        new TopologyReport(nodes, true, roles),
        plain.epoch(),
        plain.phase(),
        plain.unreachable());
  }

  private static NodeReport following(NodeReport node) {
    return new NodeReport(
        node.name(),
        node.role(),
        node.ready(),
        node.problem(),
        node.lagSeconds(),
        node.position(),
        node.route(),
        Map.of("standbyOf", "s3://backups/east/db/"));
  }
}
