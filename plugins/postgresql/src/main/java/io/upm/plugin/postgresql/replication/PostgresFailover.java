package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.kit.topology.WriteQuorum;
import io.upm.plugin.postgresql.replication.PostgresSituation.ReachableServer;
import io.upm.plugin.postgresql.replication.PostgresState.ReceiverState;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides while there is no writable primary, or while the primary is being replaced. Failover,
 * switchover and the restart of a primary follow the same steps, because every server starts as a
 * standby. Has no side effects.
 *
 * <ol>
 *   <li>An intent is recorded, which raises the epoch.
 *   <li>A primary that is still writable gets an {@link ArmedShutdown}.
 *   <li>The standbys are detached: they stop receiving WAL, and refuse steps of earlier epochs.
 *   <li>The detached standbys are proven to have all acknowledged commits if they include the old
 *       primary, or enough members of the {@link CommitQuorum}.
 *   <li>The most advanced one gets its {@link PostgresPromotion}.
 * </ol>
 *
 * <p>The invariant is that no acknowledged commit is lost, unless the user has accepted data loss.
 */
record PostgresFailover(PostgresSituation situation) {

  static final String FAILOVER = "failover";
  static final String SWITCHOVER = "switchover";

  /** The promotion of the first primary, or one that the user has requested. */
  static final String PROMOTION = "promotion";

  /** The old primary restarts as a standby, and is promoted again. */
  static final String RESTART = "restart";

  static final Duration TIMEOUT = Duration.ofSeconds(60);

  /**
   * How long to wait for the old primary if its successor would have too few standbys to
   * acknowledge commits.
   */
  private static final Duration WAIT_WITHOUT_QUORUM = Duration.ofSeconds(10);

  /**
   * Most switchovers finish within this time. Only after it does {@link SlowShutdown} start to time
   * the primary's shutdown.
   */
  private static final Duration TYPICAL_SWITCHOVER_DURATION = Duration.ofSeconds(3);

  Decision decide() {
    Optional<Intent> intent = situation.memory().intent();
    Optional<Decision> requestedPromotion =
        situation.promotionRequest().flatMap(this::startRequestedPromotion);
    var resumption = new PrimaryResumption(situation);
    Optional<Decision> newOperation = requestedPromotion.or(resumption::begin);
    if (newOperation.isPresent() || intent.isEmpty()) {
      return newOperation.orElseGet(this::onPrimaryUnavailable);
    }
    if (PrimaryResumption.isResumption(intent.get())) {
      return resumption.proceed(intent.get(), canFailOver());
    }
    if (!Set.of(FAILOVER, SWITCHOVER, PROMOTION, RESTART).contains(intent.get().kind())) {
      return situation.awaitForeign("the " + intent.get().kind());
    }
    if (intent.get().notes().containsKey(PostgresPromotion.CHOSEN_RUN_ID)) {
      return promotion().promoteChosen(intent.get());
    }
    return situation
        .writablePrimary()
        .map(primary -> demoteOrAbort(intent.get(), primary))
        .orElseGet(() -> electPrimary(intent.get()));
  }

  private Optional<Decision> startRequestedPromotion(PostgresReplicationSpec.Promotion request) {
    boolean acceptsDataLoss = request.acceptDataLoss();
    // While the primary is writable, only a server with data that the user has put there can be
    // promoted.
    return situation
        .known(request.to())
        .filter(ReachableServer::belongs)
        .filter(server ->
            situation.writablePrimary().isEmpty()
                || (acceptsDataLoss
                    && server.hasUserSuppliedData()
                    && !server.name().equals(situation.primaryName())))
        .filter(server ->
            acceptsDataLoss || haveAllCommits(inSyncStandbys(), /* mayRelyOnQuorum= */ true))
        .map(server ->
            startOperation(
                PROMOTION,
                server.name(),
                acceptsDataLoss
                    ? Map.of(
                        Intent.LOSS,
                        "any commits that %s acknowledged after %s"
                            .formatted(situation.primaryName(), server.wal()))
                    : Map.of(),
                "the user requested the promotion of %s".formatted(server.name())));
  }

  private Decision onPrimaryUnavailable() {
    String primaryName = situation.primaryName();
    if (includesOldPrimary(inSyncStandbys())) {
      return startOperation(
          RESTART, primaryName, Map.of(), primaryName + " has restarted as a standby");
    }
    Optional<ReachableServer> stillStreaming = situation.first(this::isStreamingFromPrimary);
    if (canFailOver()) {
      String reason =
          new SlowShutdown(situation).isOverdue()
              ? primaryName + " refuses all clients, and its shutdown does not finish"
              : "primary " + primaryName + " is unreachable from UPM and from all standbys";
      return new UnreplicatedDataGuard(situation)
          .delayFailover()
          .orElseGet(() -> startOperation(FAILOVER, "", Map.of(), reason));
    }
    // Fence stale primaries first: they count as in-sync only once they restart as standbys.
    return PostgresDecide.fenceStalePrimaries(situation, primaryName)
        .or(() -> stillStreaming.flatMap(_ -> new SlowShutdown(situation).recordStart()))
        .or(() -> stillStreaming.map(new PostgresWaits(situation)::primaryStillStreams))
        .or(this::resumeStreaming)
        .orElseGet(() ->
            new PostgresWaits(situation)
                .failoverBlocked(
                    inSyncStandbys(),
                    haveAllCommits(inSyncStandbys(), /* mayRelyOnQuorum= */ true)));
  }

  private boolean canFailOver() {
    return !situation.any(this::isStreamingFromPrimary)
        && haveAllCommits(
            inSyncStandbys(), /* mayRelyOnQuorum= */ situation.spec().failover().automatic());
  }

  /**
   * Reconnects a standby that was detached for an aborted failover, because the primary's commits
   * may be waiting for it.
   */
  private Optional<Decision> resumeStreaming() {
    return situation
        .first(server ->
            inSyncStandbys().contains(server)
                && !situation.isConfiguredToFollow(server)
                && server.wal().timeline() == situation.timeline())
        .map(server -> situation.steps().follow(server, situation.primaryName()));
  }

  Decision startOperation(String kind, String target, Map<String, String> notes, String reason) {
    Duration timeout =
        TIMEOUT.plusSeconds(
            kind.equals(FAILOVER) ? situation.spec().failover().patienceSeconds() : 0);
    return new Remember(
        situation.memory().withIntent(situation.intent(kind, target, timeout, notes)), reason);
  }

  /**
   * The primary is still writable: restarts it as a standby, or aborts the operation if it is no
   * longer needed.
   */
  private Decision demoteOrAbort(Intent intent, ReachableServer primary) {
    boolean stillNeeded =
        switch (intent.kind()) {
          case SWITCHOVER -> intent.target().equals(situation.preferredPrimary());
          case RESTART -> !primary.state().limits().raisedOnCommandLine().isEmpty();
          default ->
              intent.notes().containsKey(Intent.LOSS)
                  && situation
                      .known(intent.target())
                      .filter(ReachableServer::hasUserSuppliedData)
                      .isPresent();
        };
    if (!stillNeeded || isPastDeadline(intent)) {
      return abort(intent, primary.name() + " is still writable");
    }
    if (intent.kind().equals(SWITCHOVER)
        && new UnreplicatedDataGuard(situation).switchoverObstacle().isPresent()) {
      return abort(intent, "%s has data that no standby has".formatted(primary.name()));
    }
    Optional<String> uncopiedSlot =
        intent.kind().equals(SWITCHOVER)
            ? new LogicalSlotGuard(situation).findUnconfirmedCopy(primary, intent.target())
            : Optional.empty();
    if (uncopiedSlot.isPresent()) {
      // One slow answer must not postpone the switchover by minutes.
      return situation.known(intent.target()).isEmpty()
          ? waitUntil(
              intent,
              "%s is reachable, so that its copy of logical slot %s can be checked"
                  .formatted(intent.target(), uncopiedSlot.get()))
          : abort(
              intent,
              "%s has no usable copy of logical slot %s"
                  .formatted(intent.target(), uncopiedSlot.get()));
    }
    if (situation.observation().armed().contains(primary.name())) {
      return situation.steps().shutDown(primary, inSyncStandbys());
    }
    return situation.isManaged(primary)
        ? situation
            .steps()
            .restartAsStandby(
                primary,
                intent.kind().equals(RESTART),
                "the primary must shut down cleanly to send its last WAL to the standbys")
        : new WaitFor(
            primary.name() + " is a standby",
            intent.deadline(),
            "create standby.signal in its data directory, and restart it");
  }

  private Decision electPrimary(Intent intent) {
    if (isPastDeadline(intent)) {
      return abort(intent, "no server was proven in time to have all acknowledged commits");
    }
    List<ReachableServer> detached = inSyncStandbys().stream().filter(this::isDetached).toList();
    Optional<ReachableServer> target = situation.known(intent.target());
    if (intent.notes().containsKey(Intent.LOSS)) {
      return target
          .map(server -> forcePromotion(intent, server))
          .orElseGet(() -> waitUntil(intent, intent.target() + " is reachable"));
    }
    boolean mayRelyOnQuorum = !intent.kind().equals(RESTART) && !isInGracePeriod(intent);
    if (!haveAllCommits(inSyncStandbys(), mayRelyOnQuorum)) {
      return new SlowShutdown(situation)
          .recordStart()
          .filter(_ -> situation.any(this::isStreamingFromPrimary))
          .filter(_ -> situation.at().isAfter(intent.began().plus(TYPICAL_SWITCHOVER_DURATION)))
          .orElseGet(() ->
              waitUntil(
                  intent,
                  "%s is back, or enough standbys have lost their connection to it"
                      .formatted(situation.primaryName())));
    }
    // A requested target that is in sync must be detached before the candidates are compared.
    boolean awaitingTarget =
        target
            .filter(server -> inSyncStandbys().contains(server) && !detached.contains(server))
            .isPresent();
    Optional<ReachableServer> best = detached.stream().max(candidateOrder(intent));
    if (!awaitingTarget
        && haveAllCommits(detached, mayRelyOnQuorum)
        && best.filter(ReachableServer::belongs).isPresent()) {
      return new LogicalSlotGuard(situation)
          .awaitOldPrimary(intent, best.get(), detached)
          .map(wait -> detachStandbys().orElse(wait))
          .orElseGet(() ->
              promotion()
                  .recordNewPrimary(
                      best.get(), intent, situation.memoryWithIdentityOf(best.get())));
    }
    return detachStandbys()
        .or(this::unblockReplay)
        .orElseGet(() ->
            new WaitFor(
                "the standbys have stopped receiving WAL, and the one with the most WAL can"
                    + " be promoted",
                intent.deadline(),
                "no action is needed, unless that standby is fenced: then unfence it"));
  }

  /**
   * A standby stops its WAL receiver, or finds the end of its WAL after a restart, only while its
   * replay makes progress.
   */
  private Optional<Decision> unblockReplay() {
    return inSyncStandbys().stream()
        .filter(
            server -> server.state().recovery().stalled() && !server.state().hasFinalWalPosition())
        .findFirst()
        .map(situation.steps()::unblockReplay);
  }

  /** Whether the old primary still has time to send its last WAL or to come back. */
  private boolean isInGracePeriod(Intent intent) {
    if (!intent.kind().equals(FAILOVER)) {
      return intent.kind().equals(SWITCHOVER)
          && situation.known(intent.target()).filter(this::isStreamingFromPrimary).isPresent();
    }
    Duration gracePeriod = Duration.ofSeconds(situation.spec().failover().patienceSeconds());
    boolean lacksQuorum =
        inSyncStandbys().size() <= CommitQuorum.readFrom(situation.memory()).requiredAcks();
    return situation
        .at()
        .isBefore(
            intent
                .began()
                .plus(
                    lacksQuorum && gracePeriod.compareTo(WAIT_WITHOUT_QUORUM) < 0
                        ? WAIT_WITHOUT_QUORUM
                        : gracePeriod));
  }

  private Comparator<ReachableServer> candidateOrder(Intent intent) {
    return Comparator.comparing(ReachableServer::wal, WalPosition.ORDER)
        .thenComparing(ReachableServer::belongs)
        .thenComparing(server -> server.name().equals(intent.target()))
        .thenComparing(server -> server.name().equals(situation.primaryName()))
        .thenComparingInt(server -> -new LogicalSlotGuard(situation).lostByPromoting(server).size())
        .thenComparing(server -> server.name().equals(situation.preferredPrimary()))
        .thenComparingLong(server -> server.wal().replayed());
  }

  /**
   * Promotes the user's choice without proof, but first fences the reachable primaries and detaches
   * the standbys. Commits don't wait for the other standbys: each rejoins the quorum when it is
   * streaming.
   */
  private Decision forcePromotion(Intent intent, ReachableServer target) {
    Set<String> group =
        situation
            .where(server -> server.equals(target) || promotion().canFollow(server, target))
            .stream()
            .map(ReachableServer::name)
            .collect(Collectors.toSet());
    Memory memory = new CommitQuorum(group, 0).writeTo(situation.memoryWithIdentityOf(target));
    return PostgresDecide.fenceStalePrimaries(situation, target.name())
        .or(this::detachStandbys)
        .orElseGet(() -> promotion().recordNewPrimary(target, intent, memory));
  }

  private Optional<Decision> detachStandbys() {
    List<ReachableServer> attached =
        situation.where(server ->
            situation.isSameCluster(server) && !server.isPrimary() && !hasStoppedReceiving(server));
    return attached.isEmpty()
        ? Optional.empty()
        : Optional.of(
            situation
                .steps()
                .stopReceiving(
                    attached, "the standbys must stop acknowledging commits of the old primary"));
  }

  /** Aborts at a new epoch, which cancels a restart that hasn't started yet. */
  private Decision abort(Intent intent, String reason) {
    Memory next = situation.memory().withEpoch(situation.memory().epoch() + 1);
    return intent.kind().equals(SWITCHOVER)
        ? new SourceWish(next).abandon(intent, reason, situation.at())
        : new Remember(
            next.withoutIntent(), "the %s is aborted: %s".formatted(intent.kind(), reason));
  }

  /**
   * Returns the standbys that still have every commit that they acknowledged, and weren't promoted
   * manually since. An empty server with the set's system identifier counts too: it is the initial
   * primary before its first promotion.
   */
  private List<ReachableServer> inSyncStandbys() {
    return situation.where(server ->
        situation.isSameCluster(server)
            && !server.isPrimary()
            && (server.isMarkedInSync() || server.isMarkedEmpty())
            && server.wal().timeline() <= situation.timeline());
  }

  /**
   * Whether one of the servers is proven to have every acknowledged commit. That always holds if
   * they include the old primary.
   *
   * @param mayRelyOnQuorum whether enough members of the {@link CommitQuorum} count as proof too
   */
  private boolean haveAllCommits(List<ReachableServer> servers, boolean mayRelyOnQuorum) {
    WriteQuorum quorum =
        CommitQuorum.readFrom(situation.memory()).forPrimary(situation.primaryName());
    return includesOldPrimary(servers)
        || (mayRelyOnQuorum
            && !servers.isEmpty()
            && quorum.isProvenBy(servers.stream().map(ReachableServer::name).toList()));
  }

  private boolean includesOldPrimary(List<ReachableServer> servers) {
    return servers.stream().anyMatch(server -> server.name().equals(situation.primaryName()));
  }

  private boolean isStreamingFromPrimary(ReachableServer server) {
    return situation.isConfiguredToFollow(server)
        && server.state().is(ReceiverState.STREAMING)
        && !new SlowShutdown(situation).isOverdue();
  }

  private boolean isDetached(ReachableServer server) {
    return hasStoppedReceiving(server) && server.state().hasFinalWalPosition();
  }

  private boolean hasStoppedReceiving(ReachableServer server) {
    return server.hasStoppedReceiving(situation.memory().epoch());
  }

  private PostgresPromotion promotion() {
    return new PostgresPromotion(situation);
  }

  private boolean isPastDeadline(Intent intent) {
    return !situation.at().isBefore(intent.deadline());
  }

  private static Decision waitUntil(Intent intent, String predicate) {
    return new WaitFor(predicate, intent.deadline(), "no action is needed");
  }
}
