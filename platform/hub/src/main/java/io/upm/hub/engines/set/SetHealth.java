package io.upm.hub.engines.set;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.upm.link.FeedItem;
import io.upm.operations.Fields;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

/** The health of a UnitSet, worst first. */
public enum SetHealth {
  @JsonProperty("down")
  DOWN,
  @JsonProperty("degraded")
  DEGRADED,
  @JsonProperty("warning")
  WARNING,
  @JsonProperty("changing")
  CHANGING,
  @JsonProperty("stopped")
  STOPPED,
  @JsonProperty("healthy")
  HEALTHY;

  /** A sound change passes through states that look like problems, so only a lasting one counts. */
  private static final Duration GRACE = Duration.ofSeconds(30);

  /** A first start may take much longer, because it pulls an image. */
  private static final Duration START_GRACE = Duration.ofMinutes(5);

  /** A set is also Updating while a lost Pod is replaced, and that may be an outage. */
  private static final Duration UPDATE_GRACE = Duration.ofMinutes(1);

  static SetHealth of(FeedItem.SetSummary set, Instant now) {
    SetHealth unready = set.readyUnits() == 0 ? DOWN : DEGRADED;
    return switch (set.state()) {
      case "Stopped", "Hibernating", "Hibernated" -> STOPPED;
      case "", "Starting" ->
          !set.ready() && hasWarningFor(START_GRACE, set, now) ? unready : CHANGING;
      case "Updating" ->
          !set.ready() && (set.readyUnits() == 0 || hasWarningFor(UPDATE_GRACE, set, now))
              ? unready
              : CHANGING;
      case "Ready", "Standby", "Paused" ->
          !set.ready() ? unready : hasWarningFor(GRACE, set, now) ? WARNING : HEALTHY;
      default -> unready;
    };
  }

  private static boolean hasWarningFor(Duration duration, FeedItem.SetSummary set, Instant now) {
    if (set.related().warning().isEmpty()) {
      return false;
    }
    Instant since = Fields.time(set.related().warningSince());
    return since == null || since.plus(duration).isBefore(now);
  }

  public boolean isProblem() {
    return compareTo(WARNING) <= 0;
  }

  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
