package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The observed state of a BackupSchedule. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record BackupScheduleStatus(
    @JsonPropertyDescription("Generation of the spec that this status describes.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("Scheduled time of the latest backup that was started.")
        @Nullable String lastScheduleTime,
    @JsonPropertyDescription("Time of the latest successful backup.")
        @Nullable String lastSuccessfulTime,
    @JsonPropertyDescription("Name of the latest successful Backup.")
        @Nullable String lastSuccessfulBackup,
    @JsonPropertyDescription("When the next backup starts. Absent while the schedule is suspended.")
        @Nullable String nextScheduleTime,
    @JsonPropertyDescription("Backups that are in progress.") List<String> active,
    @JsonPropertyDescription("Number of backups that the schedule currently keeps.")
        @Nullable Integer kept,
    @JsonPropertyDescription(
            "Ready: backups start when they are due, unless the schedule is suspended."
                + " LastBackupSucceeded: the last finished backup succeeded.")
        List<Condition> conditions) {
  public BackupScheduleStatus {
    active = Lists.copy(active);
    conditions = Lists.copy(conditions);
  }
}
