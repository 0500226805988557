package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.topology.NodeReports;
import io.upm.plugin.redis.RedisReleaseSeries;
import io.upm.plugin.redis.client.BusyReply;
import io.upm.plugin.redis.replication.RedisSituation.ReachableServer;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.TopologyReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Builds the status and the client routes from observed state only. Has no side effects. */
final class RedisReport {
  static final String SOURCE = "Source";
  static final String REPLICA = "Replica";
  static final String NONE = NodeReports.NO_ROLE;

  private final RedisSituation situation;
  private final Optional<ReachableServer> source;

  private RedisReport(RedisSituation situation) {
    this.situation = situation;
    this.source =
        situation
            .memory()
            .source()
            .flatMap(situation::known)
            .filter(one -> situation.facts().isSourceRun(one) && one.state().isMaster());
  }

  static TopologyReport report(RedisSituation situation) {
    return new RedisReport(situation).build();
  }

  private TopologyReport build() {
    List<NodeReport> nodes =
        situation
            .reports(
                this::reportReachable,
                why -> BusyReply.findIn(why).orElse("its state is unknown: " + why))
            .stream()
            .map(node -> node.withDetails(obstacles()).withDetails(clientSettings(node)))
            .toList();
    boolean ready = source.isPresent() && nodes.stream().allMatch(NodeReport::ready);
    return new StandaloneSentinels(situation)
        .problem()
        .filter(_ -> ready && !SentinelsDuringImport.areReleased(situation))
        .map(problem -> new TopologyReport(nodes, false, problem))
        .orElseGet(() -> new TopologyReport(nodes, ready, message(nodes)));
  }

  private Map<String, String> obstacles() {
    var obstacles = new TreeMap<String, String>();
    boolean external = !situation.hasManagedSentinels() && !situation.spec().sentinel().isEmpty();
    if (external || situation.hasManagedSentinels()) {
      obstacles.put(
          NodeReport.FENCING_OBSTACLE,
          "Sentinels make every server replicate. Stop the unit instead.");
    }
    if (external) {
      obstacles.put(
          NodeReport.SWITCHOVER_OBSTACLE,
          "External Sentinels choose the source. Send SENTINEL FAILOVER to one of them instead.");
    }
    return obstacles;
  }

  /** They are the same for all nodes, so only one has them. */
  private Map<String, String> clientSettings(NodeReport node) {
    List<SentinelTarget> sentinels = situation.observation().sentinelTargets();
    if (sentinels.isEmpty() || !node.name().equals(situation.preferredSource())) {
      return Map.of();
    }
    return Map.of(
        NodeReport.CLIENT_SETTING + "masterName",
        sentinels.getFirst().name(),
        NodeReport.CLIENT_SETTING + "sentinelAddresses",
        sentinels.stream()
            .map(sentinel -> sentinel.at().host() + ":" + sentinel.at().port())
            .sorted()
            .collect(Collectors.joining(",")));
  }

  private String message(List<NodeReport> nodes) {
    if (source.isEmpty()) {
      return situation
          .memory()
          .source()
          .flatMap(name -> situation.busyWith(name).map(busy -> "%s is %s".formatted(name, busy)))
          .or(() -> situation.unknownSource().map("the state of source %s is unknown"::formatted))
          .orElse("no server accepts writes");
    }
    String name = source.get().name();
    return NodeReports.firstProblem(nodes)
        .orElse(
            name.equals(situation.preferredSource())
                ? "all servers match the spec"
                : "the source is %s; the spec prefers %s"
                    .formatted(name, situation.preferredSource()));
  }

  private NodeReport reportReachable(ReachableServer server) {
    if (source.filter(one -> one.name().equals(server.name())).isPresent()) {
      return node(server, SOURCE, replicaShortage(server), Optional.of(Route.READWRITE));
    }
    if (!server.belongs()) {
      return node(
          server,
          NONE,
          server.state().isDetached() ? "" : "it is isolated, but not yet detached",
          Optional.empty());
    }
    boolean replicates =
        source.filter(one -> situation.replicatesFrom(server, one.member())).isPresent();
    return node(
        server,
        replicates ? REPLICA : NONE,
        problem(server, replicates),
        servesReads(server, replicates) ? Optional.of(Route.READONLY) : Optional.empty());
  }

  /**
   * Replicas that UPM can't reach may still be connected to the source, so they count as connected.
   */
  private String replicaShortage(ReachableServer server) {
    int needed = server.state().requiredReplicas();
    long possible =
        situation.replicaCount(server.name())
            - situation
                .where(one ->
                    one.belongs() && !one.name().equals(server.name()) && !one.state().isLinkUp())
                .size();
    return possible < needed
        ? "it rejects writes: it requires %d connected replicas, and has %d"
            .formatted(needed, possible)
        : "";
  }

  private String problem(ReachableServer server, boolean replicates) {
    if (server.state().isMaster()) {
      return RedisDecide.hasUnrelatedData(situation, server)
          ? "it has foreign data, so UPM doesn't change it"
          : "it is writable but is not the source";
    }
    if (server.state().isLoading()) {
      return "it is loading its data";
    }
    if (!replicates) {
      return situation
          .unknownSource()
          .map("the state of its source %s is unknown"::formatted)
          .orElse("it doesn't replicate from the source");
    }
    if (server.state().syncing()) {
      return "a full sync is in progress";
    }
    if (!server.state().isLinkUp()) {
      return RedisReleaseSeries.describeLinkDown(
          server.state().version(), source.map(one -> one.state().version()));
    }
    // A replica can't be promoted until it is in sync.
    return situation.facts().isInSync(server) ? "" : "it is catching up with the source";
  }

  /**
   * While there is no source, in-sync replicas have the newest data, so they keep serving reads.
   */
  private boolean servesReads(ReachableServer server, boolean replicates) {
    if (server.state().isMaster() || server.state().syncing()) {
      return false;
    }
    return replicates
        ? server.state().isLinkUp()
        : source.isEmpty() && situation.facts().isInSync(server);
  }

  private NodeReport node(
      ReachableServer server, String role, String problem, Optional<Route> route) {
    RedisServerState.ReplicationPosition history = server.state().replication();
    String all = problem.isEmpty() ? sentinelProblem(server) : problem;
    return new NodeReport(
        server.name(),
        role,
        all.isEmpty(),
        all,
        OptionalLong.empty(),
        "%s:%d".formatted(history.id(), history.offset()),
        route,
        details(server.state()));
  }

  /** Describes the problem of the Sentinel in the server's Pod, or returns an empty string. */
  private String sentinelProblem(ReachableServer server) {
    Reading<SentinelState> reading = situation.observation().sentinels().get(server.name());
    if (reading == null || SentinelsDuringImport.areReleased(situation)) {
      return "";
    }
    return reading
        .value()
        .map(state ->
            state.source().isPresent() ? "" : "its Sentinel doesn't monitor the source yet")
        .orElseGet(() -> "its Sentinel can't be queried: " + reading.why());
  }

  private static Map<String, Object> details(RedisServerState state) {
    var details = new TreeMap<String, Object>();
    details.put("readonly", !state.isMaster());
    details.put("version", state.version());
    state
        .upstream()
        .filter(one -> !one.equals(Address.NO_SOURCE))
        .ifPresent(upstream -> {
          details.put("sourceHost", upstream.host());
          details.put("sourcePort", upstream.port());
          details.put("masterLinkStatus", state.isLinkUp() ? "up" : "down");
          details.put("masterSyncInProgress", state.syncing());
        });
    return details;
  }
}
