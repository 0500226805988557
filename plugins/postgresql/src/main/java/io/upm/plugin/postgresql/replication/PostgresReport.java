package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.Lagging;
import io.upm.plugin.kit.topology.NodeReports;
import io.upm.plugin.kit.topology.Participant;
import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.postgresql.replication.PostgresSight.Seen;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.TopologyReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Builds the status that users see, and the routes of the Services. Pure. */
record PostgresReport(PostgresSight sight) {

  static final String PRIMARY = "Primary";
  static final String STANDBY = "Standby";

  TopologyReport report() {
    List<NodeReport> nodes = sight.reports(this::of);
    Optional<String> problem =
        NodeReports.firstProblem(nodes)
            .or(() ->
                sight
                    .memory()
                    .intent()
                    .map(intent -> "a %s is in progress".formatted(intent.kind())))
            .or(() ->
                new SourceWish(sight.memory()).isContent(sight.wished(), sight.source())
                    ? Optional.empty()
                    : Optional.of("a switchover to " + sight.wished() + " is pending"));
    return new TopologyReport(
        nodes, problem.isEmpty(), problem.orElse(sight.source() + " is the primary"));
  }

  private NodeReport of(Seen server) {
    Optional<Seen> primary = sight.serving();
    if (primary.isEmpty()) {
      // Standbys keep serving reads with the data that they have.
      boolean reads =
          server.belongs()
              && server.isWhole()
              && !server.isPrimary()
              && !server.name().equals(sight.source());
      return told(
          server,
          withoutPrimary(server),
          OptionalLong.empty(),
          reads ? Optional.of(Route.READONLY) : Optional.empty());
    }
    if (server.equals(primary.get())) {
      return told(server, unsafe(server), OptionalLong.empty(), Optional.of(Route.READWRITE));
    }
    if (!server.belongs()) {
      return told(server, "", OptionalLong.empty(), Optional.empty());
    }
    String problem = new StandbyCare(sight, primary.get()).problem(server);
    if (!problem.isEmpty()) {
      return told(server, problem, OptionalLong.empty(), Optional.empty());
    }
    OptionalLong lag = OptionalLong.of(PostgresSight.lag(server, primary.get()));
    Lagging lagging = sight.lagging();
    return told(
        server,
        lagging.problem(server.name(), lag),
        lag,
        lagging.names().contains(server.name()) ? Optional.empty() : Optional.of(Route.READONLY));
  }

  private String withoutPrimary(Seen server) {
    Optional<Intent> promotion =
        sight.memory().intent().filter(one -> one.notes().containsKey(Takeover.CHOSEN));
    if (promotion.isPresent() && server.name().equals(sight.source()) && !server.isPrimary()) {
      return sight.at().isBefore(promotion.get().deadline())
          ? "it is being promoted, and is replaying its remaining WAL first"
          : "its promotion is overdue. " + new PostgresWaits(sight).overduePromotion().unblock();
    }
    return sight
        .refusal(sight.source())
        .filter(refusal -> !refusal.isStartingOrStopping())
        .map(_ -> "its primary %s is running, but UPM can't log in to it".formatted(sight.source()))
        .orElse("there is no primary");
  }

  private String unsafe(Seen primary) {
    if (!sight.wantsPromise()) {
      return "";
    }
    CommitQuorum known = CommitQuorum.in(sight.memory());
    CommitQuorum wanted =
        CommitQuorum.wanted(
            sight, sight.members().stream().map(Participant::name).toList(), primary.name());
    if (!primary.state().commits().durable()) {
      return "its %s is not on, so acknowledged commits can be lost, and there is no automatic failover"
          .formatted(primary.state().commits().weakened());
    }
    if (sight.where(one -> sight.streams(one, primary)).size() < known.needed()) {
      return "its commits are waiting for unavailable standbys";
    }
    return known.equals(wanted) ? "" : "not all of its standbys are in the synchronous quorum yet";
  }

  private NodeReport told(Seen server, String problem, OptionalLong lag, Optional<Route> route) {
    long behind =
        sight.serving().map(primary -> primary.wal().end()).orElse(server.wal().end())
            - server.wal().replayed();
    return new NodeReport(
        server.name(),
        server.isPrimary() ? PRIMARY : STANDBY,
        problem.isEmpty(),
        problem,
        lag,
        WalTrail.lsn(server.wal().end()),
        route,
        Map.of("timeline", server.wal().timeline(), "walDiff", Math.max(0, behind)));
  }
}
