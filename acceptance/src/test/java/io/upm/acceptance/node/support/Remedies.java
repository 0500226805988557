package io.upm.acceptance.node.support;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the CLI's hints from the enum {@code Hint}, by reflection because it is not public. */
final class Remedies {
  private static final Map<String, Pattern> ALL = read();

  private Remedies() {}

  static Set<String> names() {
    return ALL.keySet();
  }

  /** Returns a pattern that matches the hint's text, with any values for its placeholders. */
  static Pattern wording(String name) {
    return Objects.requireNonNull(ALL.get(name), "no Hint " + name);
  }

  private static Map<String, Pattern> read() {
    try {
      Class<?> type = Class.forName("io.upm.operations.advice.Hint");
      var advice = type.getDeclaredField("advice");
      advice.setAccessible(true);
      var all = new LinkedHashMap<String, Pattern>();
      for (Object remedy : type.getEnumConstants()) {
        all.put(remedy.toString(), withBlanks((String) advice.get(remedy)));
      }
      return all;
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the tool's advice is elsewhere now", e);
    }
  }

  private static Pattern withBlanks(String advice) {
    return Pattern.compile(
        Stream.of(advice.split("\\b[A-Z]{4,}\\b", -1))
            .map(Pattern::quote)
            .collect(Collectors.joining(".+")));
  }
}
