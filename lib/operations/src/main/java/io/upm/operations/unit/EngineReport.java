package io.upm.operations.unit;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.LogArchiveStatus;
import io.upm.api.Unit;
import io.upm.records.catalog.ArchiveReport;
import io.upm.records.catalog.ArchiveReportCodec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The status fields in which a Unit keeps what its engine has reported. Programs get them from
 * {@link #of}, which also opens a status that UPM 0.4.0 or earlier has written.
 *
 * @param runningVersion dotted numbers; a custom image can make them differ from the spec's
 * @param minimumMemory the memory limit that the data needs, as a quantity
 */
public record EngineReport(
    Optional<String> runningVersion,
    Optional<String> minimumMemory,
    Optional<LogArchiveStatus> logArchive) {
  private static final EngineReport NONE =
      new EngineReport(Optional.empty(), Optional.empty(), Optional.empty());
  private static final String REASON = "Observed";

  public static EngineReport of(Unit unit) {
    return Optional.ofNullable(unit.getStatus()).map(UnitStatusMigration::read).orElse(NONE);
  }

  /** Returns the distinct versions of these Units, separated by commas; empty if none is known. */
  public static Optional<String> runningVersions(List<Unit> units) {
    return units.stream()
        .flatMap(unit -> of(unit).runningVersion().stream())
        .distinct()
        .sorted()
        .reduce((first, next) -> first + "," + next);
  }

  /** Returns the most cautious of the current reports, or else the newest outdated one. */
  public static Optional<ArchiveReport> archiveOf(List<Unit> units) {
    List<ArchiveReport> reports =
        units.stream().flatMap(unit -> of(unit).archiveReport().stream()).toList();
    return reports.stream()
        .filter(report -> report.lastObserved() == null)
        .min(
            Comparator.comparing(ArchiveReport::state)
                .thenComparing(report -> Objects.requireNonNullElse(report.until(), Instant.MIN)))
        .or(() ->
            reports.stream()
                .max(
                    Comparator.comparing(report -> Objects.requireNonNull(report.lastObserved()))));
  }

  /** Whether the Unit is a primary that reports on its log archive now. */
  public boolean isArchiving() {
    return archiveReport().filter(report -> report.lastObserved() == null).isPresent();
  }

  /** Whether the Unit is a primary that has found no backup for its logs to continue. */
  public boolean lacksBackup() {
    return archiveReport()
        .filter(report ->
            report.lastObserved() == null && ArchiveReport.Start.NONE.equals(report.start()))
        .isPresent();
  }

  /**
   * Returns the conditions that repeat the fields as text.
   *
   * @param previous the Unit's conditions so far, for the transition times
   */
  public List<Condition> conditions(
      List<Condition> previous, @Nullable Long generation, Instant now) {
    var desired = new ArrayList<DesiredCondition>();
    runningVersion.ifPresent(
        text -> desired.add(DesiredCondition.is(ConditionTypes.RUNNING_VERSION, REASON, text)));
    minimumMemory.ifPresent(
        text -> desired.add(DesiredCondition.is(ConditionTypes.MINIMUM_MEMORY, REASON, text)));
    var conditions = new ArrayList<>(Conditions.merge(previous, desired, generation, now));
    logArchive.ifPresent(archive -> conditions.add(archiveCondition(archive, generation)));
    return conditions;
  }

  private static Condition archiveCondition(LogArchiveStatus archive, @Nullable Long generation) {
    boolean isCurrent = archive.lastObserved() == null;
    return new Condition(
        isCurrent ? archive.reportedSince() : archive.lastObserved(),
        Conditions.shorten(ArchiveReportCodec.format(LogArchiveCodec.toReport(archive))),
        generation,
        REASON,
        Conditions.TRUE,
        isCurrent ? ConditionTypes.RESTORABLE_UNTIL : ConditionTypes.LAST_RESTORABLE_UNTIL);
  }

  private Optional<ArchiveReport> archiveReport() {
    return logArchive.map(LogArchiveCodec::toReport);
  }
}
