package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.folder.FolderRecords;
import io.upm.plugin.kit.standby.password.SharedPasswords;
import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.StandbyReply;
import io.upm.records.standby.StoredClaimCodec;
import io.upm.spi.store.ObjectStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * The claims, heartbeats and reports, through which a set and its standbys communicate. Different
 * claims never share a key, so the object store needs no conditional writes.
 */
public record StandbyRecords(FolderRecords records) {
  /** Retention no longer keeps logs for a standby that is further behind. */
  static final Duration MAX_LAG = Duration.ofDays(14);

  private static final String CLAIMS = StoredClaimCodec.CLAIMS;
  private static final String STANDBYS = StoredClaimCodec.STANDBYS;

  /** Creates the records of the set whose backups are in {@code set}. */
  public StandbyRecords(Place set, ObjectStore store) {
    this(new FolderRecords(set, store));
  }

  /**
   * The result of one listing.
   *
   * @param claims their folders, the newest last
   */
  record Listing(
      List<Place> claims,
      List<Place> heartbeats,
      List<Place> registrations,
      boolean hasPasswords) {}

  /**
   * Returns the standbys' units whose next logs must not be deleted. Keeping logs is safe, so
   * unauthenticated heartbeats count too.
   */
  public List<StandbyHeartbeat> retainedStandbys(Instant now) {
    return list().heartbeats().stream()
        .flatMap(folder ->
            records
                .read(folder)
                .map(manifest ->
                    FolderRecords.decode(folder, manifest, StandbyManifests::decodeHeartbeat))
                .stream())
        .filter(one -> Duration.between(one.dataUntil(), now).abs().compareTo(MAX_LAG) < 0)
        .toList();
  }

  Listing list() {
    List<String> keys = records.bounded(() -> records.store().list(records.root().prefix()));
    return new Listing(
        records.published(keys, records.root().below(CLAIMS)),
        records.published(keys, records.root().below(STANDBYS)),
        records.published(keys, records.registrationsFolder()),
        keys.contains(records.reportFolder().prefix() + SharedPasswords.OBJECT));
  }

  /**
   * Within an epoch, a forced claim sorts after the set's own, and a handover last, because it
   * loses no data.
   */
  void publish(PrimaryClaim claim, StandbyUnit author) {
    publish(claim, StandbyReply.NONE, author);
  }

  /** Also records when and with which data the author stopped following, for restores. */
  void publish(PrimaryClaim claim, StandbyReply release, StandbyUnit author) {
    String kind = claim.names(records.set().toString()) ? "own" : "peer";
    String name =
        String.format(
            Locale.ROOT,
            "%010d-%s-%08x",
            claim.epoch(),
            claim.isHandover() ? "planned" : kind,
            claim.primary().hashCode());
    records.write(
        records.root().below(CLAIMS).below(name),
        author.manifest(StoredClaimCodec.encode(claim, release)),
        author.context());
    records.announce(author);
  }

  void publish(StandbyHeartbeat heartbeat, StandbyUnit author) {
    records.write(
        heartbeatFolder(heartbeat.set(), author),
        author.manifest(StandbyManifests.encode(heartbeat)),
        author.context());
  }

  /** Deletes a unit's heartbeat, so that retention no longer keeps logs for it. */
  void withdrawHeartbeat(StandbyUnit author) {
    records.remove(heartbeatFolder(author.folder().toString(), author));
    records.announce(author);
  }

  private Place heartbeatFolder(String standby, StandbyUnit author) {
    return records
        .root()
        .below(STANDBYS)
        .below("%08x-%s".formatted(standby.hashCode(), author.instance().identity().unit()));
  }

  void publish(SourceReport report, StandbyUnit author) {
    records.write(records.reportFolder(), report.manifest(), author.context());
  }
}
