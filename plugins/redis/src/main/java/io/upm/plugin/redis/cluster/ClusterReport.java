package io.upm.plugin.redis.cluster;

import io.upm.plugin.kit.topology.NodeReports;
import io.upm.plugin.redis.Series;
import io.upm.plugin.redis.client.Busy;
import io.upm.plugin.redis.cluster.ClusterSituation.Known;
import io.upm.plugin.redis.cluster.RedisClusterSpec.Place;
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
  private final SeenCluster cluster;

  private ClusterReport(ClusterSituation situation) {
    this.situation = situation;
    List<ClusterGroup> groups =
        ClusterGroup.of(situation.where(one -> !situation.hasLeft(one.member())));
    this.cluster =
        SeenCluster.of(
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
    ClusterTable table = cluster.table();
    if (table.owners().isEmpty()) {
      return Optional.of("no server has slots yet");
    }
    if (!table.unassigned().isEmpty()) {
      return Optional.of("slots %s are unassigned".formatted(table.unassigned()));
    }
    return NodeReports.firstProblem(nodes)
        .or(this::refusing)
        .or(() ->
            situation.facts().isSpreading()
                ? Optional.of("slots are being rebalanced")
                : Optional.empty());
  }

  private Optional<String> refusing() {
    return cluster.servers().stream()
        .filter(one -> one.state().isMaster() && one.belongs() && !one.state().serving())
        .findFirst()
        .map(one ->
            ("%s rejects commands until it knows the owners of all slots and reaches a"
                    + " majority of the masters")
                .formatted(one.name()));
  }

  private String summary() {
    return "%d shards serve all %d slots".formatted(cluster.heads().size(), Slots.COUNT);
  }

  private List<NodeReport> nodes() {
    return situation.members().stream().map(this::node).toList();
  }

  private NodeReport node(Place place) {
    if (situation.hasLeft(place)) {
      return NodeReports.absent(place.name(), true, "");
    }
    return situation
        .known(place.name())
        .map(this::known)
        .orElseGet(() ->
            NodeReports.absent(place.name(), false, told(situation.reading(place.name()).why())));
  }

  private static String told(String why) {
    return Busy.in(why).orElse("unknown: " + why);
  }

  private NodeReport known(Known server) {
    Slots slots = cluster.table().of(server.id());
    boolean takesPart = cluster.servers().contains(server);
    boolean serves = takesPart && server.state().isMaster() && !slots.isEmpty();
    boolean follows = takesPart && !server.state().isMaster();
    Optional<Route> route =
        serves
            ? Optional.of(Route.READWRITE)
            : follows && server.state().linked() ? Optional.of(Route.READONLY) : Optional.empty();
    String problem = takesPart ? problem(server, slots) : "it has not joined the cluster yet";
    return new NodeReport(
        server.name(),
        serves ? SOURCE : follows ? REPLICA : NONE,
        problem.isEmpty(),
        problem,
        OptionalLong.empty(),
        String.valueOf(server.state().offset()),
        route,
        details(server, slots));
  }

  private String problem(Known server, Slots slots) {
    if (!server.belongs()) {
      return slots.isEmpty()
          ? "it is being removed from the cluster"
          : "its %d slots are being migrated to other masters".formatted(slots.count());
    }
    if (cluster.isHead(server)) {
      return slots.isEmpty() ? "it has no slots yet" : "";
    }
    boolean right = cluster.headId(server).filter(server.state()::follows).isPresent();
    if (!right) {
      return "it does not replicate from the master of its shard";
    }
    return server.state().linked()
        ? ""
        : Series.silence(
            server.state().version(), cluster.head(server).map(one -> one.state().version()));
  }

  private Map<String, Object> details(Known server, Slots slots) {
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
