package io.upm.spi.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A version in the vendor's notation: dotted numbers and an optional suffix, such as {@code
 * 8.0.33}, {@code 9.7} or {@code 8.4.4-1}. Versions are compared number by number. A missing number
 * counts as 0, and the suffix is ignored.
 */
public record EngineVersion(List<Integer> numbers, String suffix)
    implements Comparable<EngineVersion> {
  private static final Pattern PATTERN =
      Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9}){0,3})([-+][\\w.+-]{1,40})?");

  public EngineVersion {
    numbers = List.copyOf(numbers);
    Objects.requireNonNull(suffix, "suffix");
  }

  /**
   * Parses a version.
   *
   * @throws IllegalArgumentException if the text is not a version
   */
  public static EngineVersion parse(String text) {
    return tryParse(text)
        .orElseThrow(() -> new IllegalArgumentException("\"" + text + "\" is not a version"));
  }

  public static Optional<EngineVersion> tryParse(String text) {
    var matcher = PATTERN.matcher(text);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    var numbers = new ArrayList<Integer>();
    for (String number : matcher.group(1).split("\\.", -1)) {
      numbers.add(Integer.valueOf(number));
    }
    String suffix = matcher.group(2);
    return Optional.of(new EngineVersion(numbers, suffix == null ? "" : suffix));
  }

  /** Returns the number at a zero-based index, or 0 if there is none. */
  public int at(int place) {
    return place < numbers.size() ? numbers.get(place) : 0;
  }

  /**
   * Returns the text after the last plus sign, or an empty string. It names the edition if an
   * engine's editions use the same version numbers, as in {@code 8.1.1+fork}.
   *
   * @see EngineDescriptor#qualify
   */
  public String qualifier() {
    int plus = suffix.lastIndexOf('+');
    return plus < 0 ? "" : suffix.substring(plus + 1);
  }

  /** Returns this version without its {@linkplain #qualifier() qualifier}. */
  public EngineVersion unqualified() {
    int plus = suffix.lastIndexOf('+');
    return plus < 0 ? this : new EngineVersion(numbers, suffix.substring(0, plus));
  }

  public boolean atLeast(String other) {
    return compareTo(parse(other)) >= 0;
  }

  public boolean before(String other) {
    return compareTo(parse(other)) < 0;
  }

  /** Whether both texts are versions, and the first is the older one. */
  public static boolean isOlder(String version, String other) {
    return tryParse(version)
        .flatMap(first -> tryParse(other).filter(second -> first.compareTo(second) < 0))
        .isPresent();
  }

  @Override
  public int compareTo(EngineVersion other) {
    int length = Math.max(numbers.size(), other.numbers.size());
    for (int place = 0; place < length; place++) {
      int order = Integer.compare(at(place), other.at(place));
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }

  @Override
  public String toString() {
    return numbers.stream().map(String::valueOf).collect(Collectors.joining(".")) + suffix;
  }
}
