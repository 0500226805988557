package io.upm.runtime.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the result of a check that costs requests, until its inputs change or it expires.
 * Thread-safe.
 */
public final class RecentResults<T> {
  private record Entry<V>(Object inputs, V result, Instant expiry) {}

  private final InstantSource clock;
  private final Duration lifetime;
  private final Map<String, Entry<T>> entries = new ConcurrentHashMap<>();

  public RecentResults(InstantSource clock, Duration lifetime) {
    this.clock = clock;
    this.lifetime = lifetime;
  }

  public Optional<T> find(HasMetadata object, Object inputs) {
    return Optional.ofNullable(entries.get(object.getMetadata().getUid()))
        .filter(entry -> entry.inputs().equals(inputs) && clock.instant().isBefore(entry.expiry()))
        .map(Entry::result);
  }

  public void remove(HasMetadata object) {
    entries.remove(object.getMetadata().getUid());
  }

  public void put(HasMetadata object, Object inputs, T result) {
    Instant now = clock.instant();
    entries.values().removeIf(entry -> !now.isBefore(entry.expiry()));
    entries.put(object.getMetadata().getUid(), new Entry<>(inputs, result, now.plus(lifetime)));
  }
}
