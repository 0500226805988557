package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.folder.ArchivingUnit;
import io.upm.plugin.kit.folder.FolderRecords;
import io.upm.plugin.kit.ownership.OwnershipRounds;
import io.upm.plugin.kit.standby.PromotionTimeouts.Archive;
import io.upm.plugin.kit.standby.StandbyProgress.Phase;
import io.upm.plugin.kit.standby.password.AccountPasswordWatch;
import io.upm.records.standby.FollowerStatus;
import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.RuntimePoll;
import io.upm.records.standby.StandbyReply;
import io.upm.records.standby.StandbyReply.Divergence;
import io.upm.records.standby.StandbyReply.Draft;
import io.upm.records.standby.StandbyReply.Promotion;
import io.upm.records.standby.StandbySettings;
import io.upm.spi.PluginException;
import io.upm.spi.store.ObjectStore;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Makes a unit follow one source, until a claim names the unit's set as the primary. After a
 * handover it then applies the logs up to the final position. In a forced promotion it applies all
 * that it can get. A fenced unit that resumes applies nothing, and one that is detached needs no
 * claim. Only then is the unit released to its topology.
 */
final class StandbyFollower {
  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(3);
  private static final Duration SWITCHOVER_INTERVAL = Duration.ofMillis(300);
  private static final Duration BUSY_INTERVAL = Duration.ofMillis(100);
  private static final Duration MAX_HANDOVER_LAG = Duration.ofSeconds(6);

  /** Ranks any unit that has the source's history above the diverged ones. */
  private static final long NOT_DIVERGED = 1L << 62;

  private final StandbyStateFile file;
  private final OwnershipRounds ownership;
  private final SourceWatch source;
  private final AccountPasswordWatch passwords;
  private final FollowerMemory memory;
  private final IdleSource idle = new IdleSource();
  private final PromotionTracker promotion;

  /** The values for the runtime, and the pause until the next round. */
  record Round(StandbyReply status, Duration pause) {}

  StandbyFollower(
      StandbyStateFile file, OwnershipRounds ownership, StandbyUnit unit, Place source) {
    this.ownership = ownership;
    this.memory = new FollowerMemory(unit.instance(), source);
    this.file = file;
    this.source =
        new SourceWatch(
            source, memory.lastReport(unit).map(SourceReport::time).orElse(Instant.EPOCH));
    this.passwords = new AccountPasswordWatch(this.source.passwords());
    this.promotion = new PromotionTracker(this.source, memory);
  }

  void relayWindowTo(RelayedWindow window, StandbyUnit unit) {
    window.observe(unit, source.folder(), source.report().filter(_ -> source.failure().isEmpty()));
  }

  boolean follows(Place folder) {
    return source.folder().equals(folder);
  }

  /**
   * Runs one round.
   *
   * @param primaryEpoch the epoch at which the rest of this set is known to have been promoted, or
   *     0
   */
  Round run(StandbyUnit unit, StandbyState before, RuntimePoll poll, long primaryEpoch) {
    if (primaryEpoch > before.epoch()) {
      Upstream nothing =
          before.isFenced()
              ? withoutSource(unit)
              : upstream(
                  unit,
                  before.peer().orElseThrow().effectiveAt(unit.now()).withAddress(""),
                  Optional.empty());
      return release(unit, before, primaryEpoch, nothing, unit.engine().follow(nothing));
    }
    if (promotion.claim().isEmpty() && poll.forcesPromotionAt(before.epoch())) {
      // Another standby may have been promoted since the last listing.
      source.expireClaim();
    } else if (promotion.claim().filter(claim -> !claim.isHandover()).isPresent()) {
      source.expireListing();
    }
    source.refreshIfOlder(
        promotion.claim().isEmpty() && isSuccessor(unit) ? SWITCHOVER_INTERVAL : IDLE_INTERVAL,
        unit);
    source.report().ifPresent(memory::record);
    StandbyState state = file.write(unit.instance(), promotion.advance(unit, before, poll));
    var status = new Draft();
    status.refusal = source.refusal();
    status.isPromotionRefused = promotion.isRefused();
    status.follower =
        new FollowerStatus(
            source.liveness(unit), Optional.empty(), FollowerStatus.Target.NOT_REACHED);
    if (state.isFenced() && promotion.claim().isEmpty()) {
      status.notice = TakeoverRules.takeoverByCopy(unit, state, source.claim());
      return new Round(status.build(), IDLE_INTERVAL);
    }
    try {
      return promotion.claim().isPresent()
          ? finish(unit, state, promotion.claim().get(), status)
          : follow(unit, state, poll, status);
    } catch (PluginException e) {
      status.problem = Optional.of(ArchivingUnit.messageOf(e));
      putDataUntil(unit, status);
      return new Round(
          status.build(), promotion.claim().isPresent() ? SWITCHOVER_INTERVAL : IDLE_INTERVAL);
    }
  }

  private boolean isSuccessor(StandbyUnit unit) {
    return unit.desired().isEmpty()
        && source
            .report()
            .filter(report -> report.successor().equals(unit.folder().toString()))
            .isPresent();
  }

  private Round follow(StandbyUnit unit, StandbyState state, RuntimePoll poll, Draft status) {
    StandbySettings peer = state.peer().orElseThrow();
    Optional<String> obstacle =
        TakeoverRules.folderOfSource(unit, source.folder())
            .or(() -> TakeoverRules.takeoverByCopy(unit, state, source.claim()))
            .or(() -> source.obstacle(unit));
    Upstream upstream = followedUpstream(unit, state);
    status.delay = peer.delay();
    status.differingParameters =
        source.report().flatMap(report -> SharedParameters.compare(unit, report));
    if (unit.desired().isEmpty()) {
      status.promotion = isSuccessor(unit) ? Promotion.AGREED : Promotion.REQUESTED;
    } else if (peer.detaches()) {
      status.promotion = Promotion.DETACHING;
    }
    StandbyProgress progress =
        state.detachedFrom().isPresent()
            ? FollowingTarget.DETACHED_DATA
            : idle.observe(source.report(), upstream, unit, () -> apply(unit, upstream, status));
    promotion.observeTarget(peer, progress);
    if (source.report().isPresent() && obstacle.isEmpty() && progress.problem().isEmpty()) {
      file.write(unit.instance(), state.withLastPrimary(Optional.empty()));
    }
    var target = new FollowingTarget(peer, upstream, progress);
    if (target.isReadyToDetach() && !passwords.awaitsSecret(unit, status)) {
      Round last = release(unit, state, state.epoch() + 1, upstream, progress);
      if (ownership.mayWrite()) {
        source.withdraw(unit);
      }
      return last;
    }
    status.follower = target.status(source.liveness(unit));
    promotion
        .refusal()
        .or(() -> obstacle)
        .or(target::problem)
        .ifPresent(problem -> status.problem = Optional.of(problem));
    if (target.needsNewCopy() && obstacle.isEmpty()) {
      status.divergence =
          upstream
                  .store()
                  .flatMap(
                      store -> callEngine(upstream, () -> unit.engine().findSeed(upstream, store)))
                  .isPresent()
              ? Divergence.RESEEDABLE
              : Divergence.AWAITS_BACKUP;
      status.problem = Optional.of(target.reasonForNewCopy(status.divergence));
    }
    if (status.problem.isEmpty()) {
      noteMissingStream(upstream, progress, status);
    }
    passwords.report(unit, status);
    // A copy would overwrite the heartbeats of its original, so it sends only its request.
    if (source.failure().isEmpty() && (!ownership.isCopy() || unit.desired().isEmpty())) {
      sendHeartbeat(unit, state, poll, progress, status);
    }
    boolean isBusy = progress.phase() == Phase.APPLYING && progress.problem().isEmpty();
    return new Round(
        status.build(),
        isBusy ? BUSY_INTERVAL : isSuccessor(unit) ? SWITCHOVER_INTERVAL : IDLE_INTERVAL);
  }

  private Upstream followedUpstream(StandbyUnit unit, StandbyState state) {
    StandbySettings peer = state.peer().orElseThrow();
    boolean isCompatible =
        source
            .report()
            .flatMap(report -> unit.incompatibility(source.folder(), report.manifest()))
            .isEmpty();
    StandbySettings how =
        isSuccessor(unit)
            ? StandbySettings.throughBucket(peer.source()).withAddress(peer.address())
            : peer.effectiveAt(unit.now());
    return upstream(
        unit,
        isCompatible ? how : how.withAddress(""),
        reachableStore(unit)
            .filter(
                _ -> isCompatible && (how.detaches() || idle.needsArchive(source.report(), unit))));
  }

  private void sendHeartbeat(
      StandbyUnit unit,
      StandbyState state,
      RuntimePoll poll,
      StandbyProgress progress,
      Draft status) {
    long requestedAt =
        source
            .report()
            .filter(_ -> unit.desired().isEmpty() && poll.isSetReady())
            .map(SourceReport::epoch)
            .orElse(StandbyHeartbeat.NO_REQUEST);
    source.send(
        new StandbyHeartbeat(
            unit.folder().toString(),
            unit.now(),
            progress.position(),
            memory.dataUntil(),
            state.epoch(),
            requestedAt,
            requestedAt == StandbyHeartbeat.NO_REQUEST ? "" : handoverObstacle(unit, status),
            unit.setId()),
        unit);
  }

  private static void noteMissingStream(Upstream upstream, StandbyProgress progress, Draft status) {
    upstream
        .address()
        .filter(_ -> progress.phase() != Phase.STREAMING)
        .ifPresent(address ->
            status.notice =
                Optional.of(
                    "It is not streaming from %s. If that lasts, check spec.standbyOf.address and the network."
                        .formatted(address.host())));
  }

  private String handoverObstacle(StandbyUnit unit, Draft status) {
    if (!passwords.usesCurrentPasswords(unit)) {
      return "That set doesn't use this set's current passwords yet.";
    }
    boolean isCaughtUp =
        isSuccessor(unit)
            && source
                .report()
                .filter(report -> memory.dataUntil().plus(MAX_HANDOVER_LAG).isAfter(report.time()))
                .isPresent();
    return status.problem.orElse(isCaughtUp ? "" : "That set is catching up.");
  }

  /** Releases a fenced unit with its own data, once the other set has had time to fence itself. */
  private Round resume(StandbyUnit unit, StandbyState state, PrimaryClaim claim, Draft status) {
    status.promotion = Promotion.RESUMING;
    Upstream nothing = withoutSource(unit);
    StandbyProgress progress = apply(unit, nothing, status);
    promotion.timeouts().observe(Archive.READABLE, state, unit.now());
    return progress.phase() != Phase.APPLYING && promotion.timeouts().haveElapsed(unit, state)
        ? release(unit, state, claim.epoch(), nothing, progress)
        : new Round(status.build(), SWITCHOVER_INTERVAL);
  }

  private Upstream withoutSource(StandbyUnit unit) {
    return new Upstream(
        unit.context(),
        source.folder(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Duration.ZERO,
        source.passwords().candidates(unit),
        Optional.empty(),
        /* isForced= */ true);
  }

  private Round finish(StandbyUnit unit, StandbyState state, PrimaryClaim claim, Draft status) {
    if (state.isFenced()) {
      return resume(unit, state, claim, status);
    }
    status.promotion = claim.isHandover() ? Promotion.PLANNED : Promotion.FORCED;
    var throughBucket =
        StandbySettings.throughBucket(source.folder().toString())
            .withUntil(
                state.peer().flatMap(StandbySettings::until).filter(_ -> !claim.isHandover()));
    Upstream upstream = upstream(unit, throughBucket, reachableStore(unit));
    String archiveFailure = source.failure();
    Archive archive = archiveFailure.isEmpty() ? Archive.READABLE : Archive.UNREACHABLE;
    StandbyProgress progress;
    try {
      progress = apply(unit, upstream, status);
    } catch (PluginException e) {
      // If this fails too, the cause is the server, and the archive must not be given up for that.
      upstream = upstream(unit, throughBucket, Optional.empty());
      progress = apply(unit, upstream, status);
      archiveFailure = ArchivingUnit.messageOf(e);
      archive = e.kind() == PluginException.Kind.USER ? Archive.UNREADABLE : Archive.UNREACHABLE;
    }
    promotion.timeouts().observe(archive, state, unit.now());
    if (!archiveFailure.isEmpty()) {
      status.problem =
          Optional.of(
              claim.isHandover()
                  ? archiveFailure
                  : "The promotion gives up the remaining logs at %s, unless this is fixed: %s"
                      .formatted(
                          promotion.timeouts().archiveDeadline().truncatedTo(ChronoUnit.SECONDS),
                          archiveFailure));
    }
    passwords.report(unit, status);
    if (claim.isHandover() && progress.phase() == Phase.DIVERGED) {
      status.problem =
          Optional.of(
              "It has commits that %s lacks, so it can't take over. Unless another unit does, run upm promote with --accept-data-loss on that set, which has every commit."
                  .formatted(source.folder()));
    }
    boolean isDrained = progress.phase() != Phase.APPLYING && progress.phase() != Phase.STREAMING;
    if (claim.isHandover()
        ? progress.hasFinalPosition()
        : isDrained && promotion.timeouts().haveElapsed(unit, state)) {
      return passwords.awaitsSecret(unit, status)
          ? new Round(status.build(), SWITCHOVER_INTERVAL)
          : release(unit, state, claim.epoch(), upstream, progress);
    }
    return new Round(
        status.build(),
        claim.isHandover() && progress.problem().isEmpty() ? BUSY_INTERVAL : SWITCHOVER_INTERVAL);
  }

  private Round release(
      StandbyUnit unit,
      StandbyState state,
      long epoch,
      Upstream upstream,
      StandbyProgress progress) {
    var report = new Draft();
    Map<String, String> facts = callEngine(upstream, () -> unit.engine().release(upstream));
    boolean isDiverged = progress.phase() == Phase.DIVERGED;
    boolean isIncomplete =
        (upstream.store().isEmpty() && !state.isFenced() && progress.phase() != Phase.AT_TARGET)
            || !progress.problem().isEmpty()
            || isDiverged;
    report.release =
        Optional.of(
            new StandbyReply.Release(
                progress.rank() + (isDiverged ? 0 : NOT_DIVERGED),
                unit.now(),
                isIncomplete,
                facts));
    report.position = Optional.of(progress.position());
    report.promotion = kindOfRelease(state, upstream);
    putDataUntil(unit, report);
    file.write(unit.instance(), state.released(epoch, report.build()));
    FollowerMemory.delete(unit.instance());
    return new Round(StandbyReply.NONE, IDLE_INTERVAL);
  }

  private static Promotion kindOfRelease(StandbyState state, Upstream upstream) {
    if (state.isFenced()) {
      return Promotion.RESUMING;
    }
    if (upstream.isDetaching()) {
      return Promotion.DETACHING;
    }
    return upstream.finalPosition().isPresent() ? Promotion.PLANNED : Promotion.FORCED;
  }

  private StandbyProgress apply(StandbyUnit unit, Upstream upstream, Draft status) {
    StandbyProgress progress = callEngine(upstream, () -> unit.engine().follow(upstream));
    memory.advanceTo(progress.dataUntil(), unit);
    status.position = Optional.of(progress.position());
    putDataUntil(unit, status);
    status.isStreaming = progress.phase() == Phase.STREAMING;
    if (!progress.problem().isEmpty()) {
      status.problem = Optional.of(progress.problem());
    }
    return progress;
  }

  /** A request to a bucket that hangs would otherwise block a promotion for minutes. */
  private static <T> T callEngine(Upstream upstream, Supplier<T> call) {
    return upstream
        .store()
        .map(store -> new FolderRecords(upstream.folder(), store).whileReachable(call::get))
        .orElseGet(call);
  }

  private void putDataUntil(StandbyUnit unit, Draft status) {
    if (memory.dataUntil().isAfter(Instant.EPOCH)) {
      status.dataUntil = Optional.of(memory.dataUntil());
      status.lag =
          Optional.of(
              Collections.max(
                  List.of(Duration.ZERO, Duration.between(memory.dataUntil(), unit.now()))));
    }
  }

  private Optional<ObjectStore> reachableStore(StandbyUnit unit) {
    return source.failure().isEmpty()
        ? Optional.of(unit.archiveOf(source.folder(), memory.lastReport(unit)))
        : Optional.empty();
  }

  private Upstream upstream(StandbyUnit unit, StandbySettings how, Optional<ObjectStore> store) {
    return new Upstream(
        unit.context(),
        source.folder(),
        store,
        memory.lastReport(unit),
        memory
            .lastReport(unit)
            .filter(
                _ -> !how.address().isEmpty() && source.claim().names(source.folder().toString()))
            .map(report -> Upstream.Address.parse(how.address(), saveCa(unit, report))),
        how.delay(),
        source.passwords().candidates(unit),
        promotion.claim().flatMap(PrimaryClaim::finalPosition),
        promotion.claim().filter(claim -> !claim.isHandover()).isPresent(),
        how.until(),
        how.detaches());
  }

  private static Optional<Path> saveCa(StandbyUnit unit, SourceReport report) {
    return report
        .ca()
        .map(pem ->
            FileWork.get(
                "the source's CA can't be saved",
                () ->
                    OwnerOnly.update(
                        unit.instance().layout().data().resolve("standby-source-ca.crt"), pem)));
  }
}
