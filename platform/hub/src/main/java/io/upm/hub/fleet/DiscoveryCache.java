package io.upm.hub.fleet;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Caches the list of UPM's kinds, which is the same for all users, and which each status reads
 * several times.
 */
final class DiscoveryCache {
  private static final Duration TIME_TO_LIVE = Duration.ofSeconds(10);
  private static final Pattern DISCOVERY = Pattern.compile("/apis/[^/?]+(/[^/?]+)?");

  private record Entry(String body, Instant time) {}

  private final Map<String, Entry> entries = new ConcurrentHashMap<>();

  Optional<String> find(String path) {
    return Optional.ofNullable(entries.get(path))
        .filter(entry -> entry.time().plus(TIME_TO_LIVE).isAfter(Instant.now()))
        .map(Entry::body);
  }

  void offer(String path, String body) {
    if (DISCOVERY.matcher(path).matches()) {
      entries.put(path, new Entry(body, Instant.now()));
    }
  }

  void clear() {
    entries.clear();
  }
}
