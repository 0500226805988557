package io.upm.records.standby;

import java.time.Duration;

/**
 * A set's {@code spec.standbyOf}.
 *
 * @param address empty without streaming
 */
public record StandbySettings(String source, String address, Duration delay) {
  public static StandbySettings throughBucket(String source) {
    return new StandbySettings(source, "", Duration.ZERO);
  }
}
