package io.upm.agent.action;

import io.upm.spi.action.ActionContext.Progress;
import java.util.Locale;

/** Adds the rate and the remaining time to the progress of a step that has run for a while. */
final class ProgressRate {
  private static final double MIN_SECONDS = 5;
  private static final long MIB = 1 << 20;

  private Progress first = new Progress(0, 0, "");
  private long firstNanos;

  synchronized String describe(Progress progress, long nanos) {
    if (!progress.message().equals(first.message()) || progress.done() < first.done()) {
      first = progress;
      firstNanos = nanos;
    }
    double seconds = (nanos - firstNanos) / 1e9;
    if (seconds < MIN_SECONDS || progress.done() == first.done()) {
      return progress.message();
    }
    double perSecond = (progress.done() - first.done()) / seconds;
    // Progress has no unit. Actions count bytes, or far fewer files, tables and shards.
    String rate =
        progress.done() > MIB
            ? String.format(Locale.ROOT, "%.1f MiB/s", perSecond / MIB)
            : String.format(Locale.ROOT, "%.0f per minute", perSecond * 60);
    long left = (long) Math.ceil((progress.total() - progress.done()) / perSecond);
    return "%s (%s%s)"
        .formatted(
            progress.message(), rate, left > 0 ? ", about %s left".formatted(format(left)) : "");
  }

  private static String format(long seconds) {
    if (seconds < 120) {
      return seconds + " s";
    }
    return seconds < 7200
        ? seconds / 60 + " min"
        : "%d h %d min".formatted(seconds / 3600, seconds / 60 % 60);
  }
}
