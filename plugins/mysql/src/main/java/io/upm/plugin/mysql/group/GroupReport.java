package io.upm.plugin.mysql.group;

import io.upm.plugin.kit.topology.Lagging;
import io.upm.plugin.kit.topology.NodeReports;
import io.upm.plugin.mysql.group.GroupSituation.Known;
import io.upm.plugin.mysql.group.GroupState.Peer;
import io.upm.plugin.mysql.group.GroupState.State;
import io.upm.plugin.mysql.replication.Hindrance;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.TopologyReport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Builds the status and the routing of a group, only from what the group reports. */
final class GroupReport {
  static final String PRIMARY = "Primary";
  static final String SECONDARY = "Secondary";
  static final String NONE = NodeReports.NO_ROLE;

  private final GroupSituation situation;
  private final Optional<SeenGroup> group;
  private final Lagging lagging;

  private GroupReport(GroupSituation situation) {
    this.situation = situation;
    this.group = SeenGroup.of(situation);
    this.lagging = lagging(situation, group);
  }

  /** Returns the members that would serve reads but lag too much. */
  static Lagging lagging(GroupSituation situation, Optional<SeenGroup> group) {
    var lags = new LinkedHashMap<String, Long>();
    for (Known server : situation.known()) {
      boolean reads =
          group
              .map(one ->
                  one.isOnline(server) && one.peer(server.uuid()).filter(Peer::primary).isEmpty())
              .orElseGet(() -> server.state().own() == State.ONLINE);
      if (reads) {
        lags.put(server.name(), server.state().group().lagSeconds().orElse(0));
      }
    }
    return Lagging.of(situation.spec().service().maxLagSeconds(), lags, situation.memory());
  }

  static TopologyReport report(GroupSituation situation) {
    return new GroupReport(situation).all();
  }

  private TopologyReport all() {
    List<NodeReport> nodes = situation.reports(this::known);
    Optional<String> obstacle = obstacle(nodes);
    return new TopologyReport(
        nodes, obstacle.isEmpty(), obstacle.orElse("every server is in the group"));
  }

  private Optional<String> obstacle(List<NodeReport> nodes) {
    if (group.isEmpty()) {
      return Optional.of(
          situation.any(server -> !server.state().isOut())
              ? "the group has no majority, so it can't accept writes"
              : "no server is in a group");
    }
    if (!NodeReports.anyTakesWrites(nodes)) {
      return Optional.of("no member is writable");
    }
    return group
        .flatMap(SeenGroup::primary)
        .flatMap(primary -> Handover.wished(situation, situation.nameOf(primary)))
        .map("a switchover to %s is pending"::formatted)
        .or(() -> NodeReports.firstProblem(nodes));
  }

  private NodeReport known(Known server) {
    Optional<Peer> seen = group.flatMap(one -> one.peer(server.uuid()));
    boolean online = group.filter(one -> one.isOnline(server)).isPresent();
    boolean primary = online && seen.filter(Peer::primary).isPresent();
    OptionalLong lag = server.state().group().lagSeconds();
    boolean late = lagging.names().contains(server.name());
    String problem = online ? problem(server, primary, lag) : outside(server);
    return new NodeReport(
        server.name(),
        !online ? NONE : primary ? PRIMARY : SECONDARY,
        problem.isEmpty(),
        problem,
        primary ? OptionalLong.empty() : lag,
        server.state().server().gtids().executed().toString(),
        route(server, online, primary).filter(route -> route == Route.READWRITE || !late),
        details(server));
  }

  private String problem(Known server, boolean primary, OptionalLong lag) {
    if (primary) {
      return server.state().server().isOpen() ? "" : "it is the primary, but is not writable yet";
    }
    return lagging.problem(server.name(), lag);
  }

  private String outside(Known server) {
    return switch (server.state().own()) {
      case RECOVERING -> "it is catching up (distributed recovery)";
      case ERROR -> "it has dropped out of the group with an error";
      case ONLINE, UNREACHABLE -> "it can't reach a majority of the group";
      case OFFLINE ->
          group
              .flatMap(one -> new GroupJoining(situation, one, server).stuck())
              .map(Hindrance::problem)
              .orElse("it is not in the group");
    };
  }

  /**
   * Members without a majority serve reads while no other group is observed to commit, because they
   * then have the newest available data.
   */
  private Optional<Route> route(Known server, boolean online, boolean primary) {
    if (primary) {
      return server.state().server().isOpen() ? Optional.of(Route.READWRITE) : Optional.empty();
    }
    boolean left = group.isEmpty() && server.state().own() == State.ONLINE;
    return online || left ? Optional.of(Route.READONLY) : Optional.empty();
  }

  private static Map<String, Object> details(Known server) {
    var details = new TreeMap<String, Object>();
    details.put("memberState", server.state().own().name());
    details.put("readonly", server.state().server().readOnly());
    details.put("superReadonly", server.state().server().superReadOnly());
    details.put("version", server.state().server().identity().version());
    return details;
  }
}
