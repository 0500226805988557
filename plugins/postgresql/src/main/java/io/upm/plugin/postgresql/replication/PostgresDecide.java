package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.LongWriteWait;
import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.replication.PostgresSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Nothing;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides the next step for a PostgresReplication. Has no side effects.
 *
 * <p>It first brings the persisted state up to date with the servers, and chooses the first
 * primary. While the primary is writable, it maintains the standbys, the quorum and the slots.
 * Everything that changes the primary is in {@link PostgresFailover}.
 */
record PostgresDecide(PostgresSituation situation) {

  /**
   * Key of the fact with the {@link PostgresState.HotStandbyLimits} that the primary had when UPM
   * last restarted it to lower them. It keeps UPM from repeating a restart that had no effect.
   */
  private static final String LIMITS_BEFORE_RESTART = "lowered";

  /**
   * The maximum lag of a standby at the start of a switchover to it. Writes pause while it replays
   * that lag.
   */
  private static final long MAX_SWITCHOVER_LAG_SECONDS = 5;

  Decision decide() {
    Decision next = decideForRunningServers();
    return next instanceof Nothing || next instanceof WaitFor
        ? new PrimaryResumption(situation).startAsStandby().orElse(next)
        : next;
  }

  private Decision decideForRunningServers() {
    return situation
        .twins(
            PostgresSteps.PROCESS,
            "they have the same start time, process id and cluster_name",
            "correct host or port in the spec")
        .or(this::updateMemoryFromServers)
        .or(this::recordHighestTimeline)
        .orElseGet(this::decideRoles);
  }

  private Decision decideRoles() {
    if (situation.memory().source().isEmpty()) {
      return chooseFirstPrimary();
    }
    if (situation.member(situation.primaryName()).isEmpty()) {
      return situation.awaitListed(situation.primaryName());
    }
    if (situation.writablePrimary().isEmpty()
        || situation.memory().intent().isPresent()
        || isForcedPromotionRequested()) {
      return new PostgresFailover(situation).decide();
    }
    return maintainReplication(situation.writablePrimary().orElseThrow());
  }

  private boolean isForcedPromotionRequested() {
    return situation
        .promotionRequest()
        .filter(
            request -> request.acceptDataLoss() && !request.to().equals(situation.primaryName()))
        .flatMap(request -> situation.known(request.to()))
        .filter(server -> server.belongs() && server.hasUserSuppliedData())
        .isPresent();
  }

  /**
   * The servers may be ahead of the status, if the status was lost or an upgrade has created a new
   * data directory.
   */
  private Optional<Decision> updateMemoryFromServers() {
    return situation
        .first(server -> server.state().epoch() > situation.memory().epoch())
        .<Decision>map(server ->
            new Remember(
                situation.memory().withEpoch(server.state().epoch()),
                server.name() + " has a later epoch than the status"))
        .or(() ->
            situation
                .known(situation.primaryName())
                .filter(server ->
                    server.isMarkedInSync()
                        && (server.isPrimary() || !situation.isSameCluster(server))
                        && !situation.memoryWithIdentityOf(server).equals(situation.memory()))
                .map(server ->
                    new Remember(
                        situation.memoryWithIdentityOf(server),
                        "%s is at %s".formatted(server.name(), server.wal()))));
  }

  /**
   * Records the timelines of manual promotions, so that they aren't reused after the promoted
   * server is re-cloned.
   */
  private Optional<Decision> recordHighestTimeline() {
    return situation
        .first(server ->
            situation.isSameCluster(server)
                && server.wal().newestTimeline() > situation.highestTimeline())
        .filter(_ -> situation.memory().intent().isEmpty())
        .map(server ->
            new Remember(
                situation
                    .memory()
                    .with(
                        PostgresSituation.HIGHEST_TIMELINE,
                        Integer.toString(server.wal().newestTimeline())),
                "%s has seen timeline %d, so no promotion will reuse it"
                    .formatted(server.name(), server.wal().newestTimeline())));
  }

  private Decision chooseFirstPrimary() {
    if (!situation.unknown().isEmpty()) {
      return new PostgresWaits(situation).awaitFirstContact();
    }
    ReachableServer preferred = situation.known(situation.preferredPrimary()).orElseThrow();
    List<ReachableServer> withData =
        situation.where(server ->
            server.belongs()
                && !server.isEmpty()
                && (preferred.isEmpty()
                    || server.state().systemId().equals(preferred.state().systemId())));
    ReachableServer best =
        withData.stream()
            .max(
                Comparator.<ReachableServer>comparingInt(server -> server.wal().timeline())
                    .thenComparing(ReachableServer::isPrimary)
                    .thenComparing(ReachableServer::wal, WalPosition.ORDER)
                    .thenComparing(preferred::equals))
            .or(() ->
                situation.first(server ->
                    server.belongs() && server.state().dataMarker().equals(StandbyStart.SCRIPTED)))
            .orElse(preferred);
    Optional<ReachableServer> conflicting =
        withData.stream()
            .filter(server ->
                !server.equals(best)
                    && (!server.state().systemId().equals(best.state().systemId())
                        || (server.isPrimary() && !best.isMarkedInSync())))
            .findFirst();
    if (conflicting.isPresent()) {
      return situation.waitFor(
          "it is clear whether %s or %s has the right data"
              .formatted(best.name(), conflicting.get().name()),
          "set isolated to true on the server whose data is not wanted");
    }
    if (!best.isPrimary()
        && withData.stream().anyMatch(server -> !server.state().hasFinalWalPosition())) {
      return stopCascadingStandbys(withData);
    }
    return recordFirstPrimary(best);
  }

  /** The volumes may be older than the archive, whose timelines must not be used again. */
  private Decision recordFirstPrimary(ReachableServer best) {
    Memory memory = situation.memoryWithIdentityOf(best);
    if (!best.isPrimary() && !best.isEmpty()) {
      OptionalInt archived = situation.archivedTimeline();
      // A standby set has counted the timelines when it stopped following, and a forced promotion
      // must work without the bucket.
      if (archived.isEmpty() && situation.memory().fact(PostgresSituation.WAS_STANDBY).isEmpty()) {
        return situation.waitFor(
            "the agents have reported the timelines of the WAL archive",
            "check that the runtime can reach the agents, and that they can reach the bucket."
                + " If the bucket is lost, set spec.backup.store of the UnitSet to another BackupStore");
      }
      if (archived.orElse(0) > Math.max(situation.timeline(), best.wal().timeline())) {
        memory = memory.with(PostgresSituation.TIMELINE, Integer.toString(archived.getAsInt()));
      }
    }
    return new PostgresPromotion(situation)
        .recordNewPrimary(
            best,
            situation.intent(
                PostgresFailover.PROMOTION, best.name(), PostgresFailover.TIMEOUT, Map.of()),
            memory);
  }

  /**
   * Standbys on the volumes of a deleted set still stream from its old primary, which has started
   * as a standby too.
   */
  private Decision stopCascadingStandbys(List<ReachableServer> withData) {
    List<ReachableServer> cascading =
        withData.stream()
            .filter(server ->
                !server.isPrimary()
                    && withData.stream()
                        .anyMatch(other ->
                            !other.isPrimary()
                                && situation.isConfiguredToFollow(server, other.name())))
            .toList();
    return cascading.isEmpty()
        ? situation.waitShortly("every standby has reached the end of its WAL")
        : situation
            .steps()
            .stopReceiving(cascading, "the server is streaming from another standby");
  }

  private Decision maintainReplication(ReachableServer primary) {
    var standbys = new StandbyMaintenance(situation, primary);
    return fenceStalePrimaries(situation, primary.name())
        .or(() ->
            situation
                .promotionRequest()
                .map(_ ->
                    new Remember(
                        situation.memory().withEpoch(situation.memory().epoch() + 1),
                        "the promotion request has expired, because %s is writable"
                            .formatted(primary.name()))))
        .or(() -> new UnreplicatedDataGuard(situation).recordData(primary))
        .or(standbys::nextStep)
        .or(() -> CommitQuorum.reconcile(situation, primary))
        .or(standbys::unblockReplay)
        .or(new SlowShutdown(situation)::recordEnd)
        .or(() -> situation.lagging().note(situation.memory()))
        .or(() -> new LogicalSlotGuard(situation).recordSlots(primary))
        .or(() -> startSwitchoverIfRequested(primary).filter(next -> !(next instanceof WaitFor)))
        .or(standbys::reconcileSlots)
        .or(() -> new StandbyCalls(standbys).next())
        .or(() -> restartToLowerSettings(primary))
        .or(() -> standbys.awaitFreeSlot(primary))
        .or(standbys::awaitManualFix)
        .or(() -> startSwitchoverIfRequested(primary))
        .or(() -> new PostgresWaits(situation).unreachableStandby(primary))
        .or(standbys::awaitFreeSlotOnStandbys)
        .orElseGet(Nothing::new);
  }

  static Optional<Decision> fenceStalePrimaries(PostgresSituation situation, String primary) {
    return situation
        .first(server ->
            !server.name().equals(primary)
                && server.isPrimary()
                && situation.isSameCluster(server)
                && !server
                    .state()
                    .commits()
                    .synchronousStandbyNames()
                    .equals(CommitQuorum.BLOCK_ALL_COMMITS))
        .map(situation.steps()::fenceStalePrimary);
  }

  private Optional<Decision> startSwitchoverIfRequested(ReachableServer primary) {
    var preference = new SourceWish(situation.memory());
    String preferred = situation.preferredPrimary();
    if (preference.isContent(preferred, primary.name())) {
      Memory settled = preference.settled(preferred).without(LongWriteWait.SINCE);
      return settled.equals(situation.memory())
          ? Optional.empty()
          : Optional.of(new Remember(settled, primary.name() + " stays the primary"));
    }
    boolean isCaughtUp =
        situation
            .known(preferred)
            .filter(server ->
                server.isMarkedInSync()
                    && situation.isStreaming(server, primary)
                    && PostgresSituation.lagSeconds(server, primary) <= MAX_SWITCHOVER_LAG_SECONDS
                    && server.state().recovery().delayReason().isEmpty())
            .isPresent();
    if (!isCaughtUp) {
      return Optional.of(
          situation.waitFor(
              "%s has caught up with %s for the switchover".formatted(preferred, primary.name()),
              "fix its replication, or revert spec.primary"));
    }
    Intent intent =
        situation.intent(
            PostgresFailover.SWITCHOVER, preferred, PostgresFailover.TIMEOUT, Map.of());
    Optional<LongWrite> write =
        Optional.ofNullable(situation.observation().longWrites().get(primary.name()));
    String rollback =
        write.isPresent() ? ". Long writes did not end in time, and are rolled back" : "";
    return new UnreplicatedDataGuard(situation)
        .delaySwitchover()
        .or(() -> preference.pause(preferred, situation.at()))
        .or(() ->
            new LogicalSlotGuard(situation)
                .awaitCopies(primary, situation.known(preferred).orElseThrow()))
        .or(() -> write.flatMap(oldest -> oldest.delaySwitchover(situation, primary)))
        .or(() ->
            Optional.of(
                new Remember(
                    situation.memory().without(LongWriteWait.SINCE).withIntent(intent),
                    "a switchover to " + preferred + " is requested" + rollback)));
  }

  /**
   * Restarts the primary with lowered settings, once all servers have them in their configuration.
   * The standbys must follow later.
   */
  private Optional<Decision> restartToLowerSettings(ReachableServer primary) {
    PostgresState.HotStandbyLimits limits = primary.state().limits();
    Memory memory = situation.memory();
    if (limits.raisedOnCommandLine().isEmpty()) {
      return memory
          .fact(LIMITS_BEFORE_RESTART)
          .map(_ ->
              new Remember(
                  memory.without(LIMITS_BEFORE_RESTART),
                  "the primary runs with its configured settings"));
    }
    String values = new TreeMap<>(limits.values()).values().toString();
    boolean canRestart =
        situation.unknown().isEmpty()
            && situation.isManaged(primary)
            && !memory.fact(LIMITS_BEFORE_RESTART).equals(Optional.of(values))
            && situation.others(primary).stream()
                .filter(ReachableServer::belongs)
                .allMatch(server ->
                    situation.isStreaming(server, primary)
                        && server
                            .state()
                            .limits()
                            .raisedOnCommandLine()
                            .containsAll(limits.raisedOnCommandLine()));
    Intent intent =
        situation.intent(
            PostgresFailover.RESTART, primary.name(), PostgresFailover.TIMEOUT, Map.of());
    return canRestart
        ? Optional.of(
            new Remember(
                memory.with(LIMITS_BEFORE_RESTART, values).withIntent(intent),
                "%s must be lowered on the primary first"
                    .formatted(String.join(", ", new TreeSet<>(limits.raisedOnCommandLine())))))
        : Optional.empty();
  }
}
