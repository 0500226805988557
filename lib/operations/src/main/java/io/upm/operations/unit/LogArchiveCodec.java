package io.upm.operations.unit;

import io.upm.api.LogArchiveStatus;
import io.upm.api.LogArchiveStatus.OldestBackup;
import io.upm.api.LogArchiveStatus.Period;
import io.upm.records.catalog.ArchiveReport;
import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.records.catalog.ArchiveReport.Start;
import io.upm.records.catalog.ArchiveReport.State;
import io.upm.records.time.StoredTime;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts between a primary's {@link ArchiveReport} and its Unit's {@code status.logArchive}. */
public final class LogArchiveCodec {
  private LogArchiveCodec() {}

  /** Returns the status for a current report. */
  public static LogArchiveStatus toStatus(ArchiveReport report, @Nullable String reportedSince) {
    Start start = report.start();
    return new LogArchiveStatus(
        switch (report.state()) {
          case CURRENT -> LogArchiveStatus.CURRENT;
          case FAILING, STORED -> LogArchiveStatus.FAILING;
          case UNCHECKED, UNKNOWN -> LogArchiveStatus.UNKNOWN;
        },
        Objects.toString(report.until(), null),
        toPeriods(report.gaps()),
        start == null
            ? null
            : new OldestBackup(
                start.time().map(Instant::toString).orElse(null),
                start.isInherited(),
                toPeriods(start.elsewhere())),
        reportedSince,
        /* lastObserved= */ null);
  }

  /** A state that only a later release knows counts as an archive that wasn't checked. */
  static ArchiveReport toReport(LogArchiveStatus status) {
    OldestBackup oldest = status.oldestBackup();
    return new ArchiveReport(
        switch (status.state()) {
          case LogArchiveStatus.CURRENT -> State.CURRENT;
          case LogArchiveStatus.FAILING -> State.FAILING;
          case null, default -> State.UNCHECKED;
        },
        StoredTime.parse(status.until()).orElse(null),
        toGaps(status.gaps()),
        // An outdated report must not pass for a current one because its time is unreadable.
        Optional.ofNullable(status.lastObserved())
            .map(text -> StoredTime.parse(text).orElse(Instant.EPOCH))
            .orElse(null),
        oldest == null
            ? null
            : new Start(
                StoredTime.parse(oldest.time()),
                oldest.inherited(),
                toGaps(oldest.primaryElsewhere())));
  }

  private static List<Period> toPeriods(List<Gap> gaps) {
    return gaps.stream()
        .map(gap ->
            new Period(
                gap.from().toString(),
                gap.until().equals(Instant.MAX) ? null : gap.until().toString()))
        .toList();
  }

  private static List<Gap> toGaps(List<Period> periods) {
    return periods.stream()
        .map(one ->
            new Gap(
                StoredTime.parse(one.from()).orElse(Instant.EPOCH),
                StoredTime.parse(one.until()).orElse(Instant.MAX)))
        .toList();
  }
}
