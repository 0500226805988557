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
final class SettingSpelling {
  /** The event flags that {@code A} stands for. */
  private static final String ALL_EVENTS = "g$lshzxetd";

  /** The flags that Redis omits when it reports {@code A}, whether they are set or not. */
  private static final String UNTOLD_EVENTS = "anoc";

  private static final Pattern SIZE = Pattern.compile("(\\d+)(?:([kmg])(b)?|b)?");

  private SettingSpelling() {}

  /**
   * Whether both values mean the same.
   *
   * @param defaultValue Redis' default, for the parts that a value omits
   */
  static boolean same(String name, String one, String other, String standard) {
    return switch (name) {
      case "notify-keyspace-events" -> letters(one).equals(letters(other));
      case "client-output-buffer-limit" -> limits(one, standard).equals(limits(other, standard));
      default -> one.equals(other);
    };
  }

  private static Set<Character> letters(String value) {
    Set<Character> letters = each(value.replace("A", ALL_EVENTS));
    if (letters.containsAll(each(ALL_EVENTS))) {
      letters.removeAll(each(UNTOLD_EVENTS));
    }
    return letters;
  }

  private static Set<Character> each(String letters) {
    return letters
        .chars()
        .mapToObj(letter -> (char) letter)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** The limits of each client class, in bytes and seconds. An omitted class keeps its default. */
  private static Map<String, String> limits(String value, String standard) {
    var limits = new TreeMap<String, String>();
    for (String text : new String[] {standard, value}) {
      String[] words = text.strip().toLowerCase(Locale.ROOT).split("\\s+");
      for (int place = 0; place + 3 < words.length; place += 4) {
        limits.put(
            words[place].replace("replica", "slave"),
            "%s %s %s"
                .formatted(bytes(words[place + 1]), bytes(words[place + 2]), words[place + 3]));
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
