package io.upm.runtime.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds when an object was last changed. For a running backup or call, that is its last progress.
 */
public final class LastWrite {
  private LastWrite() {}

  public static Optional<Instant> of(HasMetadata object) {
    return object.getMetadata().getManagedFields().stream()
        .flatMap(entry -> Stream.ofNullable(entry.getTime()))
        .map(Instant::parse)
        .max(Comparator.naturalOrder());
  }
}
