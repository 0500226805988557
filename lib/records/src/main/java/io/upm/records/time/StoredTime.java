package io.upm.records.time;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the times that UPM has written into manifests and records. */
public final class StoredTime {
  private StoredTime() {}

  /** Parses a stored time. A year with a sign is refused, because calculations may overflow. */
  public static Optional<Instant> parse(@Nullable String text) {
    try {
      return Optional.ofNullable(text).filter(one -> one.matches("\\d.*")).map(Instant::parse);
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }
}
