package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The status of a backup's test restore. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record TrialStatus(
    @JsonPropertyDescription(
            "Pending, Starting, Restoring, Checking, Removing, Succeeded or Failed.")
        @Nullable Phase phase,
    @JsonPropertyDescription(
            "The current step, or the result or cause of failure once the test restore"
                + " has ended.")
        @Nullable String message,
    @JsonPropertyDescription("When the test restore started.") @Nullable String startTime,
    @JsonPropertyDescription("When it ended and all temporary objects were removed.")
        @Nullable String completionTime,
    @JsonPropertyDescription("Temporary UnitSet that the backup is restored into.")
        @Nullable String unitSet,
    @JsonPropertyDescription("Seconds from the start of the restore until its unit was ready.")
        @Nullable Long restoreSeconds,
    @JsonPropertyDescription(
            "Whether the data was restored and passed its check. Absent until that is known.")
        @Nullable Boolean passed,
    @JsonPropertyDescription("Results of the data check, by name.") Map<String, String> checked) {

  /** The phases of a test restore. */
  public enum Phase {
    @JsonProperty("Pending")
    PENDING,
    @JsonProperty("Starting")
    STARTING,
    @JsonProperty("Restoring")
    RESTORING,
    @JsonProperty("Checking")
    CHECKING,
    @JsonProperty("Removing")
    REMOVING,
    @JsonProperty("Succeeded")
    SUCCEEDED,
    @JsonProperty("Failed")
    FAILED
  }

  public TrialStatus {
    checked = Lists.copy(checked);
  }

  /** Returns the status of a test restore that has not started. */
  public static TrialStatus pending(String message) {
    return new TrialStatus(Phase.PENDING, message, null, null, null, null, null, Map.of());
  }

  /** Returns the status of a test restore that is starting. */
  public static TrialStatus starting(String message, String startTime, String unitSet) {
    return new TrialStatus(Phase.STARTING, message, startTime, null, unitSet, null, null, Map.of());
  }

  /** Whether the test restore is in a terminal phase. */
  public boolean ended() {
    return phase == Phase.SUCCEEDED || phase == Phase.FAILED;
  }

  /** Whether it has started and not ended, so that temporary objects may exist. */
  public boolean inProgress() {
    return phase != Phase.PENDING && !ended();
  }

  /** Returns a copy with another phase and message. */
  public TrialStatus withPhase(Phase next, String newMessage) {
    return new TrialStatus(
        next, newMessage, startTime, completionTime, unitSet, restoreSeconds, passed, checked);
  }

  /** Returns a copy with the duration of the restore. */
  public TrialStatus withRestoreSeconds(@Nullable Long seconds) {
    return new TrialStatus(
        phase, message, startTime, completionTime, unitSet, seconds, passed, checked);
  }

  /**
   * Returns a copy with the result of the check.
   *
   * @param valid whether the backup is good; null if that couldn't be determined
   */
  public TrialStatus withResult(@Nullable Boolean valid, Map<String, String> values) {
    return new TrialStatus(
        phase, message, startTime, completionTime, unitSet, restoreSeconds, valid, values);
  }

  /** Returns a copy in its terminal phase. */
  public TrialStatus finishedAt(String time) {
    return new TrialStatus(
        Boolean.TRUE.equals(passed) ? Phase.SUCCEEDED : Phase.FAILED,
        message,
        startTime,
        time,
        unitSet,
        restoreSeconds,
        passed,
        checked);
  }
}
