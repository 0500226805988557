package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The observed state of a Clone. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record CloneStatus(
    @JsonPropertyDescription("Generation of the spec that this status describes.")
        long observedGeneration,
    @JsonPropertyDescription(
            "Creating, Ready, Refreshing, Failed or Expired. A clone whose refresh has failed is Ready, with its previous data.")
        Phase phase,
    @JsonPropertyDescription("The current step, or the result.") String message,
    @JsonPropertyDescription("The copy that the clone has.") @Nullable CopiedData data,
    @JsonPropertyDescription("When its UnitSet and volumes are deleted.")
        @Nullable String expiryTime,
    @JsonPropertyDescription("When its schedule replaces its data.")
        @Nullable String nextRefreshTime,
    @JsonPropertyDescription("The connection Secret of its administrator.")
        @Nullable BindingStatus binding,
    @JsonPropertyDescription("The current or last attempt to copy the source.")
        @Nullable Attempt attempt,
    @JsonPropertyDescription(
            "Ready: it serves. Copied: the last attempt has succeeded. Expired: its data are deleted.")
        List<Condition> conditions) {
  public static final String COPIED = "Copied";
  public static final String EXPIRED = "Expired";

  /** The phases of a clone. */
  public enum Phase {
    @JsonProperty("Creating")
    CREATING,
    @JsonProperty("Ready")
    READY,
    @JsonProperty("Refreshing")
    REFRESHING,
    @JsonProperty("Failed")
    FAILED,
    @JsonProperty("Expired")
    EXPIRED;

    /** Whether no copy is being made. */
    public boolean isIdle() {
      return this != CREATING && this != REFRESHING;
    }
  }

  /** The steps of an attempt, in their order. Each attempt takes only some of them. */
  public enum Step {
    @JsonProperty("Source")
    SOURCE,
    @JsonProperty("Staging")
    STAGING,
    @JsonProperty("Snapshots")
    SNAPSHOTS,
    @JsonProperty("Removal")
    REMOVAL,
    @JsonProperty("Restore")
    RESTORE,
    @JsonProperty("RestoreInPlace")
    RESTORE_IN_PLACE,
    @JsonProperty("Users")
    USERS,
    @JsonProperty("Cleanup")
    CLEANUP,
    @JsonProperty("Done")
    DONE
  }

  /** One copy of the source. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record CopiedData(
      @JsonPropertyDescription("Snapshot or Bucket.") CloneSpec.Method method,
      @JsonPropertyDescription("It has every commit of the original database up to this time.")
          String time,
      @JsonPropertyDescription("Whether a script has masked it, here or in the source.")
          boolean masked,
      @JsonPropertyDescription("Version of the engine.") String version,
      @JsonPropertyDescription("Why the bucket was used, or why the data are not current.")
          @Nullable String note) {}

  /** One attempt to copy the source. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record Attempt(
      @JsonPropertyDescription("It counts from 1, and is part of the names of temporary objects.")
          int number,
      @JsonPropertyDescription("Hash of the fields of the spec that it copies by.") String request,
      @JsonPropertyDescription("When it began.") String startTime,
      @JsonPropertyDescription("Its current step.") Step step,
      @JsonPropertyDescription("When that step began.") String since,
      @JsonPropertyDescription("The copy that it makes.") @Nullable CopiedData data,
      @JsonPropertyDescription("What its next restore starts from.")
          @Nullable RestoreFromSpec restoreFrom,
      @JsonPropertyDescription("Why it has failed.") @Nullable String failure,
      @JsonPropertyDescription("How many attempts in a row were interrupted, and are repeated.")
          int interruptions,
      @JsonPropertyDescription(
              "Whether the schedule has started it, so that it ignores until and backup.")
          boolean scheduled) {}

  public CloneStatus {
    conditions = Lists.copy(conditions);
  }

  /** Whether its last attempt has failed, or its spec is invalid. */
  public boolean hasFailed() {
    return Conditions.find(conditions, COPIED)
        .filter(copied -> Conditions.FALSE.equals(copied.getStatus()))
        .isPresent();
  }
}
