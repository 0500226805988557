package io.upm.runtime.topology;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.TopologyReport;
import java.util.List;
import java.util.Optional;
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
 * @param switchingOver whether a planned change interrupts writes
 */
record Finding(
    Record spec,
    ReachedNodes nodes,
    TopologyReport report,
    Decision decision,
    ServiceOptions services,
    boolean switchingOver) {
  /** The same, with another decision. */
  Finding with(Decision other) {
    return new Finding(spec, nodes, report, other, services, switchingOver);
  }

  FollowedTopology forFollowers(String kind, Memory memory) {
    return new FollowedTopology(kind, endpoints(), report, memory.epoch(), phase(memory), unread());
  }

  private FollowedTopology.Phase phase(Memory memory) {
    if (switchingOver) {
      return FollowedTopology.Phase.SWITCHOVER;
    }
    boolean writable =
        report.nodes().stream()
            .anyMatch(node -> node.route().equals(Optional.of(NodeReport.Route.READWRITE)));
    boolean mayStillServe =
        memory.intent().isEmpty()
            && memory.source().flatMap(nodes::find).filter(this::isOnlyUnreachable).isPresent();
    return writable || mayStillServe
        ? FollowedTopology.Phase.STEADY
        : FollowedTopology.Phase.NO_PRIMARY;
  }

  private boolean isOnlyUnreachable(Node node) {
    return nodes.unread().contains(node.name())
        && !node.withdrawn()
        && node.process() != Node.ProcessPhase.ENDED
        && node.process() != Node.ProcessPhase.STARTING;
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
    // No agent reports the changes that a follower copies, such as new users.
    return report.ready()
        && !nodes.isFollower()
        && decision instanceof Decision.Nothing
        && nodes.all().stream()
            .allMatch(node ->
                node.managed() && node.health().map(health -> health.ready()).orElse(false));
  }
}
