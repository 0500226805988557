package io.upm.view.catalog;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Unit;
import io.upm.records.catalog.ArchiveReport;
import io.upm.records.catalog.ArchiveReportCodec;
import io.upm.spi.instance.Health;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the conditions in which a Unit keeps its {@link ArchiveReport}. They aren't
 * fields, because 0.2.0 fails on unknown ones. An outdated report has its own type, because 0.3.0
 * would take it for a current one.
 */
public final class ArchiveConditions {

  private ArchiveConditions() {}

  /** Returns the condition for what an engine reports, if it reports on an archive. */
  public static Optional<Conditions.DesiredCondition> toCondition(Map<String, String> facts) {
    return Optional.ofNullable(facts.get(Health.RESTORABLE_UNTIL))
        .map(text ->
            Conditions.DesiredCondition.is(ConditionTypes.RESTORABLE_UNTIL, "Observed", text));
  }

  /**
   * Returns the condition that keeps the last report of a Unit that no longer reports.
   *
   * @param lostAt when the reports ended. If that is unknown, their start is the only safe time
   */
  public static Optional<Condition> keepLast(List<Condition> previous, Optional<Instant> lostAt) {
    return findCurrent(previous)
        .map(last ->
            new ConditionBuilder(last)
                .withType(ConditionTypes.LAST_RESTORABLE_UNTIL)
                .withLastTransitionTime(
                    lostAt.map(Conditions::time).orElse(last.getLastTransitionTime()))
                .build())
        .or(() -> Conditions.find(previous, ConditionTypes.LAST_RESTORABLE_UNTIL));
  }

  /** Returns the condition with a report that isn't outdated. */
  public static Optional<Condition> findCurrent(List<Condition> conditions) {
    return Conditions.find(conditions, ConditionTypes.RESTORABLE_UNTIL);
  }

  /** Whether the Unit is a primary that has found no backup for its logs to continue. */
  public static boolean reportsNoBackup(Unit unit) {
    return conditions(List.of(unit), ConditionTypes.RESTORABLE_UNTIL)
        .map(current -> parse(current, /* lastObserved= */ null))
        .anyMatch(report -> ArchiveReport.Start.NONE.equals(report.start()));
  }

  /** Returns the most cautious of the current reports, or else the newest outdated one. */
  static Optional<ArchiveReport> fromUnits(List<Unit> units) {
    return conditions(units, ConditionTypes.RESTORABLE_UNTIL)
        .map(current -> parse(current, /* lastObserved= */ null))
        .min(
            Comparator.comparing(ArchiveReport::state)
                .thenComparing(report -> Objects.requireNonNullElse(report.until(), Instant.MIN)))
        .or(() ->
            conditions(units, ConditionTypes.LAST_RESTORABLE_UNTIL)
                .max(
                    Comparator.comparing(
                        last -> Objects.toString(last.getLastTransitionTime(), "")))
                .flatMap(last ->
                    ArchiveReportCodec.time(last.getLastTransitionTime())
                        .map(at -> parse(last, at))));
  }

  private static Stream<Condition> conditions(List<Unit> units, String type) {
    return units.stream()
        .flatMap(unit -> Stream.ofNullable(unit.getStatus()))
        .flatMap(status -> Conditions.find(status.conditions(), type).stream());
  }

  private static ArchiveReport parse(Condition condition, @Nullable Instant lastObserved) {
    return ArchiveReportCodec.parse(Objects.toString(condition.getMessage(), ""), lastObserved);
  }
}
