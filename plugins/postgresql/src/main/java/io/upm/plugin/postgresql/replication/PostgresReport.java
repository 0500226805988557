package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.Lagging;
import io.upm.plugin.kit.topology.NodeReports;
import io.upm.plugin.kit.topology.Participant;
import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.postgresql.replication.PostgresSituation.ReachableServer;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.TopologyReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Builds the status that users see, and the routes of the Services. Has no side effects. */
record PostgresReport(PostgresSituation situation) {

  static final String PRIMARY = "Primary";
  static final String STANDBY = "Standby";

  TopologyReport report() {
    List<NodeReport> nodes = situation.reports(this::reportFor);
    Optional<String> problem =
        NodeReports.firstProblem(nodes)
            .or(() ->
                situation
                    .memory()
                    .intent()
                    .map(intent -> "a %s is in progress".formatted(intent.kind())))
            .or(() ->
                new SourceWish(situation.memory())
                        .isContent(situation.preferredPrimary(), situation.primaryName())
                    ? Optional.empty()
                    : Optional.of(
                        "a switchover to " + situation.preferredPrimary() + " is pending"));
    return new TopologyReport(
        nodes, problem.isEmpty(), problem.orElse(situation.primaryName() + " is the primary"));
  }

  private NodeReport reportFor(ReachableServer server) {
    Optional<ReachableServer> primary = situation.writablePrimary();
    if (primary.isEmpty()) {
      // Standbys keep serving reads with the data that they have.
      boolean servesReads =
          server.belongs()
              && server.isMarkedInSync()
              && !server.isPrimary()
              && !server.name().equals(situation.primaryName());
      return nodeReport(
          server,
          problemWithoutPrimary(server),
          OptionalLong.empty(),
          servesReads ? Optional.of(Route.READONLY) : Optional.empty());
    }
    if (server.equals(primary.get())) {
      return nodeReport(
          server, durabilityProblem(server), OptionalLong.empty(), Optional.of(Route.READWRITE));
    }
    if (!server.belongs()) {
      return nodeReport(server, "", OptionalLong.empty(), Optional.empty());
    }
    String problem = new StandbyMaintenance(situation, primary.get()).problem(server);
    if (!problem.isEmpty()) {
      return nodeReport(server, problem, OptionalLong.empty(), Optional.empty());
    }
    OptionalLong lag = OptionalLong.of(PostgresSituation.lagSeconds(server, primary.get()));
    Lagging lagging = situation.lagging();
    return nodeReport(
        server,
        lagging.problem(server.name(), lag),
        lag,
        lagging.names().contains(server.name()) ? Optional.empty() : Optional.of(Route.READONLY));
  }

  private String problemWithoutPrimary(ReachableServer server) {
    Optional<Intent> promotion =
        situation
            .memory()
            .intent()
            .filter(one -> one.notes().containsKey(PostgresPromotion.CHOSEN_RUN_ID));
    if (promotion.isPresent()
        && server.name().equals(situation.primaryName())
        && !server.isPrimary()) {
      return situation.at().isBefore(promotion.get().deadline())
          ? "it is being promoted, and is replaying its remaining WAL first"
          : "its promotion is overdue. "
              + new PostgresWaits(situation).overduePromotion().unblock();
    }
    return situation
        .refusal(situation.primaryName())
        .filter(refusal -> !refusal.isStartingOrStopping())
        .map(_ ->
            "its primary %s is running, but UPM can't log in to it"
                .formatted(situation.primaryName()))
        .or(() ->
            situation.unknownSource().map("the state of its primary %s is unknown"::formatted))
        .orElse("there is no primary");
  }

  private String durabilityProblem(ReachableServer primary) {
    if (!situation.needsSynchronousQuorum()) {
      return "";
    }
    CommitQuorum recorded = CommitQuorum.readFrom(situation.memory());
    CommitQuorum desired =
        CommitQuorum.desired(
            situation,
            situation.members().stream().map(Participant::name).toList(),
            primary.name());
    if (!primary.state().commits().durable()) {
      return "its %s is not on, so acknowledged commits can be lost, and there is no automatic failover"
          .formatted(primary.state().commits().unsafeSetting());
    }
    if (situation.where(one -> situation.isStreaming(one, primary)).size()
        < recorded.requiredAcks()) {
      return "its commits are waiting for unavailable standbys";
    }
    return recorded.equals(desired)
        ? ""
        : "not all of its standbys are in the synchronous quorum yet";
  }

  /** Whether the other standbys are too few for the quorum. */
  private boolean blocksCommits(ReachableServer server) {
    CommitQuorum quorum = CommitQuorum.readFrom(situation.memory());
    Set<String> confirmers = quorum.forPrimary(situation.primaryName()).confirmers();
    return confirmers.contains(server.name())
        && situation
            .writablePrimary()
            .map(primary ->
                situation.where(other ->
                    !other.equals(server)
                        && confirmers.contains(other.name())
                        && situation.isStreaming(other, primary)))
            .filter(others -> others.size() < quorum.requiredAcks())
            .isPresent();
  }

  private NodeReport nodeReport(
      ReachableServer server, String problem, OptionalLong lag, Optional<Route> route) {
    long bytesBehind =
        situation.writablePrimary().map(primary -> primary.wal().end()).orElse(server.wal().end())
            - server.wal().replayed();
    var details =
        new HashMap<String, Object>(
            Map.of(
                "timeline",
                server.wal().timeline(),
                "walDiff",
                Math.max(0, bytesBehind),
                "majorVersion",
                server.state().majorVersion()));
    if (server.name().equals(situation.primaryName())) {
      new UnreplicatedDataGuard(situation)
          .switchoverObstacle()
          .ifPresent(obstacle -> details.put(NodeReport.UNREPLICATED, obstacle));
    }
    if (blocksCommits(server)) {
      details.put(NodeReport.BLOCKS_COMMITS, true);
    }
    return new NodeReport(
        server.name(),
        server.isPrimary() ? PRIMARY : STANDBY,
        problem.isEmpty(),
        problem,
        lag,
        WalPosition.formatLsn(server.wal().end()),
        route,
        details);
  }
}
