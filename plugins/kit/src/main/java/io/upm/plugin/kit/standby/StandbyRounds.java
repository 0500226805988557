package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.standby.StandbyFollower.Round;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.topology.StandbyProtocol;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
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
  private static final Logger LOG = LoggerFactory.getLogger(StandbyRounds.class);

  private final StandbyStateFile file;
  private Optional<SourcePublisher> publisher = Optional.empty();
  private Optional<StandbyFollower> follower = Optional.empty();
  private Instant lastClaimCheck = Instant.EPOCH;
  private long claimedEpoch;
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

  boolean hasStandbys() {
    return hasStandbys;
  }

  boolean hasReadClaims() {
    return hasReadClaims;
  }

  Round run(StandbyUnit unit, Health health, RuntimePoll poll) {
    Optional<StandbyState> stored = file.read(unit.instance());
    if (stored.isEmpty()) {
      // A new volume lacks the data that was handed over, so it is fenced instead of following.
      PrimaryClaim claim = unit.ownRecords().list().claim();
      stored =
          Optional.of(
              file.write(
                  unit.instance(),
                  StandbyState.source(0)
                      .afterClaim(
                          new PrimaryClaim(claim.epoch(), claim.primary(), Optional.empty()),
                          unit.folder())));
    }
    StandbyState state = stored.get();
    Optional<PrimaryClaim> handover = poll.handover();
    if (handover.isPresent() && handover.get().epoch() > state.epoch()) {
      state =
          file.write(
              unit.instance(),
              state.afterClaim(handover.get(), unit.folder()).withUnpublished(handover));
    }
    if (!state.isSource() && unit.engine().isWritable(health)) {
      unit.engine().fence(unit.instance());
    }
    state = publishClaim(unit, state);
    return state.isSource() ? runAsSource(unit, state, health) : runAsStandby(unit, state, poll);
  }

  /** A claim belongs in the folder of the set that loses the primary role. */
  private StandbyState publishClaim(StandbyUnit unit, StandbyState state) {
    try {
      state
          .unpublished()
          .ifPresent(claim ->
              unit.records(claim.isHandover() ? unit.folder() : state.peer().orElseThrow().folder())
                  .publish(claim, unit));
      return file.write(unit.instance(), state.withUnpublished(Optional.empty()));
    } catch (PluginException e) {
      LOG.warn("The change of the primary is not recorded yet: {}", e.getMessage());
      return state;
    }
  }

  private Round runAsSource(StandbyUnit unit, StandbyState before, Health health) {
    follower = Optional.empty();
    StandbyRecords own = unit.ownRecords();
    StandbyRecords.Listing listing = own.list();
    StandbyState state = file.write(unit.instance(), before.afterClaim(listing.claim(), own.set()));
    hasStandbys = !listing.heartbeats().isEmpty();
    hasReadClaims = true;
    if (!state.isSource()) {
      return new Round(Map.of(), Duration.ZERO);
    }
    boolean isPaired = hasStandbys || state.epoch() > 0 || unit.desired().isPresent();
    if (!unit.engine().isWritable(health)) {
      publisher = Optional.empty();
      return new Round(Map.of(), isPaired ? REPLICA_INTERVAL : REPLICA_INTERVAL_WITHOUT_STANDBYS);
    }
    if (listing.claim().epoch() < state.epoch()) {
      own.publish(PrimaryClaim.withoutHandover(state.epoch(), own.set()), unit);
    }
    if (!hasStandbys && unit.desired().isEmpty()) {
      return new Round(Map.of(), isPaired ? PRIMARY_INTERVAL : INTERVAL_WITHOUT_STANDBYS);
    }
    publisher = publisher.or(() -> Optional.of(new SourcePublisher(state.initialFacts())));
    return new Round(
        publisher.orElseThrow().run(unit, state.epoch(), listing, health),
        publisher.orElseThrow().hasRequests() ? SWITCHOVER_INTERVAL : PRIMARY_INTERVAL);
  }

  private Round runAsStandby(StandbyUnit unit, StandbyState before, RuntimePoll poll) {
    publisher = Optional.empty();
    long primaryEpoch =
        poll.primaryEpoch() > before.epoch() ? poll.primaryEpoch() : readClaimedEpoch(unit);
    if (before.role().equals(StandbyProtocol.FENCED)
        && unit.desired().isEmpty()
        && primaryEpoch <= before.epoch()
        && !poll.forcesPromotionAt(before.epoch())) {
      return new Round(Map.of(), PRIMARY_INTERVAL);
    }
    StandbySettings peer = unit.desired().or(before::peer).orElseThrow();
    if (follower.filter(one -> one.follows(peer.folder())).isEmpty()) {
      unit.engine().reset();
      follower = Optional.of(new StandbyFollower(file, unit.instance(), peer.folder()));
    }
    return follower.orElseThrow().run(unit, before.withPeer(peer), poll, primaryEpoch);
  }

  /**
   * Returns the epoch at which this set's primary has claimed its role. A unit that was down has
   * missed that.
   */
  private long readClaimedEpoch(StandbyUnit unit) {
    if (unit.hasElapsed(FOLLOWER_CLAIM_INTERVAL, lastClaimCheck)) {
      lastClaimCheck = unit.now();
      try {
        PrimaryClaim claim = unit.ownRecords().list().claim();
        claimedEpoch = claim.names(unit.folder()) ? claim.epoch() : 0;
        hasReadClaims = true;
      } catch (PluginException e) {
        LOG.debug("The follower reports a failing bucket.", e);
      }
    }
    return claimedEpoch;
  }
}
