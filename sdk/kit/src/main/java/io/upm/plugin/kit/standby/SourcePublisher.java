package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.standby.password.SharedPasswords;
import io.upm.records.standby.StandbyReply;
import io.upm.spi.instance.Health;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Serves the standbys of a writable primary: publishes its report, and finds out when its successor
 * can take over.
 */
final class SourcePublisher {
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);
  private static final Duration MAX_HEARTBEAT_AGE = Duration.ofMinutes(5);

  /**
   * Before a handover, this keeps short what the successor has to apply while writes are stopped.
   */
  private static final Duration FLUSH_INTERVAL = Duration.ofSeconds(4);

  /** It allows for the difference between two clusters' clocks. */
  private static final Duration MAX_REQUEST_AGE = Duration.ofSeconds(20);

  private final SharedPasswords passwords = new SharedPasswords();
  private List<StandbyHeartbeat> heartbeats = List.of();
  private Instant lastRead = Instant.EPOCH;
  private Instant lastReport = Instant.EPOCH;
  private Instant lastFlush = Instant.EPOCH;
  private String reportedSuccessor = "";
  private boolean hasRequests;
  private final Map<String, String> description;

  SourcePublisher(Map<String, String> inherited) {
    this.description = new HashMap<>(inherited);
  }

  /** Whether the successor had asked to take over in the last round. */
  boolean hasRequests() {
    return hasRequests;
  }

  /** Runs one round, and adds its findings to the status. */
  void run(
      StandbyUnit unit,
      StandbyState state,
      OwnFolderWatch.View folder,
      Health health,
      StandbyReply.Draft status) {
    long epoch = state.epoch();
    String successor = state.successor(unit.desired()).orElse("");
    if (!folder.time().equals(lastRead)) {
      onListing(unit, folder);
    }
    List<StandbyHeartbeat> requests =
        heartbeats.stream()
            .filter(one ->
                one.set().equals(successor)
                    && one.requestedAt() == epoch
                    && !unit.hasElapsed(MAX_REQUEST_AGE, one.time()))
            .toList();
    hasRequests = !requests.isEmpty();
    boolean flushes = hasRequests && unit.hasElapsed(FLUSH_INTERVAL, lastFlush);
    if (flushes
        || !successor.equals(reportedSuccessor)
        || unit.hasElapsed(REPORT_INTERVAL, lastReport)
        || passwords.areOutdated(unit)) {
      publishReport(unit, epoch, successor, health);
    }
    if (flushes) {
      unit.engine().flush(unit.instance());
      lastFlush = unit.now();
    }
    if (!successor.isEmpty()) {
      status.notice = unit.engine().handoverObstacle(unit.instance());
      if (status.notice.isEmpty()) {
        checkSuccessor(epoch, successor, requests, status);
      }
      return;
    }
    status.peer =
        heartbeats.stream()
            .filter(one -> !unit.hasElapsed(MAX_HEARTBEAT_AGE, one.time()))
            .map(StandbyHeartbeat::set)
            .distinct()
            .collect(Collectors.joining(", "));
  }

  private void checkSuccessor(
      long epoch, String successor, List<StandbyHeartbeat> requests, StandbyReply.Draft status) {
    if (requests.isEmpty()) {
      status.notice =
          Optional.of(
              heartbeats.stream().anyMatch(one -> one.set().equals(successor))
                  ? "That set has not asked to take over. It does once it is ready, and its spec.standbyOf is removed. To stay the primary, remove this set's spec.standbyOf."
                  : "That set is not a standby of this one. Correct or remove spec.standbyOf.");
      return;
    }
    List<String> ids =
        requests.stream().flatMap(request -> request.setId().stream()).distinct().toList();
    if (ids.size() > 1) {
      status.notice =
          Optional.of(
              "Two sets with that folder ask to take over. Delete the copy, or give its BackupStore a prefix of its own.");
      return;
    }
    status.notice =
        requests.stream()
            .map(StandbyHeartbeat::obstacle)
            .filter(obstacle -> !obstacle.isEmpty())
            .findFirst();
    if (status.notice.isEmpty()) {
      status.peer = successor;
      status.successorId = ids.stream().findFirst();
      status.nextEpoch = Optional.of(highestEpoch(epoch) + 1);
    }
  }

  /**
   * The next primary's epoch must exceed that of every standby. Only then do they notice the
   * change, and their requests for a promotion expire.
   */
  private long highestEpoch(long own) {
    return heartbeats.stream().mapToLong(StandbyHeartbeat::epoch).reduce(own, Math::max);
  }

  private void onListing(StandbyUnit unit, OwnFolderWatch.View folder) {
    var found = new ArrayList<StandbyHeartbeat>();
    for (RecordReader.Accepted<StandbyHeartbeat> heartbeat : folder.heartbeats()) {
      if (unit.hasElapsed(StandbyRecords.MAX_LAG, heartbeat.value().time())) {
        unit.ownRecords().store().remove(heartbeat.folder().prefix());
      } else {
        found.add(heartbeat.value());
      }
    }
    if (!folder.hasPasswords()) {
      // A lifecycle rule expires them, because they are written only after a change.
      passwords.forgetUpload();
    }
    heartbeats = found;
    lastRead = folder.time();
  }

  private void publishReport(StandbyUnit unit, long epoch, String successor, Health health) {
    Instant time = unit.now();
    description.putAll(unit.engine().describePrimary(unit.instance(), health));
    var values = new HashMap<>(description);
    values.putAll(SharedParameters.publish(unit));
    values.putAll(RelayedWindow.valuesOf(health));
    Optional<String> ca =
        CertificateFiles.of(unit.instance())
            .flatMap(CertificateFiles::authority)
            .map(file -> FileWork.get("the CA can't be read", () -> Files.readString(file)));
    values.putAll(SourceReport.values(epoch, highestEpoch(epoch), successor, ca, unit));
    unit.standbyRecords(unit.folder())
        .publish(new SourceReport(passwords.attachTo(unit, time, values)), unit);
    lastReport = time;
    reportedSuccessor = successor;
  }
}
