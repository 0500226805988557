package io.upm.plugin.kit.recovery;

import io.upm.spi.store.BackupManifest;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * A range of an engine's log whose accidents are all in the {@link AccidentJournal}. Each archived
 * log's manifest has the current range. So a log without accidents costs no request, and any unit
 * can continue the range. It stays true if an older plugin has copied it into a later manifest.
 *
 * @param start a number that grows with the log, and is the same on all units
 * @param since when the recording began
 */
public record AccidentCoverage(long start, long end, Instant since) {
  private static final String KEY = "accidentsRecorded";

  /** Reads the range from a log's manifest. Those of 0.3.0 have none. */
  public static Optional<AccidentCoverage> of(BackupManifest log) {
    String[] fields = log.position().getOrDefault(KEY, "").split(" ", -1);
    try {
      return fields.length < 3
          ? Optional.empty()
          : Optional.of(
              new AccidentCoverage(
                  Long.parseLong(fields[0]), Long.parseLong(fields[1]), Instant.parse(fields[2])));
    } catch (NumberFormatException | DateTimeException e) {
      return Optional.empty();
    }
  }

  /** Whether a log that starts at this position continues the range without a gap. */
  public boolean reaches(long position) {
    return start <= position && position <= end;
  }

  Map<String, String> asPosition() {
    return Map.of(KEY, start + " " + end + " " + since);
  }
}
