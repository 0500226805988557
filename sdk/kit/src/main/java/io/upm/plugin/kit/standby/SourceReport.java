package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.backup.Place;
import io.upm.records.standby.PrimaryClaim;
import io.upm.spi.store.BackupManifest;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** What a primary publishes for its standbys every few seconds. */
public record SourceReport(BackupManifest manifest) {
  private static final String EPOCH = "upm:epoch";

  /** The folder in the source's own {@code spec.standbyOf}. */
  private static final String SUCCESSOR = "upm:successor";

  /** A drill raises a standby's epoch above that of its source. */
  private static final String HIGHEST_EPOCH = "upm:highestEpoch";

  static final String CA = "upm:ca";
  private static final String ENCRYPTS = "upm:encrypts";
  private static final Duration MAX_AGE = Duration.ofSeconds(30);

  /** Returns the values that a report has beside the engine's. */
  static Map<String, String> values(
      long epoch, long highestEpoch, String successor, Optional<String> ca, StandbyUnit unit) {
    var values = new HashMap<>(Map.of(EPOCH, Long.toString(epoch), SUCCESSOR, successor));
    values.put(HIGHEST_EPOCH, Long.toString(highestEpoch));
    values.put(ENCRYPTS, Boolean.toString(unit.encrypts()));
    ca.ifPresent(pem -> values.put(CA, pem));
    return values;
  }

  /** Returns a value of {@link StandbyEngine#describePrimary}, or an empty string. */
  public String value(String key) {
    return manifest.position().getOrDefault(key, "");
  }

  /** Returns a time just before the values were read, by the source's clock. */
  public Instant time() {
    return Instant.parse(manifest.began());
  }

  long epoch() {
    return Long.parseLong(value(EPOCH));
  }

  /** Returns the highest epoch of the source and its standbys; 0 in a stored report of 0.3.0. */
  long highestEpoch() {
    return value(HIGHEST_EPOCH).isEmpty() ? 0 : Long.parseLong(value(HIGHEST_EPOCH));
  }

  String successor() {
    return value(SUCCESSOR);
  }

  Optional<String> ca() {
    return Optional.of(value(CA)).filter(pem -> !pem.isEmpty());
  }

  boolean encrypts() {
    return Boolean.parseBoolean(value(ENCRYPTS));
  }

  boolean isFrom(StandbyUnit unit) {
    return manifest.unit().equals(unit.instance().identity().unit());
  }

  boolean isFresh(StandbyUnit reader) {
    return !reader.hasElapsed(MAX_AGE, time());
  }

  /** Whether the set is the primary, and has published this since it became that. */
  boolean confirms(PrimaryClaim newest, Place set) {
    return newest.names(set.toString()) && epoch() == newest.epoch();
  }
}
