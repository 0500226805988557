package io.upm.records.time;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a time with its zone, as people type it and as databases print it: {@code
 * 2027-01-02T15:04:05Z}, {@code 2027-01-02 16:04:05.5+01}, {@code 2027-01-02 16:04 CET} or {@code
 * 2027-01-02 16:04 Europe/Berlin}. Quotes around it are ignored.
 */
public final class TypedTime {
  private static final int MAX_LENGTH = 100;
  private static final Pattern TIME =
      Pattern.compile(
          "(?i)(\\d{4}-\\d\\d-\\d\\d)(?:T| +)(\\d\\d:\\d\\d(?::\\d\\d(?:[.,]\\d{1,9})?)?) *(?:([a-z]+)|([+-]) ?([\\d:]+)(?: [a-z]{3,5})?|([a-z]+/[\\w/+-]+))");

  /** Abbreviations with one meaning in the time zone database. CST, IST and PST have several. */
  private static final Map<String, ZoneId> ABBREVIATIONS =
      Stream.of(
              "+00 Z UTC GMT WET",
              "+01 CET WEST BST WAT",
              "+02 CEST EET SAST CAT",
              "+03 EEST MSK EAT",
              "+08 HKT AWST",
              "+09 JST KST",
              "+10 AEST",
              "+11 AEDT",
              "+12 NZST",
              "+13 NZDT",
              "-04 EDT",
              "-05 EST",
              "-06 MDT",
              "-07 MST PDT")
          .map(line -> List.of(line.split(" ", -1)))
          .flatMap(fields ->
              fields.stream().skip(1).map(name -> Map.entry(name, ZoneId.of(fields.getFirst()))))
          .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

  /** The output of {@code date -u}. */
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
    String clean = clean(text);
    Matcher parts = TIME.matcher(clean);
    try {
      if (!parts.matches()) {
        return Optional.of(LocalDateTime.parse(clean, DATE_COMMAND).toInstant(ZoneOffset.UTC));
      }
      LocalDateTime local = localTime(parts);
      List<ZoneOffset> offsets =
          zoneOf(parts).map(zone -> zone.getRules().getValidOffsets(local)).orElse(List.of());
      return offsets.size() == 1
          ? Optional.of(local.toInstant(offsets.getFirst()))
          : Optional.empty();
    } catch (DateTimeException malformed) {
      return Optional.empty();
    }
  }

  /** Returns why a text is not a time, and what to type. */
  public static String advice(String text) {
    return advice(
        text,
        "a time with its zone, such as 2026-11-22T14:03:59Z or \"2026-11-22 15:03:59 Europe/Berlin\"");
  }

  /**
   * Returns why a text that resembles a time is refused, and what to type.
   *
   * @param forms what the field takes
   */
  public static String advice(String text, String forms) {
    return whyRefused(text.length() > MAX_LENGTH ? "" : clean(text))
            .map(reason -> reason + "; ")
            .orElse("")
        + "use "
        + forms;
  }

  private static Optional<String> whyRefused(String clean) {
    Matcher parts = TIME.matcher(clean);
    if (!parts.matches()) {
      return Stream.of(
              Map.entry("\\d{4}-\\d\\d-\\d\\d", "it has no time of day"),
              Map.entry("\\d{4}-\\d\\d-\\d\\d[Tt ]\\d\\d:[\\d:.,]+", "it has no time zone"),
              Map.entry(
                  "(?i).*(UTC|GMT) ?[-+][\\d:]+",
                  "programs read such a zone as either ahead of UTC or behind it, unlike an offset such as +01:00"))
          .filter(rule -> clean.matches(rule.getKey()))
          .map(Map.Entry::getValue)
          .findFirst();
    }
    try {
      return whyZoneIsRefused(parts, localTime(parts));
    } catch (DateTimeException malformed) {
      return Optional.of("there is no such date or time");
    }
  }

  private static Optional<String> whyZoneIsRefused(Matcher parts, LocalDateTime local) {
    Optional<ZoneId> zone;
    try {
      zone = zoneOf(parts);
    } catch (DateTimeException unknown) {
      return Optional.of("there is no time zone " + parts.group().substring(parts.end(2)).strip());
    }
    if (zone.isEmpty()) {
      return Optional.of("the zone %s is ambiguous or unknown".formatted(parts.group(3)));
    }
    return Optional.ofNullable(zone.get().getRules().getTransition(local))
        .map(change ->
            change.isGap()
                ? "daylight saving time skips it"
                : "it occurs twice, at %s and at %s, because daylight saving time repeats that hour"
                    .formatted(change.getOffsetBefore(), change.getOffsetAfter()));
  }

  private static String clean(String text) {
    return text.replaceAll("[\"']", "")
        .replaceAll("[\\p{Pd}−]", "-")
        .replaceAll("[\\s\\p{Z}]+", " ")
        .strip();
  }

  private static LocalDateTime localTime(Matcher parts) {
    return LocalDateTime.parse(parts.group(1) + "T" + parts.group(2).replace(',', '.'));
  }

  private static Optional<ZoneId> zoneOf(Matcher parts) {
    if (parts.group(3) != null) {
      return Optional.ofNullable(ABBREVIATIONS.get(parts.group(3).toUpperCase(Locale.ROOT)));
    }
    return Optional.of(
        ZoneId.of(parts.group(4) == null ? parts.group(6) : parts.group(4) + parts.group(5)));
  }
}
