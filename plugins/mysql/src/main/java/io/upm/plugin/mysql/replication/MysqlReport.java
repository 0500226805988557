package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.NodeReports;
import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.Channel.Receiver;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.replication.MysqlSituation.ReachableServer;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.TopologyReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Builds the status and the routing of a replication topology, only from what was observed. */
final class MysqlReport {
  static final String SOURCE = "Source";
  static final String REPLICA = "Replica";
  static final String NONE = NodeReports.NO_ROLE;

  private final MysqlSituation situation;
  private final Optional<ReachableServer> source;
  private final ReadReplicas readers;

  private MysqlReport(MysqlSituation situation) {
    this.situation = situation;
    this.source =
        situation.memory().source().flatMap(situation::known).filter(this::hasRecordedUuid);
    this.readers = new ReadReplicas(situation, source);
  }

  static TopologyReport report(MysqlSituation situation) {
    return new MysqlReport(situation).build();
  }

  /** A server with another data directory at the source's address is not the source. */
  private boolean hasRecordedUuid(ReachableServer server) {
    return situation.recordedSourceUuid().filter(uuid -> !uuid.equals(server.uuid())).isEmpty();
  }

  private TopologyReport build() {
    List<NodeReport> nodes =
        situation.reports(this::reportServer).stream().map(this::withFencingObstacle).toList();
    boolean writable = NodeReports.anyTakesWrites(nodes);
    boolean sourceAsDesired = source.filter(situation::mayStaySource).isPresent();
    boolean ready = writable && sourceAsDesired && nodes.stream().allMatch(NodeReport::ready);
    return new TopologyReport(nodes, ready, message(nodes, writable, sourceAsDesired));
  }

  private NodeReport withFencingObstacle(NodeReport node) {
    return MysqlSpecRules.needsReplica(situation.spec(), node.name())
        ? node.withDetails(
            Map.of(
                NodeReport.FENCING_OBSTACLE,
                "No other replica could acknowledge writes. Add a unit, or use the mode rpl_async."))
        : node;
  }

  private String message(List<NodeReport> nodes, boolean writable, boolean sourceAsDesired) {
    if (!writable) {
      return situation
          .unknownSource()
          .map("the state of source %s is unknown"::formatted)
          .orElse("no server is writable");
    }
    if (!sourceAsDesired) {
      return "the source is %s, but the spec prefers %s"
          .formatted(source.map(ReachableServer::name).orElse(""), situation.preferredSource());
    }
    return NodeReports.firstProblem(nodes).orElseGet(this::healthyMessage);
  }

  private String healthyMessage() {
    String preferred = situation.preferredSource();
    return source
        .map(ReachableServer::name)
        .filter(name -> !name.equals(preferred))
        .map(name -> "all servers are healthy; %s stays the source".formatted(name))
        .orElse("all servers are healthy");
  }

  private NodeReport reportServer(ReachableServer server) {
    if (source.filter(one -> one.name().equals(server.name())).isPresent()) {
      return reportSource(server);
    }
    return server.member().isolated() ? reportIsolated(server) : reportReplica(server);
  }

  private NodeReport reportSource(ReachableServer server) {
    boolean writable = server.state().isWritable();
    String problem =
        CrashedServers.distrustReason(situation, server)
            .map(distrustReason ->
                distrustReason
                    + (writable
                        ? "; switch over to another server, so that this one is re-cloned"
                        : "; it stays read-only"))
            .orElse(writable ? semiSyncProblem(server) : "it is read-only");
    return node(
        server,
        SOURCE,
        problem,
        writable ? Optional.of(Route.READWRITE) : Optional.empty(),
        OptionalLong.empty());
  }

  private String semiSyncProblem(ReachableServer server) {
    MysqlServerState state = server.state();
    if (!situation.semiSync()) {
      return state.semiSync().sourceEnabled() ? "its commits wait for replicas" : "";
    }
    if (!state.semiSync().sourceEnabled()) {
      return "its commits do not wait for replicas";
    }
    if (!state.semiSync().sourceActive()) {
      return "it fell back to asynchronous: its commits do not wait for replicas";
    }
    if (!StuckCommits.holders(situation, server).isEmpty()) {
      return StuckCommits.PROBLEM;
    }
    int needed = state.semiSync().requiredAcks();
    boolean tooFew =
        state.semiSync().clients() < needed
            || state.semiSync().waiting() > 0 && countAcknowledging() < needed;
    return tooFew
        ? ("its commits are blocked: they need acknowledgements from %d replicas, and"
                + " fewer are connected")
            .formatted(needed)
        : "";
  }

  /** Counts by the replicas' own state, because the source notices a disconnected replica later. */
  private int countAcknowledging() {
    return situation
        .where(server ->
            server.state().semiSync().replicaActive()
                && server.hasChannel(channel -> channel.receiver() == Receiver.YES))
        .size();
  }

  private boolean hasNoSpareReplica() {
    return source
        .map(server -> server.state().semiSync())
        .filter(
            semiSync -> semiSync.sourceActive() && countAcknowledging() <= semiSync.requiredAcks())
        .isPresent();
  }

  private NodeReport reportIsolated(ReachableServer server) {
    String problem =
        server.state().isReadOnly()
            ? server.hasChannel(Channel::isActive) ? "it is isolated and still replicates" : ""
            : "it is isolated and still writable";
    return node(server, NONE, problem, Optional.empty(), OptionalLong.empty());
  }

  private NodeReport reportReplica(ReachableServer server) {
    if (source.isEmpty()) {
      String problem =
          situation
              .unknownSource()
              .map("the state of its source %s is unknown"::formatted)
              .orElse("it has no reachable source");
      return node(server, NONE, problem, readRoute(server), server.state().lagSeconds());
    }
    var replication = ReplicaHealth.of(situation, source.get(), server);
    OptionalLong lag = server.state().lagSeconds();
    String problem = problem(server, replication, lag);
    return node(
        server, replication.isConfigured() ? REPLICA : NONE, problem, readRoute(server), lag);
  }

  private String problem(ReachableServer server, ReplicaHealth replication, OptionalLong lag) {
    if (!server.state().isReadOnly()) {
      return "it is writable but is not the source";
    }
    return replication
        .blocker()
        .map(Blocker::problem)
        .or(() ->
            CrashedServers.distrustReason(situation, server)
                .map(distrustReason ->
                    distrustReason
                        + "; it serves no reads and can't take over until it is re-cloned"))
        .or(replication::transientProblem)
        .orElseGet(() ->
            readers.seeding().names().contains(server.name())
                ? SeedingReplicas.PROBLEM
                : readers.lagging().problem(server.name(), lag));
  }

  private Optional<Route> readRoute(ReachableServer server) {
    return readers.servesReads(server) ? Optional.of(Route.READONLY) : Optional.empty();
  }

  private NodeReport node(
      ReachableServer server,
      String role,
      String problem,
      Optional<Route> route,
      OptionalLong lag) {
    return new NodeReport(
        server.name(),
        role,
        problem.isEmpty(),
        problem,
        lag,
        server.executed().toString(),
        route,
        details(server.state(), role));
  }

  private Map<String, Object> details(MysqlServerState state, String role) {
    var details = new TreeMap<String, Object>();
    details.put("readonly", state.readOnly());
    details.put("superReadonly", state.superReadOnly());
    details.put("version", state.identity().version());
    if (state.semiSync().loaded()) {
      details.put(
          "semiSync",
          role.equals(SOURCE) ? state.semiSync().sourceActive() : state.semiSync().replicaActive());
    }
    if (role.equals(REPLICA) && state.semiSync().replicaActive() && hasNoSpareReplica()) {
      details.put(NodeReport.BLOCKS_COMMITS, true);
    }
    state.channel().ifPresent(channel -> details(channel, details));
    return details;
  }

  private static void details(Channel channel, Map<String, Object> details) {
    details.put("sourceHost", channel.source().host());
    details.put("sourcePort", channel.source().port());
    details.put("replicaIO", channel.receiver().text());
    details.put("replicaSQL", channel.applier() ? "Yes" : "No");
    channel.lagSeconds().ifPresent(lag -> details.put("secondsBehindSource", lag));
  }
}
