package io.upm.operations.unit;

import static io.upm.api.ConditionTypes.LAST_RESTORABLE_UNTIL;
import static io.upm.api.ConditionTypes.MINIMUM_MEMORY;
import static io.upm.api.ConditionTypes.RESTORABLE_UNTIL;
import static io.upm.api.ConditionTypes.RUNNING_VERSION;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.Conditions;
import io.upm.api.LogArchiveStatus;
import io.upm.api.UnitStatus;
import io.upm.records.catalog.ArchiveReportCodec;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Opens a Unit's status from UPM 0.4.0 or earlier, which has its {@link EngineReport} only in the
 * messages of conditions. The runtime stores the fields at the Unit's next reconciliation.
 *
 * <p>Such a status is recognized by conditions that don't repeat its fields. It is not enough to
 * look for missing fields: after a rollback, 0.4.0 preserves them while they become outdated.
 */
final class UnitStatusMigration {
  private UnitStatusMigration() {}

  static EngineReport read(UnitStatus status) {
    var fields =
        new EngineReport(
            Optional.ofNullable(status.runningVersion()),
            Optional.ofNullable(status.minimumMemory()),
            Optional.ofNullable(status.logArchive()));
    List<Condition> stored = status.conditions();
    List<Condition> repeated = fields.conditions(stored, /* generation= */ null, Instant.EPOCH);
    return Stream.of(RUNNING_VERSION, MINIMUM_MEMORY, RESTORABLE_UNTIL, LAST_RESTORABLE_UNTIL)
            .allMatch(type -> content(stored, type).equals(content(repeated, type)))
        ? fields
        : fromConditions(stored);
  }

  private static Optional<String> content(List<Condition> conditions, String type) {
    return Conditions.find(conditions, type)
        .map(one -> one.getLastTransitionTime() + " " + one.getMessage());
  }

  private static EngineReport fromConditions(List<Condition> conditions) {
    return new EngineReport(
        Conditions.find(conditions, RUNNING_VERSION).map(Condition::getMessage),
        Conditions.find(conditions, MINIMUM_MEMORY).map(Condition::getMessage),
        Conditions.find(conditions, RESTORABLE_UNTIL)
            .map(UnitStatusMigration::parseArchive)
            .or(() ->
                Conditions.find(conditions, LAST_RESTORABLE_UNTIL)
                    .filter(last -> last.getLastTransitionTime() != null)
                    .map(last -> parseArchive(last).lastObservedAt(last.getLastTransitionTime()))));
  }

  private static LogArchiveStatus parseArchive(Condition condition) {
    String text = Objects.toString(condition.getMessage(), "");
    return LogArchiveCodec.toStatus(
        ArchiveReportCodec.parse(text, /* lastObserved= */ null),
        condition.getLastTransitionTime());
  }
}
