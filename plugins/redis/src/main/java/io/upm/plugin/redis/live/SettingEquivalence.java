package io.upm.plugin.redis.live;

import java.math.BigInteger;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Compares settings that Redis reports in a different form than they were written in. */
final class SettingEquivalence {
  /** The event flags that {@code A} stands for. */
  private static final String ALL_EVENTS = "g$lshzxetd";

  /** The flags that Redis omits when it reports {@code A}, whether they are set or not. */
  private static final String HIDDEN_EVENTS = "anoc";

  private static final Pattern SIZE = Pattern.compile("(\\d+)(?:([kmg])(b)?|b)?");

  private SettingEquivalence() {}

  /**
   * Whether both values mean the same.
   *
   * @param defaultValue Redis' default, for the parts that a value omits
   */
  static boolean areEquivalent(String name, String one, String other, String defaultValue) {
    return switch (name) {
      case "notify-keyspace-events" -> eventFlags(one).equals(eventFlags(other));
      case "client-output-buffer-limit" ->
          limits(one, defaultValue).equals(limits(other, defaultValue));
      default -> one.equals(other);
    };
  }

  private static Set<Character> eventFlags(String value) {
    Set<Character> letters = toSet(value.replace("A", ALL_EVENTS));
    if (letters.containsAll(toSet(ALL_EVENTS))) {
      letters.removeAll(toSet(HIDDEN_EVENTS));
    }
    return letters;
  }

  private static Set<Character> toSet(String letters) {
    return letters
        .chars()
        .mapToObj(letter -> (char) letter)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** The limits of each client class, in bytes and seconds. An omitted class keeps its default. */
  private static Map<String, String> limits(String value, String defaultValue) {
    var limits = new TreeMap<String, String>();
    for (String text : new String[] {defaultValue, value}) {
      String[] words = text.strip().toLowerCase(Locale.ROOT).split("\\s+");
      for (int index = 0; index + 3 < words.length; index += 4) {
        limits.put(
            words[index].replace("replica", "slave"),
            "%s %s %s"
                .formatted(bytes(words[index + 1]), bytes(words[index + 2]), words[index + 3]));
      }
    }
    return limits;
  }

  /** In Redis, 1k is 1000 bytes and 1kb is 1024. */
  private static String bytes(String size) {
    Matcher matcher = SIZE.matcher(size);
    if (!matcher.matches() || matcher.group(2) == null) {
      return size.replace("b", "");
    }
    int power = "kmg".indexOf(matcher.group(2)) + 1;
    return new BigInteger(matcher.group(1))
        .multiply(BigInteger.valueOf(matcher.group(3) == null ? 1000 : 1024).pow(power))
        .toString();
  }
}
