package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.Participant;
import io.upm.plugin.kit.topology.WriteQuorum;
import io.upm.plugin.postgresql.replication.PostgresSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.WaitFor;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Describes what the topology waits for while a server can't be read, and what the user can do. Has
 * no side effects.
 *
 * <p>A server that responds with an error is running. The hint is then about that error, and never
 * offers a promotion that loses data.
 */
record PostgresWaits(PostgresSituation situation) {

  /**
   * Agents report only once a second that a standby has lost its primary, and servers without an
   * agent never do.
   */
  private static final Duration RECHECK_INTERVAL = Duration.ofMillis(300);

  /** No primary is chosen before each server has been read once. */
  Decision awaitFirstContact() {
    return awaitFirstRefusingServer(situation.unknown(), _ -> true)
        .orElseGet(
            () -> situation.awaitFirstSight("make it reachable, or set isolated to true on it"));
  }

  /** UPM can't read the primary, but this standby still streams from it. */
  Decision primaryStillStreams(ReachableServer standby) {
    String primary = situation.primaryName();
    Optional<LoginRefusal> refusal = situation.refusal(primary);
    if (refusal.isPresent()) {
      WaitFor wait = awaitLogin(primary, refusal.get());
      return refusal.get().isStartingOrStopping()
          ? new WaitFor(wait.predicate(), situation.at().plus(RECHECK_INTERVAL), wait.unblock())
          : wait;
    }
    return new WaitFor(
        "UPM can reach %s. There is no failover, because %s is still streaming from it"
            .formatted(primary, standby.name()),
        situation.at().plus(RECHECK_INTERVAL),
        "%s is running. Check that the runtime can reach it on port %d"
            .formatted(primary, situation.member(primary).orElseThrow().port()));
  }

  /**
   * The primary is unreachable, and no standby is promoted automatically.
   *
   * @param inSyncStandbys the standbys that still have every commit that they acknowledged
   * @param hasAllCommits whether it is proven that one of them has every acknowledged commit
   */
  Decision failoverBlocked(List<ReachableServer> inSyncStandbys, boolean hasAllCommits) {
    String primary = situation.primaryName();
    String reason =
        hasAllCommits ? "spec.failover.automatic is false" : dataLossRisk(inSyncStandbys);
    Optional<ReachableServer> lossless =
        inSyncStandbys.stream()
            .filter(server -> hasAllCommits && server.belongs())
            .max(Comparator.comparing(ReachableServer::wal, WalPosition.ORDER));
    return awaitFirstRefusingServer(
            List.of(primary), refusal -> lossless.isEmpty() || !refusal.isStartingOrStopping())
        .or(() ->
            awaitFirstRefusingServer(
                situation.unknown(),
                refusal -> lossless.isEmpty() && !refusal.isStartingOrStopping()))
        .orElseGet(() ->
            situation.waitFor(
                "%s is back with its data. Failover is blocked because %s"
                    .formatted(primary, reason),
                lossless
                    .map(server ->
                        "Bring %s back, or promote %s without data loss: upm promote --to %<s"
                            .formatted(primary, server.name()))
                    .orElseGet(this::forcedPromotionHint)));
  }

  /** The chosen standby is still in recovery after the promotion's deadline. */
  WaitFor overduePromotion() {
    String chosen = situation.primaryName();
    boolean managed = situation.known(chosen).filter(situation::isManaged).isPresent();
    return WaitFor.forUser(
        "%s has replayed its WAL. Its promotion has taken more than %d s"
            .formatted(chosen, PostgresFailover.TIMEOUT.toSeconds()),
        "Wait while pg_last_wal_replay_lsn() advances on %s. Otherwise check its log and its disk,"
                .formatted(chosen)
            + (managed ? " and delete Pod " + chosen : " and restart it")
            + ". UPM then chooses the primary again");
  }

  private String dataLossRisk(List<ReachableServer> inSyncStandbys) {
    WriteQuorum quorum =
        CommitQuorum.readFrom(situation.memory()).forPrimary(situation.primaryName());
    Set<String> missing =
        quorum.unheard(inSyncStandbys.stream().map(ReachableServer::name).toList());
    return quorum.needed() == 0
        ? "it may have commits that no standby has"
        : "only %s may have its last commits".formatted(String.join(", ", missing));
  }

  /** The hint names only a server with the set's data or a restored backup, never an empty one. */
  private String forcedPromotionHint() {
    String primary = situation.primaryName();
    return situation
        .where(server ->
            server.belongs()
                && (situation.isSameCluster(server)
                    || !server.state().restoreId().isEmpty()
                    || (server.name().equals(primary) && !server.isEmpty())))
        .stream()
        .max(
            Comparator.comparing(situation::isSameCluster)
                .thenComparing(ReachableServer::wal, WalPosition.ORDER))
        .map(ReachableServer::name)
        .map(name ->
            (name.equals(primary)
                    ? "If the current data of %s is the right data, run: ".formatted(primary)
                    : ("Bring %s back. Only if its data is permanently lost, give up the commits"
                            + " that %s lacks: ")
                        .formatted(primary, name))
                + "upm promote --to %s --accept-data-loss".formatted(name))
        .orElseGet(this::missingDataHint);
  }

  /** A restore is advised only if every server was observed without the data. */
  private String missingDataHint() {
    if (!situation.unknown().isEmpty()) {
      return "Check that these servers are running, and that the runtime can reach them: %s. Their data may be intact"
          .formatted(String.join(", ", situation.unknown()));
    }
    return situation.members().stream()
        .map(Participant::name)
        .filter(name -> situation.known(name).map(situation::isSameCluster).orElse(true))
        .findFirst()
        .map("Only a fenced server may still have the data. Run: upm unfence %s"::formatted)
        .orElse("No server has the data. Bring back a volume that has it, or restore a backup");
  }

  /** The primary is writable, but a standby can't be read. */
  Optional<Decision> unreachableStandby(ReachableServer primary) {
    List<String> missing = CommitQuorum.readFrom(situation.memory()).missingStandbys(primary);
    if (missing.isEmpty() || situation.unknown().isEmpty()) {
      return awaitFirstRefusingServer(situation.unknown(), _ -> true).or(situation::awaitUnknown);
    }
    String fenceCommands =
        missing.stream().map(name -> "upm fence " + name).collect(Collectors.joining("; "));
    return Optional.of(
        situation.waitFor(
            "%s is reachable. Commits on %s are waiting for a synchronous standby"
                .formatted(String.join(" or ", situation.unknown()), primary.name()),
            "Bring a standby back. To let commits continue with fewer synchronous"
                + " standbys until you unfence, run: "
                + fenceCommands));
  }

  private Optional<Decision> awaitFirstRefusingServer(
      List<String> servers, Predicate<LoginRefusal> isRelevant) {
    return servers.stream()
        .flatMap(name ->
            situation
                .refusal(name)
                .filter(isRelevant)
                .<Decision>map(refusal -> awaitLogin(name, refusal))
                .stream())
        .findFirst();
  }

  private WaitFor awaitLogin(String server, LoginRefusal refusal) {
    return WaitFor.forUser(
        "UPM can log in to %s; currently the login fails with: %s"
            .formatted(server, refusal.message()),
        refusal.advice(server, situation));
  }
}
