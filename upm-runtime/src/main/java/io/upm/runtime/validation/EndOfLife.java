package io.upm.runtime.validation;

import io.upm.api.UnitSetSpec;
import io.upm.runtime.engine.Engine;
import io.upm.spi.engine.Edition;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;

/** Warns about a version whose vendor no longer maintains it. Has no side effects. */
public final class EndOfLife {
  private EndOfLife() {}

  /** Returns the warning from the day after the series' end of life, in UTC. */
  public static Optional<String> warning(UnitSetSpec spec, Engine engine, Instant now) {
    return engine
        .supportedVersion(spec)
        .flatMap(engine::endOfLife)
        .filter(LocalDate.ofInstant(now, ZoneOffset.UTC)::isAfter)
        .map(lastDay ->
            "%s %s belongs to a release series that reached its end of life on %s, and gets no more security fixes. Upgrade to a maintained series."
                .formatted(productName(spec, engine), spec.version(), lastDay));
  }

  private static String productName(UnitSetSpec spec, Engine engine) {
    return engine.editions().stream()
        .filter(edition -> edition.name().equals(spec.edition()))
        .map(Edition::displayName)
        .findFirst()
        .orElse(engine.descriptor().displayName());
  }
}
