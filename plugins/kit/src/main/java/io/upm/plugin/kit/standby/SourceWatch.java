package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.backup.Place;
import io.upm.spi.PluginException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A standby unit's view of its source's records, and its heartbeats there. It keeps what it read
 * last while the bucket fails.
 */
final class SourceWatch {
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(30);
  private static final Duration REQUEST_INTERVAL = Duration.ofSeconds(3);

  private final Place folder;
  private final SharedPasswords passwords = new SharedPasswords();
  private PrimaryClaim claim;
  private Optional<SourceReport> report = Optional.empty();

  private Optional<StandbyHeartbeat> sent = Optional.empty();
  private Instant lastRead = Instant.EPOCH;
  private String failure = "";

  SourceWatch(Place folder) {
    this.folder = folder;
    this.claim = PrimaryClaim.withoutHandover(0, folder);
  }

  void refreshIfOlder(Duration interval, StandbyUnit unit) {
    if (!unit.hasElapsed(interval, lastRead)) {
      return;
    }
    try {
      StandbyRecords records = unit.records(folder);
      claim = records.list().claim();
      report = records.report(claim);

      report.ifPresent(current -> passwords.read(unit, records, current));
      failure = "";
    } catch (PluginException e) {
      failure = StandbyUnit.messageOf(e);
    }
    lastRead = unit.now();
  }

  /** Publishes a heartbeat if its request has changed, or one is due. */
  void send(StandbyHeartbeat heartbeat, StandbyUnit unit) {
    Duration interval =
        heartbeat.requestedAt() == StandbyHeartbeat.NO_REQUEST
            ? HEARTBEAT_INTERVAL
            : REQUEST_INTERVAL;
    if (sent.filter(
            last ->
                last.requestedAt() == heartbeat.requestedAt()
                    && last.obstacle().equals(heartbeat.obstacle())
                    && !unit.hasElapsed(interval, last.time()))
        .isEmpty()) {
      unit.records(folder).publish(heartbeat, unit);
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
    if (!claim.names(folder) && !claim.names(unit.folder())) {
      return Optional.of(
          "%s is no longer the primary. Set spec.standbyOf.source to %s"
              .formatted(folder, claim.primary()));
    }
    return report.isPresent()
        ? unit.incompatibility(folder, report.get().manifest())
        : Optional.of(
            "%s has not confirmed that it is the primary. If that takes more than a minute, check that it runs with UPM 0.3.0 or later, and archives its logs continuously."
                .formatted(folder));
  }
}
