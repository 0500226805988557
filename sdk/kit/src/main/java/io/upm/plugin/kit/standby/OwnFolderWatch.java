package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.backup.Place;
import io.upm.records.standby.PrimaryClaim;
import io.upm.spi.PluginException;
import io.upm.spi.store.BackupManifest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A unit's view of the claims and heartbeats in its own set's folder. It lists them when a change
 * was announced, or its view is too old.
 */
final class OwnFolderWatch {
  private Optional<View> view = Optional.empty();
  private Optional<BackupManifest> announcement = Optional.empty();

  /**
   * The result of one listing.
   *
   * @param hasRefusedClaim whether a claim that sorts after {@code claim} was skipped. It is read
   *     again in each round, because the store may have refused one request
   * @param unauthenticatedClaim the newest of those that is intact, but has no valid MAC
   */
  record View(
      Instant time,
      boolean acceptsUnauthenticated,
      RecordReader.Accepted<PrimaryClaim> claim,
      boolean hasRefusedClaim,
      Optional<PrimaryClaim> unauthenticatedClaim,
      List<RecordReader.Accepted<StandbyHeartbeat>> heartbeats,
      List<Place> registrations,
      boolean hasPasswords,
      Optional<String> refusal) {}

  View read(StandbyUnit unit, Duration maxAge) {
    // The announcement is read first, so that a change during the listing causes another one.
    if ((maxAge.isPositive() && hasNewAnnouncement(unit))
        || view.filter(last ->
                !last.hasRefusedClaim()
                    && !unit.hasElapsed(maxAge, last.time())
                    && last.acceptsUnauthenticated() == unit.acceptsUnauthenticated())
            .isEmpty()) {
      view = Optional.empty();
      view = Optional.of(list(unit));
    }
    return view.orElseThrow();
  }

  /** Returns the last listing, unless it has failed. */
  Optional<View> last() {
    return view;
  }

  private boolean hasNewAnnouncement(StandbyUnit unit) {
    Optional<BackupManifest> previous = announcement;
    try {
      announcement = unit.ownRecords().lastAnnouncement();
      return !announcement.equals(previous);
    } catch (PluginException e) {
      if (e.kind() != PluginException.Kind.USER) {
        throw e;
      }
      // A damaged announcement must not hide a claim.
      return true;
    }
  }

  private static View list(StandbyUnit unit) {
    var reader = new RecordReader(unit, unit.folder());
    Instant time = unit.now();
    StandbyRecords.Listing listing = unit.standbyRecords(unit.folder()).list();
    RecordReader.Accepted<PrimaryClaim> claim = reader.newestClaim(listing);
    boolean hasRefusedClaim = reader.refusal().isPresent();
    List<RecordReader.Accepted<StandbyHeartbeat>> heartbeats = reader.heartbeats(listing);
    return new View(
        time,
        unit.acceptsUnauthenticated(),
        claim,
        hasRefusedClaim,
        reader.unauthenticatedClaim(),
        heartbeats,
        listing.registrations(),
        listing.hasPasswords(),
        reader.refusal());
  }

  /** Returns the current report of the set's primary, if that is another unit. */
  static Optional<SourceReport> reportOfOtherUnit(StandbyUnit unit) {
    return new RecordReader(unit, unit.folder())
        .report()
        .map(RecordReader.Accepted::value)
        .filter(report -> report.isFresh(unit) && !report.isFrom(unit));
  }
}
