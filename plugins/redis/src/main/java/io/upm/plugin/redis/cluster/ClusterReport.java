package io.upm.plugin.redis.cluster;

import io.upm.plugin.kit.topology.NodeReports;
import io.upm.plugin.redis.RedisReleaseSeries;
import io.upm.plugin.redis.client.BusyReply;
import io.upm.plugin.redis.cluster.ClusterSituation.ReachableServer;
import io.upm.plugin.redis.cluster.RedisClusterSpec.ShardMember;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.TopologyReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Builds the status and the client routes from observed state only. Has no side effects. */
final class ClusterReport {
  static final String SOURCE = "Source";
  static final String REPLICA = "Replica";
  static final String NONE = NodeReports.NO_ROLE;

  private final ClusterSituation situation;
  private final ClusterView cluster;

  private ClusterReport(ClusterSituation situation) {
    this.situation = situation;
    List<ClusterGroup> groups =
        ClusterGroup.of(situation.where(server -> !situation.hasLeft(server.member())));
    this.cluster =
        ClusterView.of(
            situation, groups.isEmpty() ? new ClusterGroup(List.of()) : groups.getFirst());
  }

  static TopologyReport report(ClusterSituation situation) {
    var report = new ClusterReport(situation);
    List<NodeReport> nodes = report.nodes();
    Optional<String> problem = report.problem(nodes);
    return new TopologyReport(nodes, problem.isEmpty(), problem.orElseGet(report::summary));
  }

  /** Describes the first difference from the spec. */
  static Optional<String> problem(ClusterSituation situation) {
    var report = new ClusterReport(situation);
    return report.problem(report.nodes());
  }

  private Optional<String> problem(List<NodeReport> nodes) {
    SlotOwnership table = cluster.table();
    if (table.owners().isEmpty()) {
      return Optional.of("no server has slots yet");
    }
    if (!table.unassigned().isEmpty()) {
      return Optional.of("slots %s are unassigned".formatted(table.unassigned()));
    }
    return NodeReports.firstProblem(nodes)
        .or(this::clusterDownProblem)
        .or(() ->
            situation.facts().isRebalancing()
                ? Optional.of("slots are being rebalanced")
                : Optional.empty());
  }

  private Optional<String> clusterDownProblem() {
    return cluster.servers().stream()
        .filter(
            server -> server.state().isMaster() && server.belongs() && !server.state().serving())
        .findFirst()
        .map(server ->
            ("%s rejects commands until it knows the owners of all slots and reaches a"
                    + " majority of the masters")
                .formatted(server.name()));
  }

  private String summary() {
    return "%d shards serve all %d slots".formatted(cluster.masters().size(), Slots.COUNT);
  }

  private List<NodeReport> nodes() {
    return situation.members().stream().map(this::node).toList();
  }

  private NodeReport node(ShardMember member) {
    if (situation.hasLeft(member)) {
      return NodeReports.absent(member.name(), true, "");
    }
    return situation
        .known(member.name())
        .map(this::reportReachable)
        .orElseGet(() ->
            NodeReports.absent(
                member.name(), false, describeUnreachable(situation.reading(member.name()).why())));
  }

  private static String describeUnreachable(String reason) {
    return BusyReply.findIn(reason).orElse("its state is unknown: " + reason);
  }

  private NodeReport reportReachable(ReachableServer server) {
    Slots slots = cluster.table().of(server.id());
    boolean joined = cluster.servers().contains(server);
    boolean serves = joined && server.state().isMaster() && !slots.isEmpty();
    boolean isReplica = joined && !server.state().isMaster();
    Optional<Route> route =
        serves
            ? Optional.of(Route.READWRITE)
            : isReplica && server.state().linkUp() ? Optional.of(Route.READONLY) : Optional.empty();
    String problem = joined ? problem(server, slots) : "it has not joined the cluster yet";
    return new NodeReport(
        server.name(),
        serves ? SOURCE : isReplica ? REPLICA : NONE,
        problem.isEmpty(),
        problem,
        OptionalLong.empty(),
        String.valueOf(server.state().offset()),
        route,
        details(server, slots));
  }

  private String problem(ReachableServer server, Slots slots) {
    if (!server.belongs()) {
      return slots.isEmpty()
          ? "it is being removed from the cluster"
          : "its %d slots are being migrated to other masters".formatted(slots.count());
    }
    if (cluster.isShardMaster(server)) {
      return slots.isEmpty() ? "it has no slots yet" : "";
    }
    boolean hasRightMaster =
        cluster.shardMasterId(server).filter(server.state()::isReplicaOf).isPresent();
    if (!hasRightMaster) {
      return "it does not replicate from the master of its shard";
    }
    return server.state().linkUp()
        ? ""
        : RedisReleaseSeries.describeLinkDown(
            server.state().version(),
            cluster.shardMaster(server).map(one -> one.state().version()));
  }

  private Map<String, Object> details(ReachableServer server, Slots slots) {
    var details = new TreeMap<String, Object>();
    details.put("id", server.id());
    details.put("version", server.state().version());
    details.put("readonly", !server.state().isMaster());
    details.put("slots", slots.toString());
    details.put("configEpoch", server.state().self().epoch());
    server.member().shard().ifPresent(shard -> details.put("shard", shard));
    server
        .state()
        .self()
        .master()
        .ifPresent(master -> details.put("masterRef", situation.nameOf(master)));
    return details;
  }
}
