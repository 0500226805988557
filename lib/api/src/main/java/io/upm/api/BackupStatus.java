package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.GrpcCallStatus.ProgressStatus;
import io.upm.api.UnitStatus.WaitingFor;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The observed state of a Backup. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record BackupStatus(
    @JsonPropertyDescription("Generation of the spec that this status describes.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("Pending, Running, Succeeded, Failed or Discarding.")
        @Nullable Phase phase,
    @JsonPropertyDescription(
            "The current step, or the result or cause of failure once the backup has ended.")
        @Nullable String message,
    @JsonPropertyDescription("Unit that takes the backup.") @Nullable String unit,
    @JsonPropertyDescription("GrpcCall that takes the backup.") @Nullable String call,
    @JsonPropertyDescription("Version of the plugin that takes the backup.")
        @Nullable String plugin,
    @JsonPropertyDescription("Version of the engine.") @Nullable String engineVersion,
    @JsonPropertyDescription("When the backup started.") @Nullable String startTime,
    @JsonPropertyDescription("When the backup ended.") @Nullable String completionTime,
    @JsonPropertyDescription(
            "When the volumes of the UnitSet or Unit were created. Retention keeps the"
                + " last backup from before that time.")
        @Nullable String volumesCreationTime,
    @JsonPropertyDescription("Where the backup is stored.") @Nullable String location,
    @JsonPropertyDescription("Size of the backed-up data, in bytes.") @Nullable Long bytes,
    @JsonPropertyDescription("Size of the stored backup, in bytes.") @Nullable Long storedBytes,
    @JsonPropertyDescription(
            "Additional results of the action by name, such as the replication position.")
        Map<String, String> values,
    @JsonPropertyDescription("Progress of the backup.") @Nullable ProgressStatus progress,
    @JsonPropertyDescription("What the backup is waiting for.") @Nullable WaitingFor waitingFor,
    @JsonPropertyDescription("The test restore that spec.verify requests.")
        @Nullable TrialStatus trial,
    @JsonPropertyDescription(
            "Complete: the backup is stored. Failed: it failed or was cancelled, and is"
                + " not retried. Verified: a test restore succeeded, and the data passed its"
                + " check.")
        List<Condition> conditions) {

  /** The phases of a backup. */
  public enum Phase {
    @JsonProperty("Pending")
    PENDING,
    @JsonProperty("Running")
    RUNNING,
    @JsonProperty("Succeeded")
    SUCCEEDED,
    @JsonProperty("Failed")
    FAILED,
    @JsonProperty("Discarding")
    DISCARDING;

    /** Whether the backup is neither pending nor running. */
    public boolean isOver() {
      return this != PENDING && this != RUNNING;
    }
  }

  public BackupStatus {
    values = Lists.copy(values);
    conditions = Lists.copy(conditions);
  }

  /** Returns a copy with the status of the test restore and new conditions. */
  public BackupStatus withTrial(TrialStatus newTrial, List<Condition> newConditions) {
    return new BackupStatus(
        observedGeneration,
        phase,
        message,
        unit,
        call,
        plugin,
        engineVersion,
        startTime,
        completionTime,
        volumesCreationTime,
        location,
        bytes,
        storedBytes,
        values,
        progress,
        waitingFor,
        newTrial,
        newConditions);
  }

  /** Returns a copy with the creation time of the volumes that were backed up. */
  public BackupStatus withVolumesCreationTime(String time) {
    return new BackupStatus(
        observedGeneration,
        phase,
        message,
        unit,
        call,
        plugin,
        engineVersion,
        startTime,
        completionTime,
        time,
        location,
        bytes,
        storedBytes,
        values,
        progress,
        waitingFor,
        trial,
        conditions);
  }

  /** Whether the backup is neither pending nor running. */
  public boolean finished() {
    return phase != null && phase.isOver();
  }
}
