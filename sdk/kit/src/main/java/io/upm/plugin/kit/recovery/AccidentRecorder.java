package io.upm.plugin.kit.recovery;

import io.upm.spi.capability.Accident;
import io.upm.spi.store.BackupManifest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the accidents of each log just before that log is published. It never fails. What it
 * can't store waits for the next log, and the published {@link AccidentCoverage} ends before it. If
 * the agent stops meanwhile, its successor finds that gap, and starts a new range. Not thread-safe.
 */
public final class AccidentRecorder {
  private static final Logger LOG = LoggerFactory.getLogger(AccidentRecorder.class);

  /** The average pause between writes, which must not slow down an archiver with a backlog. */
  private static final Duration WRITE_INTERVAL = Duration.ofSeconds(20);

  private static final Duration BURST = WRITE_INTERVAL.multipliedBy(30);

  private AccidentBuffer pending = new AccidentBuffer();
  private Optional<AccidentCoverage> scanned = Optional.empty();
  private Optional<AccidentCoverage> stored = Optional.empty();
  private Instant budgetUsedUntil = Instant.EPOCH;

  /** Reads the accidents of a log. */
  public interface Finder {
    void find(Consumer<Accident> found) throws IOException;
  }

  /**
   * A log, with its positions as {@link AccidentCoverage} counts them.
   *
   * @param previous returns the manifest of the last archived log; called only after an
   *     interruption
   */
  public record Log(
      long start, long end, Finder accidents, Supplier<Optional<BackupManifest>> previous) {}

  /** Records a log's accidents, and returns what to add to the position in its manifest. */
  public Map<String, String> record(
      Log log, AccidentJournal journal, AccidentJournal.Author author, Instant now) {
    try {
      scan(log, now);
      if (pending.size() > 0 && mayWrite(now)) {
        journal.append(pending, author, now);
        pending = new AccidentBuffer();
      }
      if (pending.size() == 0) {
        stored = scanned;
      }
    } catch (RuntimeException e) {
      LOG.warn("A log is archived without a record of its accidents: {}", e.toString());
    }
    return stored.map(AccidentCoverage::asPosition).orElse(Map.of());
  }

  /** What was found in a damaged log is recorded too, but the coverage doesn't include that log. */
  private void scan(Log log, Instant now) {
    try {
      log.accidents().find(pending::add);
    } catch (IOException e) {
      LOG.warn("The record of a log's accidents is incomplete: {}", e.toString());
      return;
    }
    AccidentCoverage before =
        scanned
            .filter(range -> range.reaches(log.start()))
            .or(() -> log.previous().get().flatMap(AccidentCoverage::of))
            .filter(range -> range.reaches(log.start()))
            .orElse(new AccidentCoverage(log.start(), log.start(), now));
    scanned = Optional.of(new AccidentCoverage(before.start(), log.end(), before.since()));
  }

  private boolean mayWrite(Instant now) {
    if (budgetUsedUntil.isAfter(now.plus(BURST))) {
      return false;
    }
    budgetUsedUntil = Collections.max(List.of(budgetUsedUntil, now)).plus(WRITE_INTERVAL);
    return true;
  }

  /** Returns the accidents that are not in the journal yet. */
  public List<Accident> pending() {
    return pending.ranked();
  }

  /** Returns the range whose accidents are in the journal or {@link #pending}. */
  public Optional<AccidentCoverage> scanned() {
    return scanned;
  }
}
