package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.kit.FileWork;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.StandbyProtocol;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Serves the standbys of a writable primary: publishes its report, and finds out when its successor
 * can take over.
 */
final class SourcePublisher {
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);
  private static final Duration HEARTBEATS_INTERVAL = Duration.ofMinutes(1);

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

  /** Runs one round, and returns health facts. */
  Map<String, String> run(
      StandbyUnit unit, long epoch, StandbyRecords.Listing listing, Health health) {
    String successor = unit.desired().map(StandbySettings::source).orElse("");
    if (!successor.isEmpty()
        || heartbeats.size() != listing.heartbeats().size()
        || unit.hasElapsed(HEARTBEATS_INTERVAL, lastRead)) {
      readHeartbeats(unit, listing);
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
    return successor.isEmpty()
        ? Map.of(
            StandbyProtocol.PEER,
            heartbeats.stream()
                .filter(one -> !unit.hasElapsed(HEARTBEATS_INTERVAL.multipliedBy(5), one.time()))
                .map(StandbyHeartbeat::set)
                .distinct()
                .collect(Collectors.joining(", ")))
        : handoverFacts(epoch, successor, requests);
  }

  private Map<String, String> handoverFacts(
      long epoch, String successor, List<StandbyHeartbeat> requests) {
    if (requests.isEmpty()) {
      return Map.of(
          StandbyProtocol.NOTICE,
          heartbeats.stream().anyMatch(one -> one.set().equals(successor))
              ? "That set has not asked to take over. It does once it is ready, and its spec.standbyOf is removed."
              : "That set is not a standby of this one. Correct or remove spec.standbyOf.");
    }
    long highest = requests.stream().mapToLong(StandbyHeartbeat::epoch).reduce(epoch, Math::max);
    return requests.stream()
        .map(StandbyHeartbeat::obstacle)
        .filter(obstacle -> !obstacle.isEmpty())
        .findFirst()
        .map(obstacle -> Map.of(StandbyProtocol.NOTICE, obstacle))
        .orElse(
            Map.of(
                StandbyProtocol.PEER,
                successor,
                StandbyProtocol.NEXT_EPOCH,
                Long.toString(highest + 1)));
  }

  private void readHeartbeats(StandbyUnit unit, StandbyRecords.Listing listing) {
    StandbyRecords own = unit.ownRecords();
    var found = new ArrayList<StandbyHeartbeat>();
    for (String prefix : listing.heartbeats()) {
      own.heartbeat(prefix)
          .ifPresent(heartbeat -> {
            if (unit.hasElapsed(StandbyRecords.MAX_LAG, heartbeat.time())) {
              own.store().remove(prefix);
            } else {
              found.add(heartbeat);
            }
          });
    }
    heartbeats = found;
    lastRead = unit.now();
  }

  private void publishReport(StandbyUnit unit, long epoch, String successor, Health health) {
    Instant time = unit.now();
    description.putAll(unit.engine().describePrimary(unit.instance(), health));
    var values = new HashMap<>(description);
    values.put(SourceReport.EPOCH, Long.toString(epoch));
    values.put(SourceReport.SUCCESSOR, successor);
    CertificateFiles.of(unit.instance())
        .flatMap(CertificateFiles::authority)
        .ifPresent(file ->
            values.put(
                SourceReport.CA,
                FileWork.get("the CA can't be read", () -> Files.readString(file))));
    unit.ownRecords().publish(passwords.attachTo(unit, time, values));
    lastReport = time;
    reportedSuccessor = successor;
  }
}
