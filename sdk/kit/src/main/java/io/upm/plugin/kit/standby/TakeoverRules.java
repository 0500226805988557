package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.backup.Place;
import io.upm.records.standby.PrimaryClaim;
import java.util.Optional;

/**
 * Decides which set a claim promotes, and which of two competing claims holds. Has no side effects.
 */
final class TakeoverRules {
  private TakeoverRules() {}

  /**
   * Whether a claim promotes a unit's set. Without the ids, only a set that has asked can know
   * that.
   */
  static boolean isFor(StandbyUnit unit, PrimaryClaim claim, boolean hasAsked) {
    return unit.isNamedBy(claim)
        && (hasAsked || (claim.setId().isPresent() && unit.setId().isPresent()));
  }

  /**
   * Whether a claim comes too late. It fences only the loser, so it must not be used once that set
   * has a successor, or has become the primary again.
   *
   * @param newest the newest claim in the loser's folder
   */
  static boolean isOvertaken(
      PrimaryClaim claim, PrimaryClaim newest, String loser, StandbyState state) {
    if (newest.names(loser)) {
      return newest.epoch() >= claim.epoch();
    }
    if (newest.names(claim.primary(), claim.setId())) {
      return false;
    }
    // The loser's folder has the claim of its earlier successor until it has published its own.
    boolean isEarlier = newest.epoch() < claim.epoch() && newest.epoch() <= state.epoch();
    boolean precedesFence = state.isFenced() && newest.epoch() < state.epoch();
    return !(isEarlier && (precedesFence || newest.names(claim.primary())));
  }

  /** Returns the claim of a forced promotion, with an epoch above all that the unit knows of. */
  static PrimaryClaim forcedClaim(
      StandbyUnit unit, StandbyState state, PrimaryClaim newest, Optional<SourceReport> report) {
    long reported = report.map(SourceReport::highestEpoch).orElse(0L);
    return PrimaryClaim.withoutHandover(
            Math.max(Math.max(state.epoch(), newest.epoch()), reported) + 1,
            unit.folder().toString())
        .withSetId(unit.setId());
  }

  /**
   * Returns the problem of a standby that has got its source's BackupStore. Its claim would name
   * the source's own folder, and so fence nothing.
   */
  static Optional<String> folderOfSource(StandbyUnit unit, Place source) {
    if (!source.equals(unit.folder())) {
      return Optional.empty();
    }
    return Optional.of(
        "This set has the same backup folder as its source, so it can't take over. Give its BackupStore a prefix of its own again, and set spec.standbyOf.source to "
            + source);
  }

  /** Returns the problem of a unit whose folder a claim names, although it is not promoted. */
  static Optional<String> takeoverByCopy(
      StandbyUnit unit, StandbyState state, PrimaryClaim newest) {
    if (!newest.names(unit.folder().toString()) || newest.epoch() <= state.epoch()) {
      return Optional.empty();
    }
    return Optional.of(
        "Another set with the folder %1$s has taken over. Give this set's BackupStore a prefix of its own, and set spec.standbyOf.source to %1$s"
                .formatted(unit.folder())
            + (unit.isNamedBy(newest)
                ? ". If there is no other set, remove spec.standbyOf instead."
                : ""));
  }
}
