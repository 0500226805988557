package io.upm.api;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a time with its zone, as people type it and as databases print it: {@code
 * 2027-01-02T15:04:05Z}, {@code 2027-01-02 16:04:05.5+01} or {@code 2027-01-02 16:04
 * Europe/Berlin}. Quotes around it are ignored.
 */
public final class TypedTime {
  private static final int MAX_LENGTH = 100;
  private static final Pattern TIME =
      Pattern.compile(
          "(?i)(\\d{4}-\\d\\d-\\d\\d)(?:T| +)(\\d\\d:\\d\\d(?::\\d\\d(?:[.,]\\d{1,9})?)?) *(?:(Z|UTC|GMT)|([+-]) ?([\\d:]+)|([a-z]+/[\\w/+-]+))");

  /** The output of {@code date -u}. Other abbreviations of zones are ambiguous. */
  private static final DateTimeFormatter DATE_COMMAND =
      DateTimeFormatter.ofPattern("EEE MMM d HH:mm:ss 'UTC' uuuu", Locale.US);

  private TypedTime() {}

  /**
   * Returns empty for any other text, and for a local time that daylight saving skips or repeats.
   */
  public static Optional<Instant> parse(String text) {
    if (text.length() > MAX_LENGTH) {
      return Optional.empty();
    }
    String clean =
        text.replaceAll("[\"']", "")
            .replaceAll("[\\p{Pd}−]", "-")
            .replaceAll("[\\s\\p{Z}]+", " ")
            .strip();
    Matcher parts = TIME.matcher(clean);
    try {
      if (!parts.matches()) {
        return Optional.of(LocalDateTime.parse(clean, DATE_COMMAND).toInstant(ZoneOffset.UTC));
      }
      var local = LocalDateTime.parse(parts.group(1) + "T" + parts.group(2).replace(',', '.'));
      List<ZoneOffset> offsets = zoneOf(parts).getRules().getValidOffsets(local);
      return offsets.size() == 1
          ? Optional.of(local.toInstant(offsets.getFirst()))
          : Optional.empty();
    } catch (DateTimeException malformed) {
      return Optional.empty();
    }
  }

  private static ZoneId zoneOf(Matcher parts) {
    if (parts.group(3) != null) {
      return ZoneOffset.UTC;
    }
    return ZoneId.of(parts.group(4) == null ? parts.group(6) : parts.group(4) + parts.group(5));
  }
}
