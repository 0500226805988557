package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.backup.Place;
import io.upm.records.standby.PrimaryClaim;
import io.upm.spi.PluginException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a unit's claims. A claim belongs in the folder of the set that loses the primary role. The
 * winner repeats it in its own.
 */
final class ClaimPublisher {
  /** A lifecycle rule expires an object after one day at the earliest. */
  private static final Duration RENEWAL_INTERVAL = Duration.ofHours(6);

  private static final Logger LOG = LoggerFactory.getLogger(ClaimPublisher.class);

  private Instant lastRenewal = Instant.EPOCH;
  private boolean hasPublishedOwnClaim;

  /**
   * Publishes the unit's pending claim, unless another set has taken over meanwhile, and returns
   * the next state.
   */
  StandbyState publishPending(StandbyUnit unit, StandbyState state) {
    if (state.unpublished().isEmpty()) {
      return state;
    }
    PrimaryClaim claim = state.unpublished().get();
    Place loser =
        claim.names(unit.folder().toString())
            ? StandbyUnit.folderOf(state.peer().orElseThrow())
            : unit.folder();
    try {
      PrimaryClaim newest = new RecordReader(unit, loser).newestClaimOfPeer();
      if (!TakeoverRules.isOvertaken(claim, newest, loser.toString(), state)) {
        unit.standbyRecords(loser).publish(claim, unit);
      } else if (state.isSource() || claim.isHandover()) {
        return StandbyState.fenced(Math.max(state.epoch(), newest.epoch()), newest.primary());
      }
      return state.withUnpublished(Optional.empty());
    } catch (PluginException e) {
      LOG.warn("The change of the primary is not recorded yet: {}", e.getMessage());
      return state;
    }
  }

  /** Publishes a writable primary's own claim, if the stored one is outdated. */
  void publishOwn(
      StandbyUnit unit, StandbyState state, RecordReader.Accepted<PrimaryClaim> stored) {
    // The new volumes of a restored detached set need a claim with its new id.
    boolean needsRewrite =
        (!stored.isAuthentic() && unit.encrypts())
            || (state.detachedFrom().isPresent() && !unit.isNamedBy(stored.value()));
    if (stored.value().epoch() < state.epoch() || (needsRewrite && !hasPublishedOwnClaim)) {
      hasPublishedOwnClaim = true;
      unit.standbyRecords(unit.folder()).publish(state.ownClaim(unit), state.release(), unit);
    }
  }

  /**
   * Rewrites the claim in the old source's folder, so that it doesn't expire before that set
   * returns. A claim that a user has deleted stays deleted.
   */
  void renewFence(StandbyUnit unit, StandbyState state) {
    if (!unit.hasElapsed(RENEWAL_INTERVAL, lastRenewal)) {
      return;
    }
    lastRenewal = unit.now();
    try {
      state
          .peer()
          .map(StandbyUnit::folderOf)
          .ifPresent(old -> {
            var reader = new RecordReader(unit, old);
            PrimaryClaim accepted = reader.newestClaim();
            // Without a MAC, it is signed only if it says nothing but what this unit knows.
            PrimaryClaim claim =
                reader
                    .unauthenticatedClaim()
                    .filter(
                        PrimaryClaim.withoutHandover(state.epoch(), unit.folder().toString())
                            ::equals)
                    .orElse(accepted);
            if (claim.names(unit.folder().toString()) && claim.epoch() == state.epoch()) {
              unit.standbyRecords(old).publish(claim, unit);
            }
          });
    } catch (PluginException e) {
      LOG.warn("The claim that fences the old source was not renewed: {}", e.getMessage());
    }
  }
}
