package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.folder.ArchivingUnit;
import io.upm.plugin.kit.standby.password.SharedPasswords;
import io.upm.records.standby.FollowerStatus;
import io.upm.records.standby.PrimaryClaim;
import io.upm.spi.PluginException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A standby unit's view of its source's records, and its heartbeats there. It keeps what it read
 * last while the bucket fails.
 */
final class SourceWatch {
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(30);
  private static final Duration IDLE_HEARTBEAT_INTERVAL = Duration.ofMinutes(2);
  private static final Duration IDLE_LISTING_INTERVAL = Duration.ofMinutes(10);

  /** A new primary's clock may be behind that of the old one. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

  private static final Duration REQUEST_INTERVAL = Duration.ofSeconds(3);

  private static final Logger LOG = LoggerFactory.getLogger(SourceWatch.class);

  private final Place folder;
  private final SharedPasswords passwords = new SharedPasswords();
  private PrimaryClaim claim;
  private Optional<SourceReport> report = Optional.empty();

  private Optional<StandbyHeartbeat> sent = Optional.empty();
  private Instant lastRead = Instant.EPOCH;
  private String failure = "";
  private Instant lastListing = Instant.EPOCH;
  private Instant newestReport;
  private Optional<String> refusal = Optional.empty();

  /** Creates a watch that ignores reports from before {@code newestReport}. */
  SourceWatch(Place folder, Instant newestReport) {
    this.newestReport = newestReport;
    this.folder = folder;
    this.claim = PrimaryClaim.withoutHandover(0, folder.toString());
  }

  /** Makes the next refresh run at once, and list the claims. */
  void expireClaim() {
    lastRead = Instant.EPOCH;
    lastListing = Instant.EPOCH;
  }

  /** Makes the next refresh list the claims, even while the source reports. */
  void expireListing() {
    lastListing = Instant.EPOCH;
  }

  FollowerStatus.Liveness liveness(StandbyUnit unit) {
    if (!failure.isEmpty() || (report.isEmpty() && refusal.isPresent())) {
      return FollowerStatus.Liveness.UNKNOWN;
    }
    return report.filter(one -> one.isFresh(unit)).isPresent()
        ? FollowerStatus.Liveness.ALIVE
        : FollowerStatus.Liveness.SILENT;
  }

  /** A heartbeat that stays only keeps logs, and the source deletes it in the end. */
  void withdraw(StandbyUnit unit) {
    try {
      unit.standbyRecords(folder).withdrawHeartbeat(unit);
    } catch (PluginException e) {
      LOG.warn("{} still lists this unit as a standby: {}", folder, e.getMessage());
    }
  }

  void refreshIfOlder(Duration interval, StandbyUnit unit) {
    if (!unit.hasElapsed(interval, lastRead)) {
      return;
    }
    try {
      refresh(unit);
      failure = "";
    } catch (PluginException e) {
      failure = ArchivingUnit.messageOf(e);
    }
    lastRead = unit.now();
  }

  private void refresh(StandbyUnit unit) {
    var reader = new RecordReader(unit, folder);
    Optional<RecordReader.Accepted<SourceReport>> found = reader.report();
    Optional<SourceReport> latest =
        found.map(RecordReader.Accepted::value).filter(one -> !isReplayed(one, unit));
    // A source stops reporting when it finds a new claim, so its reports replace most listings.
    if (latest
            .filter(one ->
                one.isFresh(unit) && one.confirms(claim, folder) && one.successor().isEmpty())
            .isEmpty()
        || refusal.isPresent()
        || unit.hasElapsed(IDLE_LISTING_INTERVAL, lastListing)) {
      PrimaryClaim listed = reader.newestClaimOfPeer();
      // A claim that can no longer be read still holds.
      claim = reader.refusal().isPresent() && listed.epoch() < claim.epoch() ? claim : listed;
      lastListing = unit.now();
    }
    report = latest.filter(one -> one.confirms(claim, folder));
    refusal =
        found.isPresent() && latest.isEmpty()
            ? Optional.of(
                "The report of %s is ignored, because it is older than the one of %s. Check the source's clock, and who can write to the bucket."
                    .formatted(folder, newestReport))
            : reader.refusal();
    if (report.isPresent()) {
      newestReport = Collections.max(List.of(newestReport, report.get().time()));
      passwords.read(unit, folder, report.get().manifest());
    }
  }

  /** An old report is authentic too, but would bring back an old CA and old passwords. */
  private boolean isReplayed(SourceReport candidate, StandbyUnit unit) {
    return !candidate.isFresh(unit) && candidate.time().plus(MAX_CLOCK_SKEW).isBefore(newestReport);
  }

  /** Returns which of the source's records is ignored. */
  Optional<String> refusal() {
    return refusal;
  }

  /** Publishes a heartbeat if its request has changed, or one is due. */
  void send(StandbyHeartbeat heartbeat, StandbyUnit unit) {
    boolean isIdle = sent.filter(last -> last.position().equals(heartbeat.position())).isPresent();
    Duration interval =
        heartbeat.requestedAt() == StandbyHeartbeat.NO_REQUEST
            ? (isIdle ? IDLE_HEARTBEAT_INTERVAL : HEARTBEAT_INTERVAL)
            : REQUEST_INTERVAL;
    if (sent.filter(
            last ->
                last.requestedAt() == heartbeat.requestedAt()
                    && last.obstacle().equals(heartbeat.obstacle())
                    && !unit.hasElapsed(interval, last.time()))
        .isEmpty()) {
      unit.standbyRecords(folder).publish(heartbeat, unit);
      if (sent.isEmpty()) {
        unit.records(folder).announce(unit);
      }
      sent = Optional.of(heartbeat);
    }
  }

  Place folder() {
    return folder;
  }

  PrimaryClaim claim() {
    return claim;
  }

  /** Returns the source's report while it is the primary. */
  Optional<SourceReport> report() {
    return report;
  }

  SharedPasswords passwords() {
    return passwords;
  }

  /** Returns why the records couldn't be read; empty if they could. */
  String failure() {
    return failure;
  }

  /** Returns why this unit can't follow the source now. */
  Optional<String> obstacle(StandbyUnit unit) {
    if (!failure.isEmpty()) {
      return Optional.of(failure);
    }
    if (!claim.names(folder.toString()) && !claim.names(unit.folder().toString())) {
      return Optional.of(
          "%s is no longer the primary. Set spec.standbyOf.source to %s"
              .formatted(folder, claim.primary()));
    }
    if (report.isEmpty() && refusal.isPresent()) {
      return refusal;
    }
    return report.isPresent()
        ? unit.incompatibility(folder, report.get().manifest())
        : Optional.of(
            "%s has not confirmed that it is the primary. If that takes more than a minute, check that it runs, archives its logs continuously, and allows standbys in spec.backup.allowStandbys."
                .formatted(folder));
  }
}
