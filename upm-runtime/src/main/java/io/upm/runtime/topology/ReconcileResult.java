package io.upm.runtime.topology;

import io.upm.runtime.topology.catalog.ServiceOptions;
import io.upm.runtime.topology.standby.StandbyMemory;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.TopologyCondition;
import io.upm.spi.topology.TopologyReport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one reconciliation of a topology observed and decided. It holds the spec, which is an object
 * of the plugin's class loader, so it must not outlive the reconciliation.
 *
 * @param spec the spec as the plugin parsed it
 * @param nodes the nodes that were observed
 * @param report the plugin's report about them
 * @param decision the plugin's decision
 * @param services the Services that the topology asks for
 * @param switchingOver whether a planned switchover is interrupting writes
 * @param conditions the conditions that the plugin adds
 */
record ReconcileResult(
    Record spec,
    ObservedNodes nodes,
    TopologyReport report,
    Decision decision,
    ServiceOptions services,
    boolean switchingOver,
    List<TopologyCondition> conditions) {

  ReconcileResult withDecision(Decision other) {
    return new ReconcileResult(spec, nodes, report, other, services, switchingOver, conditions);
  }

  ReconcileResult insteadOfSwitchover(Decision other) {
    return new ReconcileResult(
        spec, nodes, report, other, services, /* switchingOver= */ false, conditions);
  }

  FollowedTopology forFollowers(String kind, Memory memory) {
    return new FollowedTopology(
        kind,
        endpoints(),
        report,
        memory.epoch(),
        phase(memory),
        unreachableNodeNames(),
        memory
            .intent()
            .filter(_ -> switchingOver)
            .flatMap(intent -> nodes.find(intent.target()))
            .map(Node::endpoint));
  }

  FollowedTopology.Phase phase(Memory memory) {
    if (switchingOver) {
      return FollowedTopology.Phase.SWITCHOVER;
    }
    boolean writable =
        report.nodes().stream()
            .anyMatch(node -> node.route().equals(Optional.of(NodeReport.Route.READWRITE)));
    boolean mayStillServe =
        memory.intent().isEmpty()
            && memory.source().flatMap(nodes::find).filter(this::isOnlyUnreachable).isPresent();
    // A standby's proxies have no primary to wait for.
    return writable || mayStillServe || new StandbyMemory(memory).isStandby()
        ? FollowedTopology.Phase.STEADY
        : FollowedTopology.Phase.NO_PRIMARY;
  }

  private boolean isOnlyUnreachable(Node node) {
    return nodes.unreachable().contains(node.name())
        && !node.withdrawn()
        && node.process() != Node.ProcessPhase.ENDED
        && node.process() != Node.ProcessPhase.STARTING;
  }

  /** Returns the nodes without the auxiliary units, to which no client is routed. */
  private Stream<Node> members() {
    return nodes.all().stream().filter(node -> node.attendant().isEmpty());
  }

  List<Endpoint> endpoints() {
    return members().map(Node::endpoint).toList();
  }

  Set<String> unreachableNodeNames() {
    return members()
        .map(Node::name)
        .filter(nodes.unreachable()::contains)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns all nodes whose changes should trigger a reconciliation, including auxiliary units. */
  Set<String> nodeNames() {
    return nodes.all().stream().map(Node::name).collect(Collectors.toUnmodifiableSet());
  }

  Set<String> managedNodeNames() {
    return members().filter(Node::managed).map(Node::name).collect(Collectors.toUnmodifiableSet());
  }

  /** Whether every node has an agent that reports it ready, and there is nothing to do. */
  boolean isHealthyAndIdle() {
    // No agent reports the changes that a follower copies, such as new users.
    return report.ready()
        && !nodes.isFollower()
        && !services.standby()
        && decision instanceof Decision.Nothing
        && nodes.all().stream()
            .allMatch(node ->
                node.managed() && node.health().map(health -> health.ready()).orElse(false));
  }
}
