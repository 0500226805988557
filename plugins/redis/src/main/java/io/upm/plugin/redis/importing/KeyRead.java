package io.upm.plugin.redis.importing;

import static io.upm.plugin.redis.importing.RespConnection.elements;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A command that reads a small part of a key, so that it can't block a server. Its reply on the
 * source determines the reads for the next parts. It has no side effects.
 *
 * @param aspect what differs if the two servers' replies do
 * @param view the part of a reply that doesn't depend on the server's version or encoding
 */
record KeyRead(
    String key,
    String aspect,
    List<String> command,
    Function<Object, Object> view,
    Function<Object, List<KeyRead>> next) {
  private static final int ELEMENTS = 100;
  private static final int STRING_BYTES = 64 << 10;
  private static final String COUNT = String.valueOf(ELEMENTS);
  private static final String VALUE = "value";
  private static final String EXPIRY = "expiry time";
  private static final String GROUPS = "consumer groups";

  /**
   * What the source's version can report.
   *
   * @param expiryTimes whether it has {@code PEXPIRETIME}; otherwise only shows that a key expires
   * @param fieldExpiry whether hash fields can expire
   */
  record Features(boolean expiryTimes, boolean fieldExpiry) {}

  /** Returns the first read of a key. */
  static KeyRead of(String key, Features features) {
    KeyRead expiry =
        features.expiryTimes()
            ? read(key, EXPIRY, "PEXPIRETIME", key)
            : read(key, EXPIRY, "PTTL", key).viewing(ttl -> ttl.equals("-1"));
    return read(key, "type", "TYPE", key)
        .then(type -> concat(List.of(expiry), ofValue(key, type.toString(), features)));
  }

  /** A module's value has no generic command, so only its type and expiry are compared. */
  private static List<KeyRead> ofValue(String key, String type, Features features) {
    return switch (type) {
      case "string" -> List.of(stringFrom(key, 0));
      case "list" -> List.of(listFrom(key, 0));
      case "zset" -> List.of(sortedSetFrom(key, 0));
      case "set" -> List.of(read(key, VALUE, "SCARD", key), setFrom(key, "0"));
      case "hash" -> List.of(read(key, VALUE, "HLEN", key), hashFrom(key, "0", features));
      case "stream" ->
          List.of(
              read(key, VALUE, "XINFO", "STREAM", key)
                  .viewing(info -> fields(info, "length", "last-generated-id")),
              streamFrom(key, "-"),
              groups(key));
      default -> List.of();
    };
  }

  private static KeyRead stringFrom(String key, long start) {
    long end = start + STRING_BYTES;
    return read(key, VALUE, "GETRANGE", key, Long.toString(start), Long.toString(end - 1))
        .then(part ->
            part instanceof RespConnection.LongString text && text.length() == STRING_BYTES
                ? List.of(stringFrom(key, end))
                : List.of());
  }

  private static KeyRead listFrom(String key, long start) {
    long end = start + ELEMENTS;
    return read(key, VALUE, "LRANGE", key, Long.toString(start), Long.toString(end - 1))
        .then(part -> elements(part).size() < ELEMENTS ? List.of() : List.of(listFrom(key, end)));
  }

  private static KeyRead sortedSetFrom(String key, long start) {
    long end = start + ELEMENTS;
    return read(
            key, VALUE, "ZRANGE", key, Long.toString(start), Long.toString(end - 1), "WITHSCORES")
        .viewing(KeyRead::withParsedScores)
        .then(part ->
            elements(part).size() < 2 * ELEMENTS ? List.of() : List.of(sortedSetFrom(key, end)));
  }

  /** Redis 7.0 prints 0.1 as 0.10000000000000001. */
  private static Object withParsedScores(Object reply) {
    List<?> all = elements(reply);
    return IntStream.range(0, all.size())
        .mapToObj(at -> at % 2 == 0 ? all.get(at) : score(String.valueOf(all.get(at))))
        .toList();
  }

  private static Object score(String text) {
    try {
      return Double.parseDouble(text) + 0.0;
    } catch (NumberFormatException infinite) {
      return text;
    }
  }

  private static KeyRead setFrom(String key, String cursor) {
    return scan(
        key,
        "SSCAN",
        cursor,
        1,
        next -> setFrom(key, next),
        (members, whole) ->
            whole
                ? List.of(read(key, VALUE, "SMEMBERS", key).viewing(all -> sorted(all, 1)))
                : List.of(read(key, VALUE, concat(List.of("SMISMEMBER", key), members))));
  }

  private static KeyRead hashFrom(String key, String cursor, Features features) {
    return scan(
        key,
        "HSCAN",
        cursor,
        2,
        next -> hashFrom(key, next, features),
        (names, whole) -> {
          KeyRead values =
              whole
                  ? read(key, VALUE, "HGETALL", key).viewing(all -> sorted(all, 2))
                  : read(key, VALUE, concat(List.of("HMGET", key), names));
          List<String> expiry =
              List.of("HPEXPIRETIME", key, "FIELDS", Integer.toString(names.size()));
          return features.fieldExpiry() && !names.isEmpty()
              ? List.of(values, read(key, EXPIRY, concat(expiry, names)))
              : List.of(values);
        });
  }

  private interface Lookup {
    /**
     * @param whole whether one reply had the whole key, which can then be read at once
     */
    List<KeyRead> of(List<String> names, boolean whole);
  }

  /** Each server scans in its own order, so the source's names are looked up on both. */
  private static KeyRead scan(
      String key,
      String command,
      String cursor,
      int width,
      Function<String, KeyRead> continuation,
      Lookup lookup) {
    return read(key, VALUE, command, key, cursor, "COUNT", COUNT)
        .viewing(_ -> "")
        .then(reply -> {
          if (elements(reply).size() != 2) {
            return List.of();
          }
          String next = String.valueOf(elements(reply).getFirst());
          List<?> page = elements(elements(reply).getLast());
          List<String> names =
              IntStream.range(0, page.size() / width)
                  .mapToObj(at -> page.get(at * width))
                  .filter(String.class::isInstance)
                  .map(String.class::cast)
                  .toList();
          boolean whole = cursor.equals("0") && next.equals("0");
          return concat(
              next.equals("0") ? List.of() : List.of(continuation.apply(next)),
              whole || !names.isEmpty() ? lookup.of(names, whole) : List.of());
        });
  }

  private static Object sorted(Object reply, int width) {
    List<?> all = elements(reply);
    return IntStream.range(0, all.size() / width)
        .mapToObj(at -> unambiguous(all.subList(at * width, (at + 1) * width)))
        .sorted()
        .toList();
  }

  /** Returns a text that differs for all different replies. */
  static String unambiguous(Object reply) {
    if (reply instanceof List<?> list) {
      var text = new StringBuilder("*" + list.size() + ":");
      list.forEach(element -> text.append(unambiguous(element)));
      return text.toString();
    }
    return (reply instanceof String text ? "$" + text.length() + ":" : "?") + reply;
  }

  private static KeyRead streamFrom(String key, String start) {
    return read(key, VALUE, "XRANGE", key, start, "+", "COUNT", COUNT)
        .then(page -> afterLastId(page).map(next -> streamFrom(key, next)).toList());
  }

  private static KeyRead groups(String key) {
    return read(key, GROUPS, "XINFO", "GROUPS", key)
        .viewing(groups ->
            elements(groups).stream()
                .map(group -> fields(group, "name", "pending", "last-delivered-id"))
                .toList())
        .then(groups ->
            elements(groups).stream()
                .map(group -> pendingFrom(key, fields(group, "name").getFirst().toString(), "-"))
                .toList());
  }

  /** Redis doesn't replicate all delivery times and counts, so only the consumers are compared. */
  private static KeyRead pendingFrom(String key, String group, String start) {
    return read(key, GROUPS, "XPENDING", key, group, start, "+", COUNT)
        .viewing(page ->
            elements(page).stream()
                .map(entry -> elements(entry).stream().limit(2).toList())
                .toList())
        .then(page -> afterLastId(page).map(next -> pendingFrom(key, group, next)).toList());
  }

  private static Stream<String> afterLastId(Object page) {
    return elements(page).size() < ELEMENTS
        ? Stream.empty()
        : elements(elements(page).getLast()).stream().limit(1).map(id -> "(" + id);
  }

  /** Returns some values of a reply that alternates names and values. */
  static List<Object> fields(Object reply, String... names) {
    List<?> all = elements(reply);
    Map<Object, Object> byName = new HashMap<>();
    for (int at = 0; at + 1 < all.size(); at += 2) {
      byName.put(all.get(at), all.get(at + 1));
    }
    return Stream.of(names).map(name -> byName.getOrDefault(name, "")).toList();
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    var all = new ArrayList<>(first);
    all.addAll(second);
    return all;
  }

  static KeyRead read(String key, String aspect, String... command) {
    return read(key, aspect, List.of(command));
  }

  private static KeyRead read(String key, String aspect, List<String> command) {
    return new KeyRead(key, aspect, command, reply -> reply, _ -> List.of());
  }

  KeyRead viewing(Function<Object, Object> part) {
    return new KeyRead(key, aspect, command, part, next);
  }

  private KeyRead then(Function<Object, List<KeyRead>> following) {
    return new KeyRead(key, aspect, command, view, following);
  }
}
