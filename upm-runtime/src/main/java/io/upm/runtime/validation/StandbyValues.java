package io.upm.runtime.validation;

import io.upm.api.StandbyOfSpec;
import io.upm.operations.status.UnitSetRole;
import io.upm.records.standby.StandbyCodec;
import io.upm.records.standby.StandbySettings;
import io.upm.records.time.TypedDuration;
import java.time.Duration;
import java.time.Instant;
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
    return TypedDuration.parse(Objects.requireNonNullElse(field.delay(), "0m"));
  }

  /** Returns empty if the time is absent or malformed. */
  public Optional<Instant> until() {
    return UnitSetRole.untilTime(field);
  }
}
