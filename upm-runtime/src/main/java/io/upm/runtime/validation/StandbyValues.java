package io.upm.runtime.validation;

import io.upm.api.StandbyOfSpec;
import io.upm.records.standby.StandbyCodec;
import io.upm.records.standby.StandbySettings;
import io.upm.runtime.kube.DurationParser;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The normalized values of {@code spec.standbyOf}. Has no side effects. */
public record StandbyValues(StandbyOfSpec field) {
  /** Returns the agents' settings for a valid field. */
  public static Map<String, String> settings(StandbyOfSpec field) {
    var values = new StandbyValues(field);
    return StandbyCodec.encodeSettings(
        new StandbySettings(
            field.sourceFolder(),
            values.address(),
            values.delay().orElse(Duration.ZERO),
            Objects.equals(field.hold(), true) ? Optional.of(StandbySettings.HOLD) : values.until(),
            Optional.ofNullable(field.detach())));
  }

  public String address() {
    return Objects.requireNonNullElse(field.address(), "").strip().toLowerCase(Locale.ROOT);
  }

  /** Returns empty if the delay is malformed. */
  public Optional<Duration> delay() {
    return DurationParser.parse(Objects.requireNonNullElse(field.delay(), "0m"));
  }

  /**
   * Returns empty if the time is absent or malformed. It needs a zone, because a guess could apply
   * the mistake that the user wants to avoid.
   */
  public Optional<Instant> until() {
    String typed =
        Objects.requireNonNullElse(field.until(), "")
            .replaceAll("[\"']", "")
            .replaceAll("\\p{Pd}", "-")
            .strip()
            .toUpperCase(Locale.ROOT);
    String clean =
        typed
            .replaceFirst("^([\\d-]{10})\\s+", "$1T")
            .replaceAll("\\s", "")
            .replaceFirst("(UTC|GMT)$", "Z")
            .replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2");
    try {
      return Optional.of(OffsetDateTime.parse(clean).toInstant())
          .filter(StandbySettings.HOLD::isBefore);
    } catch (DateTimeParseException malformed) {
      return Optional.empty();
    }
  }
}
