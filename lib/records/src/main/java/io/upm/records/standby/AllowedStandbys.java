package io.upm.records.standby;

import java.util.Optional;
import java.util.stream.Stream;

/** A set's {@code spec.backup.allowStandbys}: whose records in the bucket it acts on. */
public enum AllowedStandbys {
  /** In an encrypted store, only those of sets that have its key. */
  AUTHENTICATED,
  /** Also unauthenticated ones, as a set without a key writes them. */
  ANY,
  /** The set has no standbys, and reads no claims. */
  NONE;

  /** Parses the field in any case, and returns empty for an unknown value. */
  public static Optional<AllowedStandbys> parse(String text) {
    return Stream.of(values()).filter(one -> one.name().equalsIgnoreCase(text.strip())).findFirst();
  }
}
