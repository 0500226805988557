package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.backup.ManifestAuthentication;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.folder.ArchivingUnit;
import io.upm.plugin.kit.folder.FolderRecords;
import io.upm.records.standby.PrimaryClaim;
import io.upm.spi.PluginException;
import io.upm.spi.store.BackupManifest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads the {@link StandbyRecords} that a unit may act on. It skips a damaged or unauthenticated
 * record as if it didn't exist, and keeps a message about the first one. An instance serves one
 * round.
 */
final class RecordReader {
  /** Limits the requests that forged records cause. */
  private static final int MAX_RECORDS = 200;

  /** A standby that has been silent for longer is stopped or gone, and needs no alert. */
  private static final Duration MAX_SILENCE = Duration.ofHours(1);

  private final StandbyUnit unit;
  private final FolderRecords records;
  private final boolean acceptsUnauthenticated;
  private Optional<String> refusal = Optional.empty();
  private Optional<PrimaryClaim> unauthenticatedClaim = Optional.empty();

  /** A record, with its folder, and whether it has a valid MAC. */
  record Accepted<T>(T value, Place folder, boolean isAuthentic) {}

  RecordReader(StandbyUnit unit, Place set) {
    this.unit = unit;
    this.acceptsUnauthenticated = unit.acceptsUnauthenticated();
    this.records = unit.records(set);
  }

  /** A set without a claim is the primary at epoch 0. */
  Accepted<PrimaryClaim> newestClaim(StandbyRecords.Listing listing) {
    return listing.claims().reversed().stream()
        .limit(MAX_RECORDS)
        .flatMap(folder -> read(folder, StandbyManifests::decodeClaim).stream())
        .findFirst()
        .orElseGet(() ->
            new Accepted<>(
                PrimaryClaim.withoutHandover(0, records.set().toString()),
                records.set(),
                /* isAuthentic= */ true));
  }

  /** Whether the unit's set has claimed the primary role after an epoch. */
  boolean hasOwnClaimAfter(long epoch) {
    return claimsAfter(epoch).anyMatch(unit::isNamedBy);
  }

  /**
   * Returns the newest claim of a set that this one may have handed over to. Until that set has
   * published its own claim, its folder can still have one that names a third set.
   */
  PrimaryClaim newestClaimOfPeer() {
    PrimaryClaim newest = newestClaim();
    String peer = records.set().toString();
    if (newest.names(peer) || newest.names(unit.folder().toString())) {
      return newest;
    }
    return new RecordReader(unit, unit.folder())
        .claimsAfter(newest.epoch())
        .filter(claim -> claim.isHandover() && claim.names(peer))
        .findFirst()
        .map(PrimaryClaim::withoutFinalPosition)
        .orElse(newest);
  }

  private Stream<PrimaryClaim> claimsAfter(long epoch) {
    return new StandbyRecords(records)
        .list().claims().reversed().stream()
            .limit(MAX_RECORDS)
            .flatMap(folder -> read(folder, StandbyManifests::decodeClaim).stream())
            .map(Accepted::value)
            .filter(claim -> claim.epoch() > epoch);
  }

  PrimaryClaim newestClaim() {
    return newestClaim(new StandbyRecords(records).list()).value();
  }

  List<Accepted<StandbyHeartbeat>> heartbeats(StandbyRecords.Listing listing) {
    return listing.heartbeats().stream()
        .limit(MAX_RECORDS)
        .flatMap(folder ->
            read(
                folder,
                StandbyManifests::decodeHeartbeat,
                one -> !unit.hasElapsed(MAX_SILENCE, one.time()))
                .stream())
        .toList();
  }

  /** Returns the set's last report, which may be from an earlier epoch. */
  Optional<Accepted<SourceReport>> report() {
    return read(records.reportFolder(), StandbyManifests::decodeReport);
  }

  /** Returns the first claim that was skipped only because it has no valid MAC. */
  Optional<PrimaryClaim> unauthenticatedClaim() {
    return unauthenticatedClaim;
  }

  /** Returns which record was skipped, and what the user can do. */
  Optional<String> refusal() {
    return refusal;
  }

  private <T> Optional<Accepted<T>> read(Place folder, Function<BackupManifest, T> decoder) {
    return read(folder, decoder, _ -> true);
  }

  private <T> Optional<Accepted<T>> read(
      Place folder, Function<BackupManifest, T> decoder, Predicate<T> needsMessage) {
    try {
      return records
          .read(folder)
          .flatMap(manifest -> {
            T value = FolderRecords.decode(folder, manifest, decoder);
            boolean isAuthentic = FolderRecords.isAuthentic(folder, manifest, unit.context());
            if (isAuthentic || acceptsUnauthenticated) {
              return Optional.of(new Accepted<>(value, folder, isAuthentic));
            }
            if (value instanceof PrimaryClaim claim && unauthenticatedClaim.isEmpty()) {
              unauthenticatedClaim = Optional.of(claim);
            }
            if (needsMessage.test(value)) {
              throw PluginException.user(unauthenticated(folder));
            }
            return Optional.empty();
          });
    } catch (PluginException e) {
      if (e.kind() != PluginException.Kind.USER) {
        throw e;
      }
      refusal = refusal.or(() -> Optional.of(ArchivingUnit.messageOf(e)));
      return Optional.empty();
    }
  }

  private String unauthenticated(Place folder) {
    return "The record %s is ignored, because no key of this set's BackupStore authenticates it. Unless your standby or source wrote it, delete it, and replace the bucket's access key. If that set has another key, add it as %s. If it has none, or UPM 0.3.0 wrote the record, %s."
        .formatted(
            folder,
            Place.PREVIOUS_KEYS,
            ManifestAuthentication.isRequired(unit.context())
                ? "set the BackupStore's spec.requireAuthentication to false"
                : "set spec.backup.allowStandbys to Any");
  }
}
