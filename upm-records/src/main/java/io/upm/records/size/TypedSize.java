package io.upm.records.size;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A size as people write it: {@code 10Gi}, {@code 512 MB} or {@code 1.5g}. It needs its unit. Only
 * Kubernetes' own {@code 10G} is decimal, and {@code 10GB} means {@code 10Gi}. {@code 500m} is
 * refused, because Kubernetes reads it as half a byte.
 *
 * @param power 1 for kilo, 2 for mega, and so on
 */
public record TypedSize(BigDecimal number, int power, boolean isDecimal) {
  private static final int MAX_LENGTH = 100;
  private static final String DECIMAL_SUFFIXES = "kMGTP";
  private static final String LETTERS = "KMGTP";
  private static final String NUMBER = "\\d{1,18}(?:\\.\\d{1,9})?";
  private static final Pattern SIZE =
      Pattern.compile(
          "(?i)(" + NUMBER + ") ?([kmgtp]i?b?|(?:kilo|mega|giga|tera|kibi|mebi|gibi|tebi)bytes?)");

  /** Returns empty for zero, and for any other text. */
  public static Optional<TypedSize> parse(String text) {
    Matcher parts = SIZE.matcher(clean(text));
    if (!parts.matches() || parts.group(2).equals("m")) {
      return Optional.empty();
    }
    String unit = parts.group(2);
    int power = LETTERS.indexOf(unit.toUpperCase(Locale.ROOT).charAt(0)) + 1;
    boolean isDecimal = unit.length() == 1 && DECIMAL_SUFFIXES.contains(unit);
    return Optional.of(new TypedSize(new BigDecimal(parts.group(1)), power, isDecimal))
        .filter(size -> size.number.signum() > 0);
  }

  /** Returns what to write instead of a text that is not a valid Kubernetes quantity of bytes. */
  public static String advice(String text) {
    String clean = clean(text);
    if (clean.matches(NUMBER) && clean.matches(".*[1-9].*")) {
      return "without a unit it is a number of bytes; write %s%sGi"
          .formatted(clean.matches("\\d{3,}") ? clean + "Mi or " : "", clean);
    }
    if (clean.matches(NUMBER + " ?m")) {
      return "m means a thousandth of a byte; write %si".formatted(clean.replaceFirst(" ?m", "M"));
    }
    return parse(text)
        .map(size -> "write " + size.quantity())
        .orElse("use a size such as 512Mi or 10Gi");
  }

  private static String clean(String text) {
    return text.length() > MAX_LENGTH ? "" : text.replaceAll("[\\s\\p{Z}]+", " ").strip();
  }

  /** Returns it with a factor of 1024, which is how databases read {@code 10G}. */
  public TypedSize asBinary() {
    return new TypedSize(number, power, /* isDecimal= */ false);
  }

  public BigDecimal bytes() {
    return number.multiply(BigDecimal.valueOf(isDecimal ? 1000 : 1024).pow(power));
  }

  /** Returns it in Kubernetes' notation. */
  public String quantity() {
    return number.toPlainString()
        + (isDecimal
            ? DECIMAL_SUFFIXES.substring(power - 1, power)
            : LETTERS.charAt(power - 1) + "i");
  }
}
