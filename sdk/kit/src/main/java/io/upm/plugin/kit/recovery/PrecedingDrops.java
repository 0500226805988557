package io.upm.plugin.kit.recovery;

import io.upm.spi.capability.Accident;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers the drops of indexes, constraints and other definitions until a table or a column
 * follows. A dump or a migration drops those first, so its accident starts there. Not thread-safe.
 *
 * @param <T> what a scan needs to list a drop as {@link Accident.Kind#DROP_DEFINITION}
 */
public final class PrecedingDrops<T> {
  private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

  /** The kept drops are close enough to count as one accident. */
  private static final Duration KEPT_INTERVAL = Duration.ofSeconds(30);

  private static final int MAX_KEPT = 20;

  private final Map<Object, Run<T>> byDatabase = new HashMap<>();

  private static final class Run<T> {
    private final List<T> kept = new ArrayList<>();
    private Instant lastKept = Instant.MIN;
    private Instant last = Instant.MIN;

    private boolean hasEndedAt(Instant time) {
      return last.plus(MAX_PAUSE).isBefore(time);
    }
  }

  /** Adds a transaction that has dropped only definitions. */
  public void add(Object database, Instant time, T drop) {
    byDatabase.values().removeIf(run -> run.hasEndedAt(time));
    Run<T> run = byDatabase.computeIfAbsent(database, _ -> new Run<>());
    run.last = time;
    if (run.lastKept.plus(KEPT_INTERVAL).isBefore(time)) {
      run.lastKept = time;
      run.kept.add(drop);
      if (run.kept.size() > MAX_KEPT) {
        run.kept.removeFirst();
      }
    }
  }

  /** Returns and forgets the drops that have led up to a statement, with the oldest first. */
  public List<T> takeBefore(Object database, Instant time, Accident.Kind kind) {
    // A job that reloads a table may drop its indexes each time.
    if (kind == Accident.Kind.TRUNCATE || kind.changesRows()) {
      return List.of();
    }
    Run<T> run = byDatabase.remove(database);
    return run == null || run.hasEndedAt(time) ? List.of() : run.kept;
  }
}
