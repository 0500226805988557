package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How a schedule goes. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record BackupScheduleStatus(
    @JsonPropertyDescription("Generation of the spec that this status is about.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("Scheduled time of the last backup that was begun.")
        @Nullable String lastScheduleTime,
    @JsonPropertyDescription("When a backup succeeded last.") @Nullable String lastSuccessfulTime,
    @JsonPropertyDescription("Backup that succeeded last.") @Nullable String lastSuccessfulBackup,
    @JsonPropertyDescription(
            "When the next backup begins; missing while the schedule is suspended.")
        @Nullable String nextScheduleTime,
    @JsonPropertyDescription("Backups that are being made.") List<String> active,
    @JsonPropertyDescription("How many of its backups are there.") @Nullable Integer kept,
    @JsonPropertyDescription(
            "Ready: backups begin when they are due, unless the schedule is suspended."
                + " LastBackupSucceeded: the last finished backup succeeded.")
        List<Condition> conditions) {
  public BackupScheduleStatus {
    active = Lists.copy(active);
    conditions = Lists.copy(conditions);
  }
}
