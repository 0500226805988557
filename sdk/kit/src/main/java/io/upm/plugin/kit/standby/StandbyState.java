package io.upm.plugin.kit.standby;

import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.StandbyReply;
import io.upm.records.standby.StandbyReply.Promotion;
import io.upm.records.standby.StandbyReply.Role;
import io.upm.records.standby.StandbySettings;
import java.util.Map;
import java.util.Optional;

/**
 * What a unit keeps on its volume about its set's role. Has no side effects.
 *
 * @param role {@code SOURCE}, {@code FOLLOWING} or {@code FENCED}
 * @param peer the set that it follows, or followed last
 * @param unpublished a claim that the bucket doesn't have yet
 * @param release what it reports from the end of its following until the next epoch
 * @param detachedFrom the source from which the data was detached. Only a new copy can follow that
 *     again
 * @param lastPrimary the set that it last knew as the primary, if that is not the peer
 */
record StandbyState(
    Role role,
    long epoch,
    Optional<StandbySettings> peer,
    Optional<PrimaryClaim> unpublished,
    StandbyReply release,
    Optional<String> detachedFrom,
    Optional<String> lastPrimary) {
  static StandbyState source(long epoch) {
    return of(Role.SOURCE, epoch, Optional.empty());
  }

  static StandbyState following(long epoch, StandbySettings peer) {
    return of(Role.FOLLOWING, epoch, Optional.of(peer));
  }

  static StandbyState fenced(long epoch, String primary) {
    return of(Role.FENCED, epoch, Optional.of(StandbySettings.throughBucket(primary)));
  }

  private static StandbyState of(Role role, long epoch, Optional<StandbySettings> peer) {
    return new StandbyState(
        role, epoch, peer, Optional.empty(), StandbyReply.NONE, Optional.empty(), Optional.empty());
  }

  boolean isSource() {
    return role == Role.SOURCE;
  }

  boolean isFenced() {
    return role == Role.FENCED;
  }

  /** Returns the state of a source that has learned of a claim in its own folder. */
  StandbyState afterClaim(PrimaryClaim claim, StandbyUnit unit) {
    if (claim.epoch() < epoch) {
      return this;
    }
    if (claim.names(unit.folder().toString())) {
      // A unit with a new volume learns here that its set was detached.
      return (claim.epoch() == epoch ? this : sourceAfter(claim, unit))
          .withDetachedFrom(
              detachedFrom.or(() -> claim.detachedFrom().filter(_ -> unit.isNamedBy(claim))));
    }
    return (claim.isHandover()
            ? following(claim.epoch(), StandbySettings.throughBucket(claim.primary()))
            : fenced(claim.epoch(), claim.primary()))
        .withDetachedFrom(detachedFrom.filter(claim::names));
  }

  /** A new volume needs the predecessor, to renew the claim that fences that set. */
  private static StandbyState sourceAfter(PrimaryClaim own, StandbyUnit unit) {
    return of(
        Role.SOURCE,
        own.epoch(),
        own.predecessor().filter(_ -> unit.isNamedBy(own)).map(StandbySettings::throughBucket));
  }

  /**
   * Returns the set to which a source's spec asks it to hand over. A detached set's spec may still
   * name its old source.
   */
  Optional<String> successor(Optional<StandbySettings> desired) {
    return desired
        .filter(settings -> !settings.detaches())
        .map(StandbySettings::source)
        .filter(folder -> !detachedFrom.equals(Optional.of(folder)));
  }

  /**
   * Returns the state of a detached unit whose spec makes it a standby again, and otherwise this
   * one.
   */
  StandbyState attachedIfDesired(Optional<StandbySettings> desired) {
    return desired
        .filter(settings -> isSource() && detachedFrom.isPresent() && settings.attaches())
        .map(settings ->
            following(epoch + 1, settings)
                .withDetachedFrom(detachedFrom)
                .withUnpublished(
                    Optional.of(PrimaryClaim.withoutHandover(epoch + 1, settings.source()))))
        .orElse(this);
  }

  /** Returns the claim that a primary keeps in its own folder. */
  PrimaryClaim ownClaim(StandbyUnit unit) {
    boolean hasAppliedPeer = release.promotion() != Promotion.RESUMING;
    return new PrimaryClaim(
        epoch,
        unit.folder().toString(),
        Optional.empty(),
        unit.setId(),
        peer.map(StandbySettings::source).filter(_ -> hasAppliedPeer),
        detachedFrom);
  }

  /** The pending claim of a forced promotion goes to the peer, so it would fence a new source. */
  boolean mayFollow(StandbySettings desired, StandbyUnit unit) {
    return unpublished.filter(claim -> claim.names(unit.folder().toString())).isEmpty()
        || peer.filter(current -> current.source().equals(desired.source())).isPresent();
  }

  StandbyState withPeer(StandbySettings other) {
    return new StandbyState(
        Role.FOLLOWING,
        epoch,
        Optional.of(other),
        unpublished,
        StandbyReply.NONE,
        detachedFrom,
        lastPrimary
            .or(() -> peer.map(StandbySettings::source))
            .filter(folder -> !folder.equals(other.source())));
  }

  StandbyState withLastPrimary(Optional<String> folder) {
    return new StandbyState(role, epoch, peer, unpublished, release, detachedFrom, folder);
  }

  StandbyState withEpoch(long other) {
    return new StandbyState(
        role, Math.max(epoch, other), peer, unpublished, release, detachedFrom, lastPrimary);
  }

  StandbyState withUnpublished(Optional<PrimaryClaim> claim) {
    return new StandbyState(role, epoch, peer, claim, release, detachedFrom, lastPrimary);
  }

  private StandbyState withDetachedFrom(Optional<String> folder) {
    return new StandbyState(role, epoch, peer, unpublished, release, folder, lastPrimary);
  }

  /** A detached unit forgets its peer, so that it never writes to that set's folder again. */
  StandbyState released(long primaryEpoch, StandbyReply report) {
    return report.promotion() == Promotion.DETACHING
        ? new StandbyState(
            Role.SOURCE,
            primaryEpoch,
            Optional.empty(),
            Optional.empty(),
            report,
            peer.map(StandbySettings::source),
            Optional.empty())
        : new StandbyState(
            Role.SOURCE,
            primaryEpoch,
            peer,
            unpublished,
            report,
            Optional.empty(),
            Optional.empty());
  }

  /** Returns the result of the last {@link StandbyEngine#release}. */
  Map<String, String> initialFacts() {
    return release.release().map(StandbyReply.Release::facts).orElse(Map.of());
  }
}
