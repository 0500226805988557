package io.upm.testkit.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings of the random walk, from the variables {@code UPM_WALK_*}.
 *
 * @param duration no step starts after this time
 * @param steps the steps to replay; empty for random ones
 */
record WalkSettings(long seed, Duration duration, int units, List<WalkStep> steps) {
  static WalkSettings from(Map<String, String> environment) {
    return new WalkSettings(
        number(environment, "UPM_WALK_SEED").orElse(1),
        Duration.ofMinutes(number(environment, "UPM_WALK_MINUTES").orElse(5)),
        number(environment, "UPM_WALK_UNITS").orElse(3),
        Stream.of(environment.getOrDefault("UPM_WALK_STEPS", "").split(",", -1))
            .filter(step -> !step.isBlank())
            .map(WalkStep::parse)
            .toList());
  }

  private static Optional<Integer> number(Map<String, String> environment, String name) {
    String value = environment.getOrDefault(name, "").strip();
    if (value.isEmpty()) {
      return Optional.empty();
    }
    if (!value.matches("0*[1-9]\\d{0,8}")) {
      throw new IllegalArgumentException(
          "%s is \"%s\", but must be a whole number from 1 to 999999999.".formatted(name, value));
    }
    return Optional.of(Integer.parseInt(value));
  }
}
