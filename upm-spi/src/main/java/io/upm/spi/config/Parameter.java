package io.upm.spi.config;

import io.upm.spi.Problem;
import io.upm.spi.engine.EngineVersion;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One configuration parameter of an engine. Create it with {@link #named(String, ParameterType)}.
 *
 * @param name as in the configuration file
 * @param type the type of its values
 * @param unit such as {@code seconds}; empty if it has none
 * @param range the bounds or the allowed values
 * @param defaultValue the default, as a value or as an expression over the instance's limits; the
 *     reference page shows it
 * @param impact what is needed for a change to take effect
 * @param served the engine versions that have it
 * @param description one sentence
 */
public record Parameter(
    String name,
    ParameterType type,
    String unit,
    Range range,
    String defaultValue,
    Impact impact,
    Served served,
    String description) {

  /**
   * The unit of a size whose engine distinguishes 1k from 1kb. The engine is given the number of
   * bytes, so users don't have to know that.
   */
  public static final String THOUSANDS = "bytes; k is 1000, kb is 1024";

  /** The unit of text that may have several lines, such as a script. */
  public static final String LINES = "lines";

  private static final String BYTES = "bytes";

  /** Also accepts common spellings such as 512 MB and 1GiB. */
  private static final Pattern SIZE =
      Pattern.compile("\\s*(\\d{1,20})\\s*(?:([KMGTkmgt])(i?[Bb])?)?\\s*");

  /** The unit of a percentage, whose values may end with a percent sign. */
  private static final String PERCENT = "percent";

  private static final Pattern COUNT = Pattern.compile("-?\\d{1,20}");

  private static final Set<String> TRUE = Set.of("on", "1", "true", "yes");
  private static final Set<String> FALSE = Set.of("off", "0", "false", "no");
  private static final List<List<String>> SWITCHES =
      List.of(List.of("yes", "no"), List.of("ON", "OFF"));

  public Parameter {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(type, "type");
    Objects.requireNonNull(unit, "unit");
    Objects.requireNonNull(range, "range");
    Objects.requireNonNull(defaultValue, "defaultValue");
    Objects.requireNonNull(impact, "impact");
    Objects.requireNonNull(served, "served");
    Objects.requireNonNull(description, "description");
  }

  /**
   * The inclusive bounds of a number, in the parameter's unit or in bytes for a size, or the
   * allowed values.
   */
  public record Range(
      @Nullable BigDecimal minimum, @Nullable BigDecimal maximum, List<String> values) {
    public static final Range ANY = new Range(null, null, List.of());

    public Range {
      values = List.copyOf(values);
    }

    public static Range between(long minimum, long maximum) {
      return new Range(BigDecimal.valueOf(minimum), BigDecimal.valueOf(maximum), List.of());
    }

    /** Creates a range with decimal bounds, or with bounds beyond {@code long} such as 2^64-1. */
    public static Range between(String minimum, String maximum) {
      return new Range(new BigDecimal(minimum), new BigDecimal(maximum), List.of());
    }

    public static Range oneOf(String... values) {
      return new Range(null, null, List.of(values));
    }

    private boolean contains(BigDecimal value) {
      return (minimum == null || value.compareTo(minimum) >= 0)
          && (maximum == null || value.compareTo(maximum) <= 0);
    }

    @Override
    public String toString() {
      if (!values.isEmpty()) {
        return "one of " + String.join(", ", values);
      }
      if (minimum == null && maximum == null) {
        return "any";
      }
      return (minimum == null ? "" : minimum.toPlainString())
          + " to "
          + (maximum == null ? "" : maximum.toPlainString());
    }
  }

  /**
   * The range of engine versions that have a parameter. {@code since} is inclusive, {@code until}
   * is exclusive, and null means unbounded.
   */
  public record Served(@Nullable EngineVersion since, @Nullable EngineVersion until) {
    public static final Served ALWAYS = new Served(null, null);

    public static Served since(String version) {
      return new Served(EngineVersion.parse(version), null);
    }

    public static Served until(String version) {
      return new Served(null, EngineVersion.parse(version));
    }

    public boolean by(EngineVersion version) {
      return (since == null || version.compareTo(since) >= 0)
          && (until == null || version.compareTo(until) < 0);
    }
  }

  public static Builder named(String name, ParameterType type) {
    return new Builder(name, type);
  }

  /** Validates a user's value. */
  public Optional<Problem> check(String value) {
    String clean = clean(value);
    boolean valid =
        switch (type) {
          case INTEGER -> count(clean).filter(range::contains).isPresent();
          case DECIMAL ->
              clean.matches("-?\\d{1,20}(\\.\\d{1,20})?") && range.contains(new BigDecimal(clean));
          case SIZE -> bytes(value).filter(range::contains).isPresent();
          case BOOLEAN -> isOneOf(TRUE, clean) || isOneOf(FALSE, clean);
          case ENUMERATION -> allows(matchAllowedValue(value));
          case SET -> value.isEmpty() || splitList(value).allMatch(this::allows);
          case STRING ->
              (value.indexOf('\n') < 0 || unit.equals(LINES))
                  && value.indexOf('\0') < 0
                  && (range.values().isEmpty() || allows(value));
        };
    return valid
        ? Optional.empty()
        : Optional.of(
            new Problem("spec.parameters." + name, value, "use " + allowed() + defaultHint(value)));
  }

  /**
   * A user who writes a percentage for a size is shown the default, because many defaults are a
   * share of the memory.
   */
  private String defaultHint(String value) {
    return type == ParameterType.SIZE
            && value.strip().endsWith("%")
            && defaultValue.startsWith("(")
            && defaultValue.endsWith(")")
        ? "; the default is " + defaultValue.substring(1, defaultValue.length() - 1)
        : "";
  }

  /** Strips surrounding whitespace, and the percent sign of a percentage. */
  private String clean(String value) {
    String clean = value.strip();
    return unit.equals(PERCENT) && clean.endsWith("%")
        ? clean.substring(0, clean.length() - 1).strip()
        : clean;
  }

  /**
   * Returns the value as it is written for the engine, which is the form that was validated. For
   * example, surrounding whitespace is removed, because engines match words exactly.
   */
  public String normalize(String value) {
    return switch (type) {
      case SET -> splitList(value).collect(Collectors.joining(","));
      case ENUMERATION -> matchAllowedValue(value);
      case STRING -> range.values().isEmpty() ? value : value.strip();
      case SIZE -> size(value);
      case INTEGER ->
          COUNT.matcher(clean(value)).matches()
              ? clean(value)
              : count(clean(value)).map(BigDecimal::toPlainString).orElse(value.strip());
      case DECIMAL -> clean(value);
      case BOOLEAN ->
          switch (value.strip().toLowerCase(Locale.ROOT)) {
            case "yes" -> "ON";
            case "no" -> "OFF";
            default -> value.strip();
          };
    };
  }

  /**
   * Engines accept at most one suffix letter, and some of them use other factors than {@link
   * #bytes}.
   */
  private String size(String value) {
    var matcher = SIZE.matcher(value);
    if (!matcher.matches()) {
      return value;
    }
    String letter = matcher.group(2);
    if (!unit.equals(THOUSANDS) || letter == null) {
      return matcher.group(1) + (letter == null ? "" : letter);
    }
    BigDecimal bytes =
        matcher.group(3) == null
            ? new BigDecimal(matcher.group(1))
                .multiply(BigDecimal.valueOf(1000).pow(exponent(letter)))
            : bytes(value).orElseThrow();
    // The bounds are validated with a factor of 1024, so that previously valid values stay valid.
    return (range.minimum() == null ? bytes : bytes.max(range.minimum())).toPlainString();
  }

  /** Whether two values mean the same, such as {@code 1M} and {@code 1048576}. */
  public boolean same(String one, String other) {
    return one.equals(other)
        || check(one).isEmpty()
            && check(other).isEmpty()
            && canonicalValue(one).equals(canonicalValue(other));
  }

  private Object canonicalValue(String value) {
    return switch (type) {
      case INTEGER -> count(clean(value)).orElse(BigDecimal.ZERO).stripTrailingZeros();
      case DECIMAL -> new BigDecimal(clean(value)).stripTrailingZeros();
      case SIZE ->
          bytes(normalize(value)).map(BigDecimal::stripTrailingZeros).orElse(BigDecimal.ZERO);
      case BOOLEAN -> isOneOf(TRUE, value.strip());
      case ENUMERATION -> normalize(value).toLowerCase(Locale.ROOT);
      case SET -> splitList(value.toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
      case STRING -> normalize(value);
    };
  }

  /** Parses an integer, which may have a size suffix such as 10K. */
  private static Optional<BigDecimal> count(String text) {
    return COUNT.matcher(text).matches()
        ? Optional.of(new BigDecimal(text))
        : text.matches("\\d+[A-Za-z]") ? bytes(text) : Optional.empty();
  }

  /**
   * Returns the allowed value that is meant: a manifest's {@code true} may be yes or ON, and {@code
   * 16k} is 16384 bytes.
   */
  private String matchAllowedValue(String value) {
    String clean = value.strip();
    if (unit.equals(BYTES) && !allows(clean)) {
      return range.values().stream()
          .filter(one -> bytes(one).isPresent() && bytes(one).equals(bytes(clean)))
          .findFirst()
          .orElse(clean);
    }
    for (List<String> pair : SWITCHES) {
      if (!allows(clean) && range.values().containsAll(pair)) {
        return isOneOf(TRUE, clean)
            ? pair.getFirst()
            : isOneOf(FALSE, clean) ? pair.getLast() : clean;
      }
    }
    return clean;
  }

  private static boolean isOneOf(Set<String> words, String value) {
    return words.contains(value.toLowerCase(Locale.ROOT));
  }

  private static Stream<String> splitList(String value) {
    return Stream.of(value.split(",", -1)).map(String::strip);
  }

  /** Describes the allowed values, for messages and reference pages. */
  public String allowed() {
    String kind =
        switch (type) {
          case INTEGER -> "a whole number";
          case DECIMAL -> "a number";
          case SIZE -> "bytes, or a number with K, M, G or T";
          case BOOLEAN -> "ON or OFF";
          case ENUMERATION -> "";
          case SET -> "a comma-separated list, each";
          case STRING -> unit.equals(LINES) ? "text of one or more" : "text on one line";
        };
    String bounds = range.toString().equals("any") ? "" : range.toString();
    return (kind
        + (kind.isEmpty() || bounds.isEmpty() ? "" : " ")
        + (bounds.startsWith("one of") || bounds.isEmpty() ? bounds : "from " + bounds)
        + (unit.isEmpty() ? "" : " " + unit));
  }

  private boolean allows(String value) {
    return range.values().stream().anyMatch(candidate -> candidate.equalsIgnoreCase(value.strip()));
  }

  /** Parses a size into bytes. Returns empty if the text is not a size. */
  public static Optional<BigDecimal> bytes(String text) {
    var matcher = SIZE.matcher(text);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    String letter = matcher.group(2);
    return Optional.of(
        new BigDecimal(matcher.group(1))
            .multiply(BigDecimal.valueOf(1024).pow(letter == null ? 0 : exponent(letter))));
  }

  private static int exponent(String letter) {
    return "KMGT".indexOf(letter.toUpperCase(Locale.ROOT)) + 1;
  }

  /**
   * Builds a parameter. By default it has no unit or range, needs a restart, and exists in all
   * versions.
   */
  public static final class Builder {
    private final String name;
    private final ParameterType type;
    private String unit = "";
    private Range range = Range.ANY;
    private String defaultValue = "";
    private Impact impact = Impact.RESTART;
    private Served served = Served.ALWAYS;

    private Builder(String name, ParameterType type) {
      this.name = name;
      this.type = type;
    }

    public Builder unit(String value) {
      unit = value;
      return this;
    }

    public Builder range(Range value) {
      range = value;
      return this;
    }

    public Builder defaultValue(String value) {
      defaultValue = value;
      return this;
    }

    public Builder impact(Impact value) {
      impact = value;
      return this;
    }

    public Builder served(Served value) {
      served = value;
      return this;
    }

    public Parameter describe(String description) {
      return new Parameter(name, type, unit, range, defaultValue, impact, served, description);
    }
  }
}
