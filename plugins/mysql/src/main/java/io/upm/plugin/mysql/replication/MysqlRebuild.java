package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.backup.CloneUnit;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.replication.MysqlSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Call;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Re-clones replicas that can no longer replicate and have no data worth keeping. A replica with
 * errant transactions that may matter is left to the user.
 */
final class MysqlRebuild {
  private final MysqlSituation situation;
  private final ReachableServer source;

  private MysqlRebuild(MysqlSituation situation, ReachableServer source) {
    this.situation = situation;
    this.source = source;
  }

  /**
   * @param source the current source, or the server that is about to become the first one
   */
  static Optional<Decision> next(MysqlSituation situation, ReachableServer source) {
    if (!CrashedServers.isTrusted(situation, source)) {
      return Optional.empty();
    }
    var rebuild = new MysqlRebuild(situation, source);
    Stream<Decision> converted =
        situation.observation().converted().stream()
            .filter(unit -> situation.unknown().contains(unit.name()))
            .map(unit ->
                rebuild
                    .awaitPendingCommits(unit.name())
                    .orElseGet(() -> unit.recloneFrom(source.name(), source.state())));
    Stream<Decision> running =
        situation.others(source).stream()
            .filter(ReachableServer::belongs)
            .filter(server -> situation.observation().evidence().managed().contains(server.name()))
            .filter(server -> server.state().isReadOnly())
            .flatMap(server -> rebuild.reclone(server).stream());
    List<Decision> all = Stream.concat(running, converted).toList();
    return all.stream()
        .filter(Call.class::isInstance)
        .findFirst()
        .or(() -> all.stream().findFirst());
  }

  private Optional<Decision> reclone(ReachableServer server) {
    // A commit in progress on the source can reach the replica before it counts as executed there.
    GtidSet errant = server.transactionsMissingOn(source).withoutOrigin(source.uuid());
    if (!errant.isEmpty()) {
      return situation.superseded().contains(server.name())
          ? Optional.of(
              reclone(
                  server,
                  errant,
                  "%s has transactions that were never acknowledged: %s"
                      .formatted(server.name(), errant)))
          : Optional.empty();
    }
    // The relay log will be applied, unless the replica must be pointed at another source first.
    GtidSet kept =
        ReplicaHealth.of(situation, source, server).isConfigured()
            ? server.state().received()
            : server.executed();
    GtidSet purged = source.state().gtids().purged().minus(kept);
    return purged.isEmpty()
        ? recloneAfterCrash(server)
        : Optional.of(
            reclone(
                server,
                purged,
                "%s lacks transactions that %s has purged from its binary logs"
                    .formatted(server.name(), source.name())));
  }

  private Optional<Decision> recloneAfterCrash(ReachableServer server) {
    return CrashedServers.distrustReason(situation, server)
        .filter(distrustReason -> !isNeededForCommits(server))
        .map(distrustReason ->
            reclone(
                server,
                GtidSet.EMPTY,
                "%s is re-cloned, because %s".formatted(server.name(), distrustReason)));
  }

  /**
   * Whether commits would wait while it is cloned, and needn't if another replica is back first. So
   * replicas that crashed together are cloned one after the other.
   */
  private boolean isNeededForCommits(ReachableServer server) {
    int needed = source.state().semiSync().requiredAcks();
    List<ReachableServer> others =
        situation.others(source).stream()
            .filter(other -> other.belongs() && !other.name().equals(server.name()))
            .toList();
    boolean willAcknowledge =
        !situation.unknown().isEmpty()
            && ReplicaHealth.of(situation, source, server).blocker().isEmpty();
    return situation.semiSync()
        && (acknowledges(server) || willAcknowledge)
        && others.stream().filter(MysqlRebuild::acknowledges).count() < needed
        && others.size() + situation.unknown().size() >= needed;
  }

  private static boolean acknowledges(ReachableServer replica) {
    return replica.state().semiSync().replicaActive();
  }

  /**
   * The call is named after the reason, the data directory and the donor. So it runs once, and
   * again only for another reason, another data directory or another donor.
   */
  private Decision reclone(ReachableServer server, GtidSet reason, String description) {
    // The donor must have the replica's valid transactions, in case it has lost its own data since.
    GtidSet errant = server.transactionsMissingOn(source).withoutOrigin(source.uuid());
    // It must also have what the source has purged.
    GtidSet requiredGtids = server.executed().minus(errant).plus(source.state().gtids().purged());
    Optional<String> found = chooseDonor(server, requiredGtids);
    if (found.isEmpty()) {
      return situation.waitFor(
          "a donor with the version of %s is available. It must be re-cloned: %s"
              .formatted(server.name(), description),
          CloneUnit.versionAdvice());
    }
    String donor = found.get();
    Optional<Decision> blocked = awaitPendingCommits(server.name());
    if (donor.equals(source.name()) && blocked.isPresent()) {
      return blocked.get();
    }
    String callKey = server.uuid() + donor + reason;
    // Its old data is then kept until the user discards it, not only until the next clone.
    boolean keepOldData = CrashedServers.mayHaveLostRows(situation, server);
    return new Call(
        server.name(),
        CloneUnit.NAME,
        Map.of(
            "donor",
            donor,
            "overwrite",
            "true",
            "diverged",
            String.valueOf(!keepOldData),
            "holds",
            requiredGtids.toString()),
        "rebuild-%08x".formatted(callKey.hashCode()),
        description);
  }

  /** Returns a wait if the source can't be a donor now. */
  private Optional<Decision> awaitPendingCommits(String recipient) {
    return source.state().semiSync().lacksReplicas()
            && situation.observation().commitWaitOn(source.name()).isLong()
        ? Optional.of(
            situation.waitFor(
                "no commit on %s waits for a replica, because that would block the clone of %s"
                    .formatted(source.name(), recipient),
                CloneUnit.quorumAdvice()))
        : Optional.empty();
  }

  /**
   * Prefers a caught-up replica, to spare the source. Returns empty if no server has a compatible
   * version.
   */
  private Optional<String> chooseDonor(ReachableServer recipient, GtidSet requiredGtids) {
    return situation.others(source).stream()
        .filter(server -> !server.name().equals(recipient.name()) && server.belongs())
        .filter(server -> situation.observation().evidence().managed().contains(server.name()))
        .filter(server -> situation.observation().evidence().caughtUp().contains(server.name()))
        .filter(server -> server.hasChannel(channel -> channel.isRunning() && !channel.isDelayed()))
        .filter(server -> server.executed().contains(requiredGtids))
        .filter(server -> CrashedServers.isTrusted(situation, server))
        .filter(server -> isCompatibleDonor(server, recipient))
        .findFirst()
        .or(() -> Optional.of(source).filter(server -> isCompatibleDonor(server, recipient)))
        .map(ReachableServer::name);
  }

  private static boolean isCompatibleDonor(ReachableServer donor, ReachableServer recipient) {
    return CloneUnit.isCompatible(
        donor.state().identity().version(), recipient.state().identity().version());
  }
}
