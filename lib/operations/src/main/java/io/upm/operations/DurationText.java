package io.upm.operations;

import java.time.Duration;

/** Formats a duration in the largest unit of which it has at least two. */
public final class DurationText {
  private DurationText() {}

  public static String format(Duration duration) {
    long seconds = Math.max(0, duration.toSeconds());
    if (seconds < 120) {
      return seconds + " s";
    }
    if (seconds < 2 * 3600) {
      return seconds / 60 + " min";
    }
    if (seconds < 48 * 3600) {
      return seconds / 3600 + " h";
    }
    return seconds / 86_400 + " d";
  }
}
