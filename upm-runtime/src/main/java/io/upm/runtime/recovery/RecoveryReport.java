package io.upm.runtime.recovery;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.Recovery;
import io.upm.api.RecoverySpec;
import io.upm.api.RecoveryStatus;
import io.upm.api.RecoveryStatus.InspectionStatus;
import io.upm.api.RecoveryStatus.Phase;
import io.upm.api.RecoveryStatus.RecoveredStatus;
import io.upm.api.RecoveryStatus.TableStatus;
import io.upm.records.recovery.RecoveryCodec;
import io.upm.records.time.TypedTime;
import io.upm.spi.capability.RecoveredData;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the messages and conditions of a Recovery's status. Has no side effects.
 *
 * @param isDirect whether the set's own units read the archive, instead of a temporary set
 */
record RecoveryReport(Recovery recovery, Instant now, boolean isDirect) {
  RecoveryStatus entering(Phase phase, RecoveryStatus status) {
    return running(status.withPhase(phase, now), /* detail= */ "");
  }

  RecoveryStatus running(RecoveryStatus status, String detail) {
    String step =
        switch (status.phase()) {
          case PENDING -> "The recovery is queued";
          case CHECKING -> "Step 1 of 6, checking the disk space";
          case ARCHIVING -> "Step 2 of 6, archiving the newest logs";
          case RESTORING -> "Step 3 of 6, restoring into a temporary set";
          case INSPECTING -> "The load is queued";
          case REPLAYING -> "Step 3 of 6, updating the temporary set";
          case EXPORTING ->
              isDirect
                  ? "Steps 3 and 4 of 6, downloading the data"
                  : "Step 4 of 6, exporting the data";
          case LOADING -> "Step 5 of 6, loading the data into " + recovery.getSpec().unitSet();
          case CLEANING_UP, SUCCEEDED, FAILED -> "Step 6 of 6, cleaning up";
        };
    return status.withMessage(detail.isEmpty() ? step : step + ": " + detail);
  }

  /**
   * Returns the status in which the Recovery waits for its user.
   *
   * @param until the target that the temporary server shows
   * @param refusal why that isn't the spec's target
   */
  RecoveryStatus inspecting(RecoveryStatus status, String until, Optional<String> refusal) {
    ObjectMeta metadata = recovery.getMetadata();
    String expires = Conditions.time(now.plus(DecideRecovery.INSPECTION_TIMEOUT));
    String refused =
        refusal
            .map(cause ->
                "The target %s was refused, and nothing was loaded: %s "
                    .formatted(recovery.getSpec().until(), withPeriod(cause)))
            .orElse("");
    return status
        .withPhase(Phase.INSPECTING, now)
        .withInspection(
            new InspectionStatus(until, expires, metadata.getGeneration(), refusal.orElse(null)))
        .withMessage(
            refused
                + "The temporary server shows the state at %s, and is kept until %s. To query it, run: upm connect %s -n %s. To go on, add --until TIME, --load or --cancel to: upm recovery %s -n %4$s"
                    .formatted(
                        TypedTime.parse(until).isPresent() ? until : "the log position " + until,
                        expires,
                        status.temporarySet(),
                        metadata.getNamespace(),
                        metadata.getName()));
  }

  /**
   * Returns the final status.
   *
   * @param cleanupFailure why something temporary may remain
   */
  RecoveryStatus ended(RecoveryStatus status, Optional<String> cleanupFailure) {
    RecoveredStatus recovered = status.recovered();
    String outcome = recovered == null ? describeFailure(status) : describe(recovered);
    Optional<String> leftovers = cleanupFailure.map(this::describeLeftovers);
    List<DesiredCondition> conditions =
        List.of(
            recovered == null
                ? DesiredCondition.is(RecoveryStatus.FAILED, "Failed", outcome)
                : DesiredCondition.is(RecoveryStatus.COMPLETE, "Succeeded", outcome),
            leftovers
                .map(text -> DesiredCondition.not(RecoveryStatus.CLEANED_UP, "CleanupFailed", text))
                .orElseGet(() ->
                    DesiredCondition.is(
                        RecoveryStatus.CLEANED_UP, "CleanedUp", "Nothing temporary remains.")));
    return status
        .withPhase(recovered == null ? Phase.FAILED : Phase.SUCCEEDED, now)
        .withMessage(outcome + leftovers.map(" "::concat).orElse(""))
        .withConditions(
            Conditions.merge(
                status.conditions(), conditions, recovery.getMetadata().getGeneration(), now));
  }

  private String describeFailure(RecoveryStatus status) {
    return withPeriod(String.valueOf(status.failure()))
        + (status.dump() == null && !isDirect
            ? " No data were changed."
            : " Nothing was overwritten.");
  }

  private String describe(RecoveredStatus data) {
    RecoverySpec spec = recovery.getSpec();
    if (isDirect) {
      return "%s is back%s, with %s."
          .formatted(
              spec.database(),
              data.database().equals(spec.database()) ? "" : " as " + data.database(),
              count(data.rows(), "record"));
    }
    String tables = count(data.tableCount(), "table");
    String rows = count(data.rows(), "row");
    if (spec.allTables().isEmpty() && spec.schemas().isEmpty()) {
      return "Database %s has got %s back, with %s.".formatted(data.database(), tables, rows);
    }
    return spec.allTables().size() == 1 && spec.schemas().isEmpty() && data.tableCount() == 1
        ? "The table was recovered as %s in database %s, with %s."
            .formatted(data.tables().getFirst().name(), data.database(), rows)
        : "The recovery of %s has returned %s, with %s.".formatted(spec.subject(), tables, rows);
  }

  private String describeLeftovers(String cause) {
    RecoverySpec spec = recovery.getSpec();
    if (isDirect) {
      return "The cleanup is incomplete. %s The units repeat it after a day."
          .formatted(withPeriod(cause));
    }
    return "The cleanup is incomplete. %s If they exist, delete the folder %s/%s_recovery/%4$s/ of BackupStore %5$s, and drop the staging objects with %4$s in their names."
        .formatted(
            withPeriod(cause),
            recovery.getMetadata().getNamespace(),
            spec.unitSet(),
            new RecoveryObjects(recovery).id(),
            spec.store());
  }

  private static String withPeriod(String text) {
    return text.endsWith(".") ? text : text + ".";
  }

  private static String count(long number, String noun) {
    return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
  }

  /** Reads the result of a load. */
  static RecoveredStatus recovered(Map<String, String> values) {
    RecoveredData data = RecoveryCodec.decodeRecovered(values);
    return new RecoveredStatus(
        data.database(),
        data.tableCount(),
        data.rows(),
        data.tables().stream()
            .sorted(Comparator.comparingLong(RecoveredData.Table::rows).reversed())
            .limit(RecoveredStatus.MAX_TABLES)
            .map(table -> new TableStatus(table.name().toString(), table.rows()))
            .toList(),
        data.notes());
  }
}
