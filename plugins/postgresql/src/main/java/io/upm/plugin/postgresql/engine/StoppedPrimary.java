package io.upm.plugin.postgresql.engine;

import io.upm.plugin.postgresql.archive.BasePoint;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The end of the WAL of a primary that has shut down cleanly. Has no side effects.
 *
 * @param checkpoint the position of its shutdown checkpoint
 */
public record StoppedPrimary(String systemId, int timeline, long checkpoint) {
  private static final Pattern TEXT = Pattern.compile("(\\w+)/(\\d{1,9})/(\\d{1,18})");

  /**
   * Returns empty for a standby, and for a server that runs or has crashed.
   *
   * @param control the output of pg_controldata
   */
  static Optional<StoppedPrimary> ofControlData(Map<String, String> control) {
    return "shut down".equals(control.get("Database cluster state"))
        ? Optional.of(
            new StoppedPrimary(
                control.getOrDefault("Database system identifier", ""),
                Integer.parseInt(control.getOrDefault("Latest checkpoint's TimeLineID", "")),
                BasePoint.lsn(control.getOrDefault("Latest checkpoint location", ""))))
        : Optional.empty();
  }

  /** Reads the result of {@link #toString}. */
  public static Optional<StoppedPrimary> parse(String text) {
    return Optional.of(TEXT.matcher(text))
        .filter(Matcher::matches)
        .map(parts ->
            new StoppedPrimary(
                parts.group(1), Integer.parseInt(parts.group(2)), Long.parseLong(parts.group(3))));
  }

  /** Whether both are of one timeline, and this one has no WAL beyond the other. */
  public boolean isAtOrBefore(StoppedPrimary other) {
    return systemId.equals(other.systemId)
        && timeline == other.timeline
        && checkpoint <= other.checkpoint;
  }

  @Override
  public String toString() {
    return systemId + "/" + timeline + "/" + checkpoint;
  }
}
