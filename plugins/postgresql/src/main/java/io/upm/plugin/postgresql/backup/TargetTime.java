package io.upm.plugin.postgresql.backup;

import io.upm.plugin.kit.backup.Place;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Parses a time as ISO 8601, psql, {@code date} and the server's log write it. Has no side effects.
 */
final class TargetTime {
  private static final Pattern TIME =
      Pattern.compile(
          "(?<date>\\d{4}-\\d\\d-\\d\\d)(?:[Tt]| +)(?<time>\\d\\d:\\d\\d(?::\\d\\d(?:[.,]\\d+)?)?) *"
              + "(?:(?<offset>[+-][\\d:]+)(?: +[A-Z]+)?|(?<region>[A-Za-z]+/[\\w/+-]+)|(?<name>[A-Za-z]+))");

  /** Abbreviations with one meaning in the time zone database. CST, IST and PST have several. */
  private static final Map<String, ZoneOffset> ABBREVIATIONS =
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
              fields.stream()
                  .skip(1)
                  .map(name -> Map.entry(name, ZoneOffset.of(fields.getFirst()))))
          .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

  private TargetTime() {}

  static OffsetDateTime parse(String text) {
    Matcher parts = TIME.matcher(text);
    if (!parts.matches()) {
      throw Place.wrong("until", text, RecoveryTarget.FORMS);
    }
    try {
      LocalDateTime local =
          LocalDateTime.parse(parts.group("date") + "T" + parts.group("time").replace(',', '.'));
      return local.atOffset(offset(parts, local));
    } catch (DateTimeException e) {
      throw Place.wrong("until", text, RecoveryTarget.FORMS);
    }
  }

  private static ZoneOffset offset(Matcher parts, LocalDateTime local) {
    if (parts.group("offset") != null) {
      return ZoneOffset.of(parts.group("offset"));
    }
    String zone = parts.group("region") != null ? parts.group("region") : parts.group("name");
    List<ZoneOffset> meanings =
        parts.group("region") != null
            ? ZoneId.of(zone).getRules().getValidOffsets(local)
            : Stream.ofNullable(ABBREVIATIONS.get(zone.toUpperCase(Locale.ROOT))).toList();
    if (meanings.size() != 1) {
      throw Place.wrong(
          "until",
          parts.group(),
          "a time with an offset such as +08:00, because %s is unknown or ambiguous here"
              .formatted(zone));
    }
    return meanings.getFirst();
  }
}
