package io.upm.plugin.mysql.event;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Encodes event names as one short text for the status and for action parameters, such as {@code
 * shop.purge,shop.report}.
 */
final class EventNames {
  /** Stands for a list that is too long to store. */
  static final String TOO_MANY = "*";

  private static final int MAX_LENGTH = 8000;

  private EventNames() {}

  /** Encodes one name. Special characters are URL-encoded. */
  static String of(String database, String event) {
    return encoded(database) + "." + encoded(event);
  }

  private static String encoded(String name) {
    return URLEncoder.encode(name, StandardCharsets.UTF_8).replace(".", "%2E");
  }

  static String joined(Collection<String> names) {
    String all = String.join(",", new TreeSet<>(names));
    return all.length() > MAX_LENGTH ? TOO_MANY : all;
  }

  static Set<String> split(String text) {
    return Arrays.stream(text.split(",", -1))
        .map(String::strip)
        .filter(name -> !name.isEmpty())
        .collect(Collectors.toSet());
  }
}
