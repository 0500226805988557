package io.upm.records.time;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * Reads a {@link TypedDuration} of whole hours, such as the retention of backups. {@code 60m} is
 * refused, because it may mean months.
 */
public final class TypedPeriod {
  private TypedPeriod() {}

  /** Returns empty for zero, and for any other text. A very long period is cut to 292 years. */
  public static Optional<Duration> parse(String text) {
    return Optional.of(normalize(text))
        .filter(normal -> normal.matches("[1-9][0-9]{0,4}[hdw]"))
        .map(normal -> TypedDuration.parse(normal).orElse(TypedDuration.MAXIMUM));
  }

  /** Returns why a text is not a period, and what to type. */
  public static String advice(String text) {
    String forms = "whole hours, days or weeks, such as 36h, 14d or 8w";
    return text.matches("(?i) *\\d+ *m *")
        ? "m may mean minutes or months; use " + forms
        : TypedDuration.advice(text, forms);
  }

  public static boolean isValid(String text) {
    return parse(text).isPresent();
  }

  /**
   * Returns a period as a number with h, d or w, such as {@code 36h} for {@code 1d 12h}. Any other
   * text stays invalid.
   */
  public static String normalize(String text) {
    String compact = text.replace(" ", "").toLowerCase(Locale.ROOT);
    if (compact.matches("\\d+[hdw]")) {
      return compact;
    }
    return TypedDuration.parse(text)
        .filter(period ->
            !compact.matches("\\d+m") && period.equals(Duration.ofHours(period.toHours())))
        .map(period -> period.toHoursPart() == 0 ? period.toDays() + "d" : period.toHours() + "h")
        .orElse(text);
  }
}
