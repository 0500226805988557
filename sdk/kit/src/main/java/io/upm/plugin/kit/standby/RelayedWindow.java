package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.folder.FolderRecords;
import io.upm.records.catalog.ArchiveReport;
import io.upm.records.catalog.ArchiveReportCodec;
import io.upm.records.standby.SetHistory;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Gives a set that has handed over the recovery window of its source, because a restore of either
 * follows the same history. The source's report carries it, so the standby needs no audit.
 */
final class RelayedWindow {
  private static final String KEY = "upm:archive";

  private String checkedTerm = "";
  private volatile Optional<SetHistory> shared = Optional.empty();
  private volatile Optional<SourceReport> relayed = Optional.empty();

  /** Returns what a primary adds to its report. */
  static Map<String, String> valuesOf(Health health) {
    return ArchiveReportCodec.textIn(health).map(text -> Map.of(KEY, text)).orElse(Map.of());
  }

  /** Reads the claims once for each term of a source. */
  void observe(StandbyUnit unit, Place source, Optional<SourceReport> latest) {
    Optional<SourceReport> report =
        latest.filter(one -> one.epoch() > 0 && !one.value(KEY).isEmpty());
    String term = report.map(one -> source.toString() + one.epoch()).orElse(checkedTerm);
    if (!term.equals(checkedTerm)) {
      try {
        FolderRecords own = unit.ownRecords();
        SetHistory history =
            own.bounded(() -> new SetHistories(own.store(), unit.context()).read(own.set()));
        shared = Optional.of(history).filter(one -> one.includes(source.toString(), Instant.MAX));
        checkedTerm = term;
      } catch (PluginException e) {
        // The follower reports a failing bucket.
        shared = Optional.empty();
      }
    }
    relayed = report;
  }

  /** Any thread may call this. */
  Health addTo(Health health, StandbyUnit unit) {
    return relayed
        .filter(report -> report.isFresh(unit) && !unit.engine().isWritable(health))
        .map(report -> ArchiveReportCodec.parse(report.value(KEY), /* lastObserved= */ null))
        .flatMap(report -> shared.map(history -> forOwnSet(report, history)))
        .map(report -> ArchiveReportCodec.addTo(health, report))
        .orElse(health);
  }

  private static ArchiveReport forOwnSet(ArchiveReport report, SetHistory history) {
    return Optional.ofNullable(report.start())
        .flatMap(ArchiveReport.Start::time)
        // Either set may have the oldest backup, and this one's Backup objects may be gone.
        .map(time -> ArchiveReport.Start.of(time, history.terms().getLast().folder(), history))
        .map(report::startingAt)
        .orElse(report);
  }
}
