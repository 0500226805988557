package io.upm.plugin.kit.standby;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides when a standby need not read its source's archive, which saves most requests of an idle
 * pair. That is while the source keeps reporting a state that the unit has already. The source
 * archives a log some time after it has reported the change, so the checks go on at doubling
 * intervals.
 */
final class IdleSource {

  private static final Duration MAX_CHECK_INTERVAL = Duration.ofMinutes(10);

  private Optional<Map<String, String>> reached = Optional.empty();
  private Instant reachedSince = Instant.EPOCH;
  private Instant lastCheck = Instant.EPOCH;

  boolean needsArchive(Optional<SourceReport> report, StandbyUnit unit) {
    return reached.isEmpty()
        || !reached.equals(stateOf(report, unit))
        || unit.hasElapsed(Duration.between(reachedSince, lastCheck), lastCheck)
        || unit.hasElapsed(MAX_CHECK_INTERVAL, lastCheck);
  }

  /** Runs the engine's round, and notes whether the unit has reached the source. */
  StandbyProgress observe(
      Optional<SourceReport> report,
      Upstream upstream,
      StandbyUnit unit,
      Supplier<StandbyProgress> round) {
    Optional<Map<String, String>> before = reached;
    // If the round fails, the server may need logs to start.
    reached = Optional.empty();
    StandbyProgress progress = round.get();
    if (progress.phase() == StandbyProgress.Phase.WAITING && progress.problem().isEmpty()) {
      reached = stateOf(report.filter(one -> !one.time().isAfter(progress.dataUntil())), unit);
    }
    reachedSince = reached.equals(before) ? reachedSince : unit.now();
    lastCheck = upstream.store().isPresent() ? unit.now() : lastCheck;
    return progress;
  }

  private static Optional<Map<String, String>> stateOf(
      Optional<SourceReport> report, StandbyUnit unit) {
    return report
        .filter(one -> one.isFresh(unit) && one.successor().isEmpty())
        .map(one -> one.manifest().position());
  }
}
