package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.NodeReports;
import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.Channel.Receiver;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.replication.MysqlSituation.Known;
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
  private final Optional<Known> source;
  private final Readers readers;

  private MysqlReport(MysqlSituation situation) {
    this.situation = situation;
    this.source = situation.memory().source().flatMap(situation::known).filter(this::isSame);
    this.readers = new Readers(situation, source);
  }

  static TopologyReport report(MysqlSituation situation) {
    return new MysqlReport(situation).all();
  }

  /** A server with another data directory at the source's address is not the source. */
  private boolean isSame(Known server) {
    return situation.rememberedUuid().filter(uuid -> !uuid.equals(server.uuid())).isEmpty();
  }

  private TopologyReport all() {
    List<NodeReport> nodes = situation.reports(this::known);
    boolean served = NodeReports.anyTakesWrites(nodes);
    boolean wished = source.filter(situation::isContentWith).isPresent();
    boolean ready = served && wished && nodes.stream().allMatch(NodeReport::ready);
    return new TopologyReport(nodes, ready, message(nodes, served, wished));
  }

  private String message(List<NodeReport> nodes, boolean served, boolean wished) {
    if (!served) {
      return "no server is writable";
    }
    if (!wished) {
      return "the source is %s, but the spec prefers %s"
          .formatted(source.map(Known::name).orElse(""), situation.wished());
    }
    return NodeReports.firstProblem(nodes).orElseGet(this::allIsWell);
  }

  private String allIsWell() {
    String wish = situation.wished();
    return source
        .map(Known::name)
        .filter(name -> !name.equals(wish))
        .map(name -> "all servers are healthy; %s stays the source".formatted(name))
        .orElse("all servers are healthy");
  }

  private NodeReport known(Known server) {
    if (source.filter(one -> one.name().equals(server.name())).isPresent()) {
      return source(server);
    }
    return server.member().isolated() ? isolated(server) : replica(server);
  }

  private NodeReport source(Known server) {
    boolean open = server.state().isOpen();
    String problem =
        CrashedServers.doubt(situation, server)
            .map(doubt ->
                doubt
                    + (open
                        ? "; switch over to another server, so that this one is re-cloned"
                        : "; it stays read-only"))
            .orElse(open ? semiSyncProblem(server.state()) : "it is read-only");
    return node(
        server,
        SOURCE,
        problem,
        open ? Optional.of(Route.READWRITE) : Optional.empty(),
        OptionalLong.empty());
  }

  private String semiSyncProblem(MysqlServerState state) {
    if (!situation.semiSync()) {
      return state.semiSync().sourceEnabled() ? "its commits wait for replicas" : "";
    }
    if (!state.semiSync().sourceEnabled()) {
      return "its commits do not wait for replicas";
    }
    if (!state.semiSync().sourceActive()) {
      return "it fell back to asynchronous: its commits do not wait for replicas";
    }
    int needed = state.semiSync().needed();
    boolean tooFew =
        state.semiSync().clients() < needed
            || state.semiSync().waiting() > 0 && acknowledging() < needed;
    return tooFew
        ? ("its commits are blocked: they need acknowledgements from %d replicas, and"
                + " fewer are connected")
            .formatted(needed)
        : "";
  }

  /** Counts by the replicas' own state, because the source notices a disconnected replica later. */
  private int acknowledging() {
    return situation
        .where(server ->
            server.state().semiSync().replicaActive()
                && server.hasChannel(channel -> channel.receiver() == Receiver.YES))
        .size();
  }

  private NodeReport isolated(Known server) {
    String problem =
        server.state().isClosed()
            ? server.hasChannel(Channel::isActive) ? "it is isolated and still replicates" : ""
            : "it is isolated and still writable";
    return node(server, NONE, problem, Optional.empty(), OptionalLong.empty());
  }

  private NodeReport replica(Known server) {
    if (source.isEmpty()) {
      return node(server, NONE, "the source is unknown", reading(server), lag(server));
    }
    var following = MysqlFollowing.of(situation, source.get(), server);
    OptionalLong lag = lag(server);
    String problem = problem(server, following, lag);
    return node(server, following.isSetUp() ? REPLICA : NONE, problem, reading(server), lag);
  }

  private String problem(Known server, MysqlFollowing following, OptionalLong lag) {
    if (!server.state().isClosed()) {
      return "it is writable but is not the source";
    }
    return following
        .stuck()
        .map(Hindrance::problem)
        .or(() ->
            CrashedServers.doubt(situation, server)
                .map(doubt ->
                    doubt + "; it serves no reads and can't take over until it is re-cloned"))
        .or(following::trouble)
        .orElseGet(() ->
            readers.filling().names().contains(server.name())
                ? Filling.PROBLEM
                : readers.lagging().problem(server.name(), lag));
  }

  private Optional<Route> reading(Known server) {
    return readers.serves(server) ? Optional.of(Route.READONLY) : Optional.empty();
  }

  private static OptionalLong lag(Known server) {
    return server.state().channel().map(Channel::lagSeconds).orElse(OptionalLong.empty());
  }

  private NodeReport node(
      Known server, String role, String problem, Optional<Route> route, OptionalLong lag) {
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
    state.channel().ifPresent(channel -> details(channel, details));
    return details;
  }

  private static void details(Channel channel, Map<String, Object> details) {
    details.put("sourceHost", channel.source().host());
    details.put("sourcePort", channel.source().port());
    details.put("replicaIO", channel.receiver().word());
    details.put("replicaSQL", channel.applier() ? "Yes" : "No");
    channel.lagSeconds().ifPresent(lag -> details.put("secondsBehindSource", lag));
  }
}
