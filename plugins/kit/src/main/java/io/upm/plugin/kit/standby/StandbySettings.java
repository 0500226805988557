package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.backup.Place;
import io.upm.spi.topology.StandbyProtocol;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * A set's {@code spec.standbyOf}.
 *
 * @param address empty without streaming
 */
record StandbySettings(String source, String address, Duration delay) {
  static StandbySettings throughBucket(String source) {
    return new StandbySettings(source, "", Duration.ZERO);
  }

  static Optional<StandbySettings> from(Map<String, String> values) {
    return Optional.ofNullable(values.get(StandbyProtocol.SOURCE_SETTING))
        .map(source ->
            new StandbySettings(
                source,
                values.getOrDefault(StandbyProtocol.ADDRESS_SETTING, ""),
                Duration.ofSeconds(
                    Long.parseLong(values.getOrDefault(StandbyProtocol.DELAY_SETTING, "0")))));
  }

  Map<String, String> values() {
    return Map.of(
        StandbyProtocol.SOURCE_SETTING,
        source,
        StandbyProtocol.ADDRESS_SETTING,
        address,
        StandbyProtocol.DELAY_SETTING,
        Long.toString(delay.toSeconds()));
  }

  Place folder() {
    return Place.of("source", source);
  }
}
