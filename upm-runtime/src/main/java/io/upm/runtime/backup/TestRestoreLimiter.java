package io.upm.runtime.backup;

import io.upm.api.Backup;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Allows one test restore per namespace at a time, because each needs disk space and memory.
 * Decisions of other threads count before they reach the cache. Those of a previous process are
 * read from the Backups' statuses.
 */
final class TestRestoreLimiter {
  /** The name of the Backup that holds the slot, by namespace. */
  private final Map<String, String> holders = new HashMap<>();

  private final Function<Backup, Stream<Backup>> cached;
  private final Function<String, Function<String, Optional<Backup>>> live;

  /**
   * @param cached the cached Backups in a Backup's namespace
   * @param live reads a Backup by namespace and name from the API server
   */
  TestRestoreLimiter(
      Function<Backup, Stream<Backup>> cached,
      Function<String, Function<String, Optional<Backup>>> live) {
    this.cached = cached;
    this.live = live;
  }

  /**
   * Acquires the slot if it is free.
   *
   * @return the other Backup that holds it, if any
   */
  synchronized Optional<String> tryAcquire(Backup backup) {
    String namespace = backup.getMetadata().getNamespace();
    String name = backup.getMetadata().getName();
    Optional<String> holder =
        Optional.ofNullable(holders.get(namespace))
            .or(() ->
                cached
                    .apply(backup)
                    .filter(TestRestoreLimiter::hasRunningTestRestore)
                    .map(TestRestoreLimiter::name)
                    .findAny())
            .filter(other -> !other.equals(name))
            .filter(other ->
                live.apply(namespace)
                    .apply(other)
                    .filter(DecideTestRestore::needsWork)
                    .isPresent());
    if (holder.isEmpty()) {
      holders.put(namespace, name);
    }
    return holder;
  }

  private static boolean hasRunningTestRestore(Backup backup) {
    return backup.getStatus() != null
        && backup.getStatus().trial() != null
        && backup.getStatus().trial().inProgress();
  }

  private static String name(Backup backup) {
    return backup.getMetadata().getName();
  }
}
