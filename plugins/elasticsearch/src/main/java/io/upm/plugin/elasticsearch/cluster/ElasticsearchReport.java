package io.upm.plugin.elasticsearch.cluster;

import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyReport;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reports the units' roles and readiness, and routes clients to the ready units of the recorded
 * cluster. It does no I/O.
 */
record ElasticsearchReport(ElasticsearchSituation situation) {
  static final List<String> ROLES = List.of("Master", "MasterEligible", "Member", "None");

  /**
   * The status detail with a node's number of shards. It is only present while the cluster has an
   * elected master, which {@link MasterOutage} relies on.
   */
  static final String SHARDS = "shards";

  TopologyReport report() {
    List<NodeReport> nodes = situation.units().stream().map(this::nodeReport).toList();
    Optional<String> problem =
        new ElasticsearchDecide(situation)
            .next()
            .flatMap(this::describe)
            .or(() ->
                nodes.stream()
                    .filter(node -> !node.ready())
                    .map(node -> node.name() + ": " + node.problem())
                    .findFirst())
            .or(() ->
                situation
                    .clusterState()
                    .filter(clusterState -> clusterState.health().equals("red"))
                    .map(this::summary));
    return new TopologyReport(
        nodes,
        problem.isEmpty(),
        problem.orElseGet(() -> summary(situation.clusterState().orElseThrow())));
  }

  private Optional<String> describe(Decision decision) {
    return switch (decision) {
      case Decision.WaitFor wait -> Optional.of("UPM waits until " + wait.predicate());
      case Decision.Perform(Step step) -> Optional.of(step.reason());
      case Decision.Call call -> Optional.of(call.node() + ": " + call.reason());
      case Decision.Remember remember -> Optional.of(remember.reason());
      default -> Optional.empty();
    };
  }

  private String summary(ClusterState clusterState) {
    return "Health is %s with %s %s, and the master is %s"
            .formatted(
                clusterState.health(),
                clusterState.nodes().size(),
                clusterState.nodes().size() == 1 ? "node" : "nodes",
                clusterState.voting().master())
        + clusterState
            .unassignedReason()
            .or(clusterState::runningOperation)
            .map("; "::concat)
            .orElse("")
        + (situation.spec().drain()
            ? ". This UnitSet has no shard and no vote, so it can be deleted"
            : "");
  }

  private NodeReport nodeReport(String unit) {
    Optional<String> problem = problem(unit);
    // A server keeps running while its agent is upgraded, so a unit whose agent doesn't answer
    // keeps its clients.
    boolean serves =
        situation.belongsToRecordedCluster(unit)
            && situation.agentHealth(unit).map(Health::ready).orElse(true)
            && situation.stayingUnits().contains(unit);
    var details = new HashMap<String, Object>();
    details.put(NodeReport.NEEDED, new RestartGuard(situation).restartBlocker(unit).orElse(""));
    situation
        .clusterState()
        .ifPresent(clusterState -> details.put(SHARDS, clusterState.shardsOn(unit).size()));
    for (String fact :
        List.of(ElasticsearchSituation.CLUSTER_UUID, ElasticsearchSituation.RECOVERED_FROM)) {
      situation.memory().fact(fact).ifPresent(uuid -> details.put(fact, uuid));
    }
    return new NodeReport(
        unit,
        role(unit),
        problem.isEmpty(),
        problem.orElse(""),
        OptionalLong.empty(),
        "",
        serves ? Optional.of(NodeReport.Route.READWRITE) : Optional.empty(),
        details);
  }

  private String role(String unit) {
    return situation
        .clusterState()
        .filter(clusterState -> clusterState.nodes().contains(unit))
        .map(ClusterState::voting)
        .map(voting ->
            voting.master().equals(unit)
                ? "Master"
                : voting.masterEligible().contains(unit) ? "MasterEligible" : "Member")
        .orElse("None");
  }

  private Optional<String> problem(String unit) {
    if (!situation.stayingUnits().contains(unit)) {
      return Optional.of("The node is leaving");
    }
    if (situation.hasForeignData(unit)) {
      return Optional.of("The volume belongs to another cluster");
    }
    if (!situation.isReady(unit)) {
      return situation
          .agentHealth(unit)
          .map(Health::reason)
          .filter(reason -> !reason.isEmpty())
          .or(() -> Optional.of("The agent reports no ready node"));
    }
    return role(unit).equals("None")
        ? Optional.of("The node is not known to be in the cluster")
        : Optional.empty();
  }
}
