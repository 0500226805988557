package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.folder.FolderRecords;
import io.upm.plugin.kit.ownership.OwnershipRounds;
import io.upm.plugin.kit.ownership.SourceEpoch;
import io.upm.plugin.kit.standby.StandbyFollower.Round;
import io.upm.plugin.kit.standby.password.SharedPasswords;
import io.upm.records.standby.AllowedStandbys;
import io.upm.records.standby.FollowerStatus;
import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.RuntimePoll;
import io.upm.records.standby.StandbyReply;
import io.upm.records.standby.StandbySettings;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does the work of a unit's role, one round at a time. Every role watches the claims in the set's
 * own folder. The invariant is that a server stays writable only while the newest claim that it
 * knows names its set.
 */
final class StandbyRounds {
  private static final Duration SWITCHOVER_INTERVAL = Duration.ofMillis(500);
  private static final Duration PRIMARY_INTERVAL = Duration.ofSeconds(2);
  private static final Duration REPLICA_INTERVAL = Duration.ofSeconds(10);
  private static final Duration INTERVAL_WITHOUT_STANDBYS = Duration.ofSeconds(30);
  private static final Duration REPLICA_INTERVAL_WITHOUT_STANDBYS = Duration.ofMinutes(5);
  private static final Duration FOLLOWER_CLAIM_INTERVAL = Duration.ofMinutes(1);
  private static final Duration PRIMARY_LISTING_INTERVAL = Duration.ofMinutes(1);
  private static final Duration LISTING_INTERVAL = Duration.ofMinutes(10);

  private static final Logger LOG = LoggerFactory.getLogger(StandbyRounds.class);

  private final StandbyStateFile file;
  private final RelayedWindow window = new RelayedWindow();
  private Optional<SourcePublisher> publisher = Optional.empty();
  private Optional<StandbyFollower> follower = Optional.empty();
  private Instant lastClaimCheck = Instant.EPOCH;
  private long claimedEpoch;
  private final OwnFolderWatch ownFolder = new OwnFolderWatch();
  private final UnauthenticatedFence unauthenticatedFence = new UnauthenticatedFence();
  private final ClaimPublisher claims = new ClaimPublisher();
  private final OwnershipRounds ownership = new OwnershipRounds(StandbyStateFile::exists);
  private boolean isReportWithdrawn;

  private volatile boolean doubtsRole;
  private volatile boolean hasStandbys;
  private volatile boolean hasReadClaims;

  StandbyRounds(StandbyStateFile file) {
    this.file = file;
  }

  /** Forgets how far the unit has followed, because its data is being replaced. */
  void forgetProgress(Instance instance) {
    follower = Optional.empty();
    FollowerMemory.delete(instance);
  }

  OwnershipRounds ownership() {
    return ownership;
  }

  RelayedWindow window() {
    return window;
  }

  boolean hasStandbys() {
    return hasStandbys;
  }

  boolean hasReadClaims() {
    return hasReadClaims;
  }

  void requireNewClaimCheck() {
    hasReadClaims = false;
  }

  /**
   * Whether this is a new volume, and a refused claim may be that of a promoted standby. The
   * runtime then starts no new set, but keeps one serving.
   */
  boolean doubtsRole() {
    return doubtsRole;
  }

  Round run(StandbyUnit unit, Health health, RuntimePoll poll) {
    ownership.begin(unit);
    unauthenticatedFence.load(unit);
    Optional<StandbyState> stored = file.read(unit.instance());
    if (unit.allowedStandbys() == AllowedStandbys.NONE
        && stored.stream().allMatch(StandbyState::isSource)
        && poll.handover().isEmpty()) {
      stored.ifPresent(state -> claims.renewFence(unit, publishClaim(unit, state, health)));
      return refuseStandbys(unit, health);
    }
    isReportWithdrawn = false;
    if (stored.isEmpty()) {
      OwnFolderWatch.View folder = ownFolder.read(unit, Duration.ZERO);
      doubtsRole =
          folder.hasRefusedClaim()
              && folder.claim().value().names(unit.folder().toString())
              && OwnFolderWatch.reportOfOtherUnit(unit).isEmpty();
      if (doubtsRole) {
        return serveStandbys(
            unit, StandbyState.source(folder.claim().value().epoch()), folder, health);
      }

      // A new volume lacks the data that was handed over, so it is fenced instead of following.
      PrimaryClaim claim = folder.claim().value();
      stored =
          Optional.of(
              file.write(
                  unit.instance(),
                  afterStoredClaim(StandbyState.source(0), claim.withoutFinalPosition(), unit)));
    }
    doubtsRole = false;
    StandbyState state = stored.get();
    Optional<PrimaryClaim> handover = poll.handover();
    if (handover.isPresent() && handover.get().epoch() > state.epoch()) {
      state =
          file.write(
              unit.instance(), state.afterClaim(handover.get(), unit).withUnpublished(handover));
    }
    state =
        publishClaim(
            unit, file.write(unit.instance(), state.attachedIfDesired(unit.desired())), health);
    return state.isSource() ? runAsSource(unit, state, health) : runAsStandby(unit, state, poll);
  }

  /**
   * The server is fenced first, because the bucket may hang, and again if another set has taken
   * over.
   */
  private StandbyState publishClaim(StandbyUnit unit, StandbyState before, Health health) {
    fenceUnlessSource(unit, before, health);
    StandbyState state = file.write(unit.instance(), publishIfOwner(unit, before));
    if (before.isSource()) {
      fenceUnlessSource(unit, state, health);
    }
    return state;
  }

  /** A claim that gives the primary role away would fence the owner of this folder. */
  private StandbyState publishIfOwner(StandbyUnit unit, StandbyState state) {
    Optional<PrimaryClaim> inOwnFolder =
        state.unpublished().filter(claim -> !claim.names(unit.folder().toString()));
    if (inOwnFolder.isPresent()) {
      ownership.runEvery(PRIMARY_LISTING_INTERVAL, unit, sourceEpoch(unit, state));
    }
    if (inOwnFolder.isEmpty() || ownership.mayWrite()) {
      return claims.publishPending(unit, state);
    }
    return ownership.isCopy() && !inOwnFolder.get().isHandover()
        ? state.withUnpublished(Optional.empty())
        : state;
  }

  private static void fenceUnlessSource(StandbyUnit unit, StandbyState state, Health health) {
    if (unit.engine().isWritable(health) && !state.isSource()) {
      unit.engine().fence(unit.instance());
    }
  }

  /** Without the report, a standby says that its source doesn't confirm it. */
  private Round refuseStandbys(StandbyUnit unit, Health health) {
    hasStandbys = false;
    doubtsRole = false;
    hasReadClaims = true;
    publisher = Optional.empty();
    boolean isWritable = unit.engine().isWritable(health);
    ownership.runEvery(
        isWritable ? INTERVAL_WITHOUT_STANDBYS : REPLICA_INTERVAL_WITHOUT_STANDBYS,
        unit,
        sourceEpoch(unit, file.read(unit.instance()).orElse(StandbyState.source(0))));
    if (!isReportWithdrawn && isWritable && ownership.mayWrite()) {
      FolderRecords own = unit.ownRecords();
      own.store().remove(own.reportFolder().prefix());
      isReportWithdrawn = true;
    }
    return new Round(StandbyReply.NONE, REPLICA_INTERVAL);
  }

  private Round runAsSource(StandbyUnit unit, StandbyState before, Health health) {
    follower = Optional.empty();
    OwnFolderWatch.View folder = ownFolder.read(unit, maxListingAge(unit, before, health));
    StandbyState state = file.write(unit.instance(), afterListing(before, folder, unit));
    hasReadClaims = true;
    return state.isSource()
        ? serveStandbys(unit, state, folder, health)
        : new Round(StandbyReply.NONE, Duration.ZERO);
  }

  private StandbyState afterListing(
      StandbyState source, OwnFolderWatch.View folder, StandbyUnit unit) {
    StandbyState next = afterStoredClaim(source, folder.claim().value(), unit);
    return folder
        .unauthenticatedClaim()
        .filter(_ -> next.isSource() && unauthenticatedFence.applies(unit))
        .filter(claim -> !claim.names(unit.folder().toString()))
        .map(claim -> afterStoredClaim(next, claim.withoutFinalPosition(), unit))
        .orElse(next);
  }

  private static StandbyState afterStoredClaim(
      StandbyState source, PrimaryClaim claim, StandbyUnit unit) {
    StandbyState next = source.afterClaim(claim, unit);
    return next.isSource() || !PreviousFolder.isNamedBy(claim, unit) ? next : source;
  }

  private Duration maxListingAge(StandbyUnit unit, StandbyState state, Health health) {
    if (!isPaired(unit, state) || state.successor(unit.desired()).isPresent()) {
      return Duration.ZERO;
    }
    return unit.engine().isWritable(health) ? PRIMARY_LISTING_INTERVAL : LISTING_INTERVAL;
  }

  private boolean isPaired(StandbyUnit unit, StandbyState state) {
    return hasStandbys
        || (state.epoch() > 0 && state.detachedFrom().isEmpty())
        || state.successor(unit.desired()).isPresent();
  }

  private Round serveStandbys(
      StandbyUnit unit, StandbyState state, OwnFolderWatch.View folder, Health health) {
    SharedPasswords.remember(unit);
    hasStandbys = !folder.heartbeats().isEmpty();
    var status = new StandbyReply.Draft();
    status.refusal = folder.refusal();
    boolean isPaired = isPaired(unit, state);
    unauthenticatedFence.observe(folder, isPaired, unit);
    if (isPaired && unit.desired().isEmpty() && unit.encrypts() && unit.acceptsUnauthenticated()) {
      status.notice =
          Optional.of(
              "It accepts records that are not authenticated, so any writer of the bucket can fence it. When all its standbys have its encryption key, remove spec.backup.allowStandbys.");
    }
    ownership.run(unit, sourceEpoch(unit, state), folder.time(), folder.registrations());
    if (!ownership.mayWrite()) {
      publisher = Optional.empty();
      status.notice = ownership.conflict();
      return new Round(status.build(), isPaired ? PRIMARY_INTERVAL : REPLICA_INTERVAL);
    }
    claims.renewFence(unit, state);
    if (!unit.engine().isWritable(health)) {
      publisher = Optional.empty();
      return new Round(
          status.build(),
          isPaired || doubtsRole ? REPLICA_INTERVAL : REPLICA_INTERVAL_WITHOUT_STANDBYS);
    }
    claims.publishOwn(unit, state, folder.claim());
    if (!hasStandbys && state.successor(unit.desired()).isEmpty()) {
      return new Round(status.build(), isPaired ? PRIMARY_INTERVAL : INTERVAL_WITHOUT_STANDBYS);
    }
    publisher = publisher.or(() -> Optional.of(new SourcePublisher(state.initialFacts())));
    publisher.orElseThrow().run(unit, state, folder, health, status);
    return new Round(
        status.build(),
        publisher.orElseThrow().hasRequests() ? SWITCHOVER_INTERVAL : PRIMARY_INTERVAL);
  }

  private Round runAsStandby(StandbyUnit unit, StandbyState before, RuntimePoll poll) {
    publisher = Optional.empty();
    unauthenticatedFence.end(unit);
    long primaryEpoch =
        poll.primaryEpoch() > before.epoch() ? poll.primaryEpoch() : readClaimedEpoch(unit, before);
    if (!file.read(unit.instance()).equals(Optional.of(before))) {
      return new Round(StandbyReply.NONE, Duration.ZERO);
    }
    if (before.isFenced()
        && unit.desired().isEmpty()
        && primaryEpoch <= before.epoch()
        && !poll.forcesPromotionAt(before.epoch())) {
      var status = new StandbyReply.Draft();
      status.follower = FollowerStatus.FENCED;
      status.notice = adviceForUnauthenticatedFence(unit, before);
      return new Round(status.build(), PRIMARY_INTERVAL);
    }
    Optional<StandbySettings> desired = unit.desired().filter(spec -> before.mayFollow(spec, unit));
    StandbySettings peer = desired.or(before::peer).orElseThrow();
    if (follower.filter(one -> one.follows(StandbyUnit.folderOf(peer))).isEmpty()) {
      unit.engine().reset();
      follower =
          Optional.of(new StandbyFollower(file, ownership, unit, StandbyUnit.folderOf(peer)));
    }
    follower.orElseThrow().relayWindowTo(window, unit);
    // A fenced unit follows only a set that its spec names.
    return follower
        .orElseThrow()
        .run(unit, desired.map(before::withPeer).orElse(before), poll, primaryEpoch);
  }

  private Optional<String> adviceForUnauthenticatedFence(StandbyUnit unit, StandbyState fenced) {
    return ownFolder
        .last()
        .flatMap(OwnFolderWatch.View::unauthenticatedClaim)
        .filter(claim -> claim.epoch() == fenced.epoch() && !claim.names(unit.folder().toString()))
        .map(claim ->
            "The record that fences it is not authenticated, so first check whether %s was really promoted. If it wasn't, replace the bucket's access key."
                .formatted(claim.primary()));
  }

  /**
   * Returns the epoch at which this set's primary has claimed its role. A unit that was down has
   * missed that.
   */
  private long readClaimedEpoch(StandbyUnit unit, StandbyState state) {
    if (unit.hasElapsed(FOLLOWER_CLAIM_INTERVAL, lastClaimCheck)) {
      lastClaimCheck = unit.now();
      try {
        OwnFolderWatch.View folder = ownFolder.read(unit, LISTING_INTERVAL);
        ownership.run(unit, sourceEpoch(unit, state), folder.time(), folder.registrations());
        PrimaryClaim claim = folder.claim().value();
        claimedEpoch =
            TakeoverRules.isFor(unit, claim, unit.desired().isEmpty()) ? claim.epoch() : 0;
        fenceIfMissed(unit, state, claim);
        hasReadClaims = true;
      } catch (PluginException e) {
        LOG.debug("The follower reports a failing bucket.", e);
      }
    }
    return claimedEpoch;
  }

  /** A unit that was down while its set took over and was fenced must not go on following. */
  private void fenceIfMissed(StandbyUnit unit, StandbyState state, PrimaryClaim newest) {
    if (unit.desired().isEmpty()
        && newest.epoch() > state.epoch()
        && !newest.isHandover()
        && !newest.names(unit.folder().toString())
        && new RecordReader(unit, unit.folder()).hasOwnClaimAfter(state.epoch())) {
      follower = Optional.empty();
      file.write(unit.instance(), StandbyState.fenced(newest.epoch(), newest.primary()));
    }
  }

  /** Returns the epoch at which a promotion may have given the set its backup folder. */
  private static Optional<SourceEpoch> sourceEpoch(StandbyUnit unit, StandbyState state) {
    return Optional.of(new SourceEpoch(state.epoch(), () -> isClaimedBySet(unit, state)))
        .filter(_ -> state.isSource());
  }

  private static boolean isClaimedBySet(StandbyUnit unit, StandbyState state) {
    Stream<PrimaryClaim> published =
        state.peer().stream()
            .map(old -> new RecordReader(unit, StandbyUnit.folderOf(old)).newestClaim());
    return Stream.concat(state.unpublished().stream(), published)
        .anyMatch(claim ->
            claim.epoch() == state.epoch()
                && unit.setId().isPresent()
                && claim.setId().equals(unit.setId()));
  }
}
