package io.upm.runtime.topology;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.TopologyReport;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one look at a topology found. Holds an object of the plugin, its spec, so it lives no longer
 * than the look.
 *
 * @param spec as the plugin reads it
 * @param nodes the nodes that were observed
 * @param report what is told of them
 * @param decision what is to be done
 * @param services the Services that it asks for
 */
record Finding(
    Record spec,
    ReachedNodes nodes,
    TopologyReport report,
    Decision decision,
    ServiceOptions services) {
  /** The same, with another decision. */
  Finding with(Decision other) {
    return new Finding(spec, nodes, report, other, services);
  }

  FollowedTopology forFollowers(String kind, long epoch) {
    return new FollowedTopology(kind, endpoints(), report, epoch);
  }

  /** Without attendants: no client is sent to those. */
  private Stream<Node> members() {
    return nodes.all().stream().filter(node -> node.attendant().isEmpty());
  }

  List<Endpoint> endpoints() {
    return members().map(Node::endpoint).toList();
  }

  /** Members that could not be read. */
  Set<String> unread() {
    return members()
        .map(Node::name)
        .filter(nodes.unread()::contains)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** All whose news concern the topology. */
  Set<String> names() {
    return nodes.all().stream().map(Node::name).collect(Collectors.toUnmodifiableSet());
  }

  Set<String> managed() {
    return members().filter(Node::managed).map(Node::name).collect(Collectors.toUnmodifiableSet());
  }

  /** Whether every node has an agent that says it is well, and there is nothing to do. */
  boolean calm() {
    return report.ready()
        && decision instanceof Decision.Nothing
        && nodes.all().stream()
            .allMatch(node ->
                node.managed() && node.health().map(health -> health.ready()).orElse(false));
  }
}
