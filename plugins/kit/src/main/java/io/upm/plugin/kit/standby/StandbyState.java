package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.backup.Place;
import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.StandbyReply;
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
 */
record StandbyState(
    Role role,
    long epoch,
    Optional<StandbySettings> peer,
    Optional<PrimaryClaim> unpublished,
    StandbyReply release) {

  static StandbyState source(long epoch) {
    return new StandbyState(
        Role.SOURCE, epoch, Optional.empty(), Optional.empty(), StandbyReply.NONE);
  }

  static StandbyState following(long epoch, StandbySettings peer) {
    return new StandbyState(
        Role.FOLLOWING, epoch, Optional.of(peer), Optional.empty(), StandbyReply.NONE);
  }

  boolean isSource() {
    return role == Role.SOURCE;
  }

  /** Returns the state of a source that has learned of a claim in its own folder. */
  StandbyState afterClaim(PrimaryClaim claim, Place own) {
    if (claim.epoch() < epoch || (claim.epoch() == epoch && claim.names(own.toString()))) {
      return this;
    }
    return claim.names(own.toString())
        ? source(claim.epoch())
        : new StandbyState(
            claim.isHandover() ? Role.FOLLOWING : Role.FENCED,
            claim.epoch(),
            Optional.of(StandbySettings.throughBucket(claim.primary())),
            Optional.empty(),
            StandbyReply.NONE);
  }

  StandbyState withPeer(StandbySettings other) {
    return new StandbyState(
        Role.FOLLOWING, epoch, Optional.of(other), unpublished, StandbyReply.NONE);
  }

  StandbyState withEpoch(long other) {
    return new StandbyState(role, Math.max(epoch, other), peer, unpublished, release);
  }

  StandbyState withUnpublished(Optional<PrimaryClaim> claim) {
    return new StandbyState(role, epoch, peer, claim, release);
  }

  StandbyState released(long primaryEpoch, StandbyReply report) {
    return new StandbyState(Role.SOURCE, primaryEpoch, peer, unpublished, report);
  }

  /** Returns the result of the last {@link StandbyEngine#release}. */
  Map<String, String> initialFacts() {
    return release.release().map(StandbyReply.Release::facts).orElse(Map.of());
  }
}
