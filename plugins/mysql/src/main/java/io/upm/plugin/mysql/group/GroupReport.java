package io.upm.plugin.mysql.group;

import io.upm.plugin.kit.topology.Lagging;
import io.upm.plugin.kit.topology.NodeReports;
import io.upm.plugin.mysql.group.GroupSituation.ReachableMember;
import io.upm.plugin.mysql.group.GroupState.Peer;
import io.upm.plugin.mysql.group.GroupState.State;
import io.upm.plugin.mysql.replication.Blocker;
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
  private final Optional<ActiveGroup> group;
  private final Lagging lagging;

  private GroupReport(GroupSituation situation) {
    this.situation = situation;
    this.group = ActiveGroup.of(situation);
    this.lagging = lagging(situation, group);
  }

  /** Returns the members that would serve reads but lag too much. */
  static Lagging lagging(GroupSituation situation, Optional<ActiveGroup> group) {
    var lags = new LinkedHashMap<String, Long>();
    for (ReachableMember server : situation.known()) {
      boolean reads =
          group
              .map(one ->
                  one.isOnline(server) && one.peer(server.uuid()).filter(Peer::primary).isEmpty())
              .orElseGet(() -> server.state().memberState() == State.ONLINE);
      if (reads) {
        lags.put(server.name(), server.state().group().lagSeconds().orElse(0));
      }
    }
    return Lagging.of(situation.spec().service().maxLagSeconds(), lags, situation.memory());
  }

  static TopologyReport report(GroupSituation situation) {
    return new GroupReport(situation).build();
  }

  private TopologyReport build() {
    List<NodeReport> nodes = situation.reports(this::reportServer);
    Optional<String> problem = problem(nodes);
    return new TopologyReport(
        nodes, problem.isEmpty(), problem.orElse("every server is in the group"));
  }

  private Optional<String> problem(List<NodeReport> nodes) {
    if (group.isEmpty() && situation.any(server -> !server.state().isOutsideGroup())) {
      return Optional.of("the group has no majority, so it can't accept writes");
    }
    if (!NodeReports.anyTakesWrites(nodes) && !situation.unknown().isEmpty()) {
      return Optional.of(
          "the state of %s is unknown, and no other server is writable"
              .formatted(String.join(", ", situation.unknown())));
    }
    if (group.isEmpty()) {
      return Optional.of("no server is in a group");
    }
    if (!NodeReports.anyTakesWrites(nodes)) {
      return Optional.of("no member is writable");
    }
    return group
        .flatMap(ActiveGroup::primary)
        .flatMap(primary -> GroupSwitchover.requestedPrimary(situation, situation.nameOf(primary)))
        // A rollout restarts the primary only in a ready topology, and that request waits for it.
        .filter(name -> !GroupSwitchover.isTooNew(situation, group.orElseThrow(), name))
        .map("a switchover to %s is pending"::formatted)
        .or(() -> NodeReports.firstProblem(nodes));
  }

  private NodeReport reportServer(ReachableMember server) {
    Optional<Peer> peer = group.flatMap(one -> one.peer(server.uuid()));
    boolean online = group.filter(one -> one.isOnline(server)).isPresent();
    boolean primary = online && peer.filter(Peer::primary).isPresent();
    // An idle applier says nothing about a member that doesn't receive the group's transactions.
    OptionalLong lag = online ? server.state().group().lagSeconds() : OptionalLong.empty();
    boolean lagsTooMuch = lagging.names().contains(server.name());
    String problem = online ? problem(server, primary, lag) : offlineProblem(server);
    return new NodeReport(
        server.name(),
        !online ? NONE : primary ? PRIMARY : SECONDARY,
        problem.isEmpty(),
        problem,
        primary ? OptionalLong.empty() : lag,
        server.state().server().gtids().executed().toString(),
        route(server, online, primary).filter(route -> route == Route.READWRITE || !lagsTooMuch),
        details(server));
  }

  private String problem(ReachableMember server, boolean primary, OptionalLong lag) {
    if (primary) {
      return server.state().server().isWritable()
          ? ""
          : "it is the primary, but is not writable yet";
    }
    return lagging.problem(server.name(), lag);
  }

  private String offlineProblem(ReachableMember server) {
    return switch (server.state().memberState()) {
      case RECOVERING -> "it is catching up (distributed recovery)";
      case ERROR -> "it has dropped out of the group with an error";
      case ONLINE, UNREACHABLE -> "it can't reach a majority of the group";
      case OFFLINE ->
          group
              .flatMap(one -> new GroupJoining(situation, one, server).blocker())
              .map(Blocker::problem)
              .orElse("it is not in the group");
    };
  }

  /**
   * Members without a majority serve reads while no other group is observed to commit, because they
   * then have the newest available data.
   */
  private Optional<Route> route(ReachableMember server, boolean online, boolean primary) {
    if (primary) {
      return server.state().server().isWritable() ? Optional.of(Route.READWRITE) : Optional.empty();
    }
    boolean remainsWithoutMajority =
        group.isEmpty() && server.state().memberState() == State.ONLINE;
    return online || remainsWithoutMajority ? Optional.of(Route.READONLY) : Optional.empty();
  }

  private static Map<String, Object> details(ReachableMember server) {
    var details = new TreeMap<String, Object>();
    details.put("memberState", server.state().memberState().name());
    details.put("readonly", server.state().server().readOnly());
    details.put("superReadonly", server.state().server().superReadOnly());
    details.put("version", server.state().server().identity().version());
    return details;
  }
}
