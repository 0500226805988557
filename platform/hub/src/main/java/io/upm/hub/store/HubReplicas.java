package io.upm.hub.store;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/**
 * The processes of the hub that share one store.
 *
 * <p>Each increments a counter in its row, and removes the row when it stops. A replica is dead if
 * its counter stands still for 15 seconds in which the observer could use the store. So neither
 * different clocks nor a failover of the store make a replica look dead.
 */
public final class HubReplicas {
  static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(3);
  static final Duration TIMEOUT = Duration.ofSeconds(15);

  private record Sighting(long heartbeats, long sinceNanos) {}

  private final String self = UUID.randomUUID().toString();
  private final Map<String, Sighting> sightings = new HashMap<>();
  private volatile Set<String> running = Set.of(self);

  HubReplicas() {}

  /** Returns the id of this process. It has 36 characters, and changes with each start. */
  public String self() {
    return self;
  }

  /**
   * Returns the ids of the running replicas, including this one. It never blocks or throws. A
   * replica that has started within the last second may be missing.
   */
  public Set<String> running() {
    return running;
  }

  /** Returns whether a replica is running. Unlike {@link #running}, it is never out of date. */
  public boolean isRunning(Handle handle, String replica) {
    return readHeartbeats(handle).containsKey(replica);
  }

  static Map<String, Long> readHeartbeats(Handle handle) {
    return handle
        .select("SELECT id, heartbeats FROM store_replicas")
        .map((row, _) -> Map.entry(row.getString(1), row.getLong(2)))
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  synchronized void observe(Map<String, Long> heartbeats, long nowNanos) {
    sightings.keySet().retainAll(heartbeats.keySet());
    heartbeats.forEach((id, count) ->
        sightings.merge(
            id,
            new Sighting(count, nowNanos),
            (before, now) -> before.heartbeats() == now.heartbeats() ? before : now));
    var ids = new HashSet<>(heartbeats.keySet());
    ids.add(self);
    running = Set.copyOf(ids);
  }

  /** The others couldn't write their heartbeats either, so their timeouts start again. */
  synchronized void onStoreFailure() {
    sightings.clear();
  }

  /** Writes this replica's heartbeat, and removes the rows of dead ones. */
  void beat(Handle handle, long nowNanos) {
    if (handle.execute("UPDATE store_replicas SET heartbeats = heartbeats + 1 WHERE id = ?", self)
        == 0) {
      handle.execute("INSERT INTO store_replicas (id, heartbeats) VALUES (?, 0)", self);
    }
    for (Map.Entry<String, Sighting> dead : silentReplicas(nowNanos)) {
      handle.execute(
          "DELETE FROM store_replicas WHERE id = ? AND heartbeats = ?",
          dead.getKey(),
          dead.getValue().heartbeats());
    }
  }

  private synchronized List<Map.Entry<String, Sighting>> silentReplicas(long nowNanos) {
    return Map.copyOf(sightings).entrySet().stream()
        .filter(entry -> nowNanos - entry.getValue().sinceNanos() >= TIMEOUT.toNanos())
        .toList();
  }

  void leave(Handle handle) {
    handle.execute("DELETE FROM store_replicas WHERE id = ?", self);
  }
}
