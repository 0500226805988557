package io.upm.plugin.kafka.config;

import io.upm.spi.instance.Instance;
import java.util.List;

/**
 * Pauses the time-based retention of a restored topic, whose old records Kafka would delete within
 * minutes. The topic's {@code retention.ms} is then {@link #OFFSET} plus its real value, or just
 * below that if it inherits one. So the topic itself remembers what to resume.
 */
public final class PausedRetention {
  public static final String SETTING = "retention.ms";
  public static final String RESUME_ACTION = "resume-retention";

  private static final long OFFSET = 9_000_000_000_000_000_000L;

  /** Three million years. A longer retention is as good as none. */
  private static final long MAX_MILLIS = 100_000_000_000_000_000L;

  private PausedRetention() {}

  /** Returns the paused form of a value, which is empty if it is inherited. */
  public static String pause(String value) {
    if (value.isEmpty()) {
      return String.valueOf(OFFSET - 1);
    }
    return value.matches("\\d{1,17}") ? String.valueOf(OFFSET + Long.parseLong(value)) : value;
  }

  public static boolean isPaused(String value) {
    return value.matches("(89|90)\\d{17}")
        && Long.parseLong(value) >= OFFSET - 1
        && Long.parseLong(value) < OFFSET + MAX_MILLIS;
  }

  /** Returns the warning about topics whose retention is paused, without a final period. */
  public static String advice(List<String> topics, Instance.Identity unit) {
    return "The retention of the restored topic %s%s is paused, so its volumes fill up. Once consumers have read the old records, let those expire with: upm run %s-0 %s -n %s"
        .formatted(
            topics.getFirst(),
            topics.size() > 1 ? " and of others" : "",
            unit.set(),
            RESUME_ACTION,
            unit.namespace());
  }

  /** Returns the real value of a paused one; empty if it is inherited. */
  public static String resume(String paused) {
    long millis = Long.parseLong(paused) - OFFSET;
    return millis < 0 ? "" : String.valueOf(millis);
  }
}
