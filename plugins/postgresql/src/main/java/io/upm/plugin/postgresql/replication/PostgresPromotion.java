package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.postgresql.replication.PostgresSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import java.util.HashMap;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes the server that an election has chosen the primary. Has no side effects.
 *
 * <ol>
 *   <li>It is recorded as the primary, with a timeline that no server has used. PostgreSQL would
 *       choose its highest known timeline + 1, which a lost primary may have used.
 *   <li>It is promoted, and the other standbys follow it.
 * </ol>
 */
record PostgresPromotion(PostgresSituation situation) {

  /** Key of the intent's note with the run id of the chosen server. */
  static final String CHOSEN_RUN_ID = "chosen";

  /** Records the server as the primary, with its new timeline. This is the point of no return. */
  Decision recordNewPrimary(ReachableServer server, Intent intent, Memory memory) {
    int timeline = Integer.parseInt(memory.fact(PostgresSituation.TIMELINE).orElseThrow());
    for (ReachableServer other :
        situation.where(other -> other.state().systemId().equals(server.state().systemId()))) {
      timeline = Math.max(timeline, other.wal().newestTimeline());
    }
    if (situation.isSameCluster(server) && !server.isPrimary()) {
      timeline = Math.max(timeline, situation.highestTimeline());
    }
    var notes = new HashMap<>(intent.notes());
    notes.put(CHOSEN_RUN_ID, server.state().runId());
    if (intent.target().equals(server.name())) {
      notes.put(Intent.SUCCESSOR, server.name());
    }
    situation
        .known()
        .forEach(other -> notes.put("position." + other.name(), other.wal().toString()));
    // Before a server is chosen, this note would mean that the user has accepted data loss.
    Optional<String> lostSlots = new LogicalSlotGuard(situation).describeLoss(server);
    Stream.of(new UnreplicatedDataGuard(situation).describeLostRows(), lostSlots)
        .flatMap(Optional::stream)
        .forEach(loss -> notes.merge(Intent.LOSS, loss, (first, second) -> first + "; " + second));
    Memory next = memory;
    if (intent.kind().equals(PostgresFailover.SWITCHOVER)
        && !intent.target().equals(server.name())) {
      next =
          ((Remember)
                  new SourceWish(memory)
                      .abandon(intent, server.name() + " had more WAL", situation.at()))
              .memory();
    } else if (!server.name().equals(situation.primaryName())
        || memory.fact(PostgresSituation.WAS_STANDBY).isPresent()) {
      next =
          new SourceWish(memory.without(PostgresSituation.WAS_STANDBY))
              .settled(situation.preferredPrimary());
    }
    return new Remember(
        UnreplicatedDataGuard.withoutData(next)
            .withSource(server.name())
            .with(
                PostgresSituation.TIMELINE,
                Integer.toString(server.isPrimary() ? timeline : timeline + 1))
            .withIntent(
                new Intent(
                    intent.kind(),
                    server.name(),
                    memory.epoch() + 1,
                    intent.began(),
                    situation.at().plus(PostgresFailover.TIMEOUT),
                    notes)),
        "%s is chosen as the primary; it is at %s".formatted(server.name(), server.wal())
            + lostSlots.map(loss -> ". " + loss).orElse(""));
  }

  Decision promoteChosen(Intent intent) {
    Optional<ReachableServer> chosen =
        situation
            .known(situation.primaryName())
            .filter(server -> server.state().runId().equals(intent.notes().get(CHOSEN_RUN_ID)));
    if (!situation.at().isBefore(intent.deadline())
        && chosen.filter(this::isReplayingForPromotion).isPresent()) {
      return new PostgresWaits(situation).overduePromotion();
    }
    CommitQuorum quorum = CommitQuorum.readFrom(situation.memory());
    String synchronousStandbys =
        (quorum.requiredAcks() > 0
                ? quorum
                : CommitQuorum.desired(situation, quorum.group(), situation.primaryName()))
            .synchronousStandbyNames(situation.primaryName());
    // The user's choice may already be a primary, whose commits wait for other standbys.
    boolean forced =
        intent.kind().equals(PostgresFailover.PROMOTION) && intent.notes().containsKey(Intent.LOSS);
    return chosen
        .filter(server ->
            !server.isPrimary()
                || ((forced || blocksAllCommits(server))
                    && !server
                        .state()
                        .commits()
                        .synchronousStandbyNames()
                        .equals(synchronousStandbys)))
        .map(server ->
            situation
                .steps()
                .promote(
                    server,
                    situation.timeline(),
                    synchronousStandbys,
                    situation.where(other -> canFollow(other, server))))
        .orElseGet(() ->
            new Remember(
                situation.memory().withoutIntent(),
                situation.primaryName()
                    + (chosen.isPresent() ? " is the primary" : " was lost during its promotion")));
  }

  /**
   * Whether the server has received the promote step and is still replaying, so that repeating the
   * step can't help.
   */
  private boolean isReplayingForPromotion(ReachableServer server) {
    return server.hasStoppedReceiving(situation.memory().epoch())
        && !server.isPrimary()
        && server.state().isReplayProgressing();
  }

  /**
   * Whether a standby was detached for this election, and can follow the chosen server without a
   * rewind.
   */
  boolean canFollow(ReachableServer server, ReachableServer chosen) {
    return !server.equals(chosen)
        && server.belongs()
        && server.state().systemId().equals(chosen.state().systemId())
        && server.state().restoreId().equals(chosen.state().restoreId())
        && !server.hasUserSuppliedData()
        && server.state().hasFinalWalPosition()
        && server.hasStoppedReceiving(situation.memory().epoch() - 1)
        && WalPosition.ORDER.compare(server.wal(), chosen.wal()) <= 0
        && server.wal().isAncestorOf(chosen.wal(), server.wal().end());
  }

  /** A promotion may have been interrupted before it wrote its settings. */
  private static boolean blocksAllCommits(ReachableServer server) {
    return server
        .state()
        .commits()
        .synchronousStandbyNames()
        .equals(CommitQuorum.BLOCK_ALL_COMMITS);
  }
}
