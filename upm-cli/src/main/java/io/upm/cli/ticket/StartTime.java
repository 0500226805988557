package io.upm.cli.ticket;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses {@code --not-before}. A time needs its zone, because a guess could be hours too early. */
final class StartTime implements ITypeConverter<Instant> {
  private static final Pattern DELAY = Pattern.compile("\\+?(\\d{1,5}) ?([SMHD])");

  @Override
  public Instant convert(String text) {
    return parse(text, Instant.now());
  }

  static Instant parse(String text, Instant now) {
    String upper = text.strip().toUpperCase(Locale.ROOT);
    Matcher delay = DELAY.matcher(upper);
    if (delay.matches()) {
      Duration duration =
          Duration.parse(
              (delay.group(2).equals("D") ? "P" : "PT") + delay.group(1) + delay.group(2));
      return now.plus(duration).truncatedTo(ChronoUnit.SECONDS);
    }
    String iso =
        upper
            .replaceFirst("^(\\d{4}-\\d\\d-\\d\\d) +", "$1T")
            .replace(" ", "")
            .replaceFirst("(UTC|GMT)$", "Z")
            .replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2");
    try {
      return OffsetDateTime.parse(iso).toInstant();
    } catch (DateTimeParseException e) {
      throw new TypeConversionException(
          ("'%s' is not a time with a zone, such as 2027-03-01T22:00Z or '2027-03-01 23:00 +01:00',"
                  + " or a delay such as 90m, 2h or 1d")
              .formatted(text));
    }
  }
}
