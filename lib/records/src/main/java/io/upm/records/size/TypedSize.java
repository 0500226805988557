package io.upm.records.size;

import java.math.BigDecimal;
import java.math.BigInteger;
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
  /** The minimum for a volume and for memory, in bytes. A smaller size has a wrong unit. */
  public static final BigDecimal MIN_CAPACITY = BigDecimal.valueOf(1 << 20);

  private static final int MAX_LENGTH = 100;
  private static final String DECIMAL_SUFFIXES = "kMGTP";
  private static final String EXAMPLES = "write a size such as 512Mi or 10Gi";
  private static final String LETTERS = "KMGTP";
  private static final String NUMBER = "\\d{1,18}(?:\\.\\d{1,9})?";
  private static final Pattern SIZE =
      Pattern.compile(
          "(?i)(" + NUMBER + ") ?([kmgtp]i?b?|(?:kilo|mega|giga|tera|kibi|mebi|gibi|tebi)bytes?)");

  /** Returns empty for zero, and for any other text. */
  public static Optional<TypedSize> parse(String text) {
    return read(text).filter(size -> size.number.signum() > 0 && !clean(text).endsWith("m"));
  }

  /**
   * Reads a size in an engine's setting, where {@code 10G} and {@code 500m} are binary, and zero is
   * allowed. Returns empty for any other text.
   */
  public static Optional<TypedSize> parseSetting(String text) {
    return read(text).map(size -> new TypedSize(size.number, size.power, /* isDecimal= */ false));
  }

  private static Optional<TypedSize> read(String text) {
    Matcher parts = SIZE.matcher(clean(text));
    if (!parts.matches()) {
      return Optional.empty();
    }
    String unit = parts.group(2);
    int power = LETTERS.indexOf(unit.toUpperCase(Locale.ROOT).charAt(0)) + 1;
    boolean isDecimal = unit.length() == 1 && DECIMAL_SUFFIXES.contains(unit);
    return Optional.of(new TypedSize(new BigDecimal(parts.group(1)), power, isDecimal));
  }

  /** Returns why a text is not a Kubernetes quantity for a volume or memory, and what to write. */
  public static String advice(String text) {
    String clean = clean(text);
    if (clean.matches("-\\d.*|0+(\\.0+)? ?[A-Za-z]*")) {
      return "a size must be more than 0; " + EXAMPLES;
    }
    if (clean.matches(NUMBER)) {
      return "without a unit it is a number of bytes; write %s%sGi"
          .formatted(clean.matches("\\d{3,}") ? clean + "Mi or " : "", clean);
    }
    if (clean.matches(NUMBER + " ?m")) {
      return "m means a thousandth of a byte; write %si".formatted(clean.replaceFirst(" ?m", "M"));
    }
    if (clean.matches("\\d+,\\d.*")) {
      return "a comma may separate decimals or thousands; write a size such as 1.5Gi or 1500Mi";
    }
    return parse(text).map(TypedSize::advice).orElse("it is not a number with a unit; " + EXAMPLES);
  }

  private String advice() {
    if (bytes().compareTo(MIN_CAPACITY) >= 0) {
      return "this field has Kubernetes' notation; write " + quantity();
    }
    String digits = number.toPlainString();
    return "it is only %s bytes, and the minimum is 1Mi; write %s%sGi"
        .formatted(wholeBytes(), number.intValue() > 0 ? digits + "Mi or " : "", digits);
  }

  private static String clean(String text) {
    return text.length() > MAX_LENGTH ? "" : text.replaceAll("[\\s\\p{Z}]+", " ").strip();
  }

  /** Returns it with a factor of 1000. */
  public TypedSize asDecimal() {
    return new TypedSize(number, power, /* isDecimal= */ true);
  }

  /** Returns the bytes without a fraction of one. */
  public BigInteger wholeBytes() {
    return bytes().toBigInteger();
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
