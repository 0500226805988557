package io.upm.plugin.kit.standby.password;

import io.upm.spi.Password;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The passwords that users have had in a set or its source. Data of an earlier time has earlier
 * passwords, so these are the candidates for a standby's Secrets. Immutable.
 *
 * @param firstSeen when each was first recorded, in epoch milliseconds
 */
record PasswordHistory(Map<Item, Long> firstSeen) {
  static final PasswordHistory EMPTY = new PasswordHistory(Map.of());

  /** This covers hourly rotations during the longest delay. */
  private static final int MAX_PER_USER = 200;

  record Item(String user, Password password) {}

  static PasswordHistory of(Map<String, String> passwordsByUser, Instant time) {
    var items = new HashMap<Item, Long>();
    passwordsByUser.forEach(
        (user, password) -> items.put(new Item(user, Password.of(password)), time.toEpochMilli()));
    return new PasswordHistory(items);
  }

  PasswordHistory plus(PasswordHistory other) {
    if (firstSeen.keySet().containsAll(other.firstSeen.keySet())) {
      return this;
    }
    var all = new HashMap<>(other.firstSeen);
    all.putAll(firstSeen);
    var counts = new HashMap<String, Integer>();
    for (Item item : new PasswordHistory(all).newestFirst()) {
      if (counts.merge(item.user(), 1, Integer::sum) > MAX_PER_USER) {
        all.remove(item);
      }
    }
    return new PasswordHistory(all);
  }

  List<Item> newestFirst() {
    return firstSeen.entrySet().stream()
        .sorted(Map.Entry.<Item, Long>comparingByValue().reversed())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns a user's passwords, the newest first. */
  Stream<Password> passwordsOf(String user) {
    return newestFirst().stream().filter(item -> item.user().equals(user)).map(Item::password);
  }

  /** Returns a line for each password: its time, and the URL-encoded user and password. */
  String text() {
    return firstSeen.entrySet().stream()
        .map(entry ->
            String.join(
                " ",
                entry.getValue().toString(),
                URLEncoder.encode(entry.getKey().user(), StandardCharsets.UTF_8),
                URLEncoder.encode(entry.getKey().password().reveal(), StandardCharsets.UTF_8)))
        .collect(Collectors.joining("\n"));
  }

  static PasswordHistory parse(String text) {
    var items = new HashMap<Item, Long>();
    text.lines()
        .map(line -> line.split(" ", -1))
        .forEach(words ->
            items.put(
                new Item(
                    URLDecoder.decode(words[1], StandardCharsets.UTF_8),
                    Password.of(URLDecoder.decode(words[2], StandardCharsets.UTF_8))),
                Long.valueOf(words[0])));
    return new PasswordHistory(items);
  }
}
