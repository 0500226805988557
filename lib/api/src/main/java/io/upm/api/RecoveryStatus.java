package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The progress and the result of a Recovery. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RecoveryStatus(
    @Required
        @JsonPropertyDescription(
            "Pending, Checking, Archiving, Restoring, Exporting, Loading, CleaningUp, and then Succeeded or Failed."
                + " With spec.inspect, Inspecting and Replaying come before Exporting.")
        Phase phase,
    @Required @JsonPropertyDescription("When this phase began.") String since,
    @Required
        @JsonPropertyDescription("The current step, or the outcome once the recovery has ended.")
        String message,
    @JsonPropertyDescription(
            "UnitSet that the backup is restored into. It is deleted after the export.")
        @Nullable String temporarySet,
    @JsonPropertyDescription("What the temporary set shows, with spec.inspect.")
        @Nullable InspectionStatus inspection,
    @JsonPropertyDescription("The exported dump. It is deleted after the load.")
        @Nullable DumpStatus dump,
    @JsonPropertyDescription("What was recovered. The data can be used as soon as this is present.")
        @Nullable RecoveredStatus recovered,
    @JsonPropertyDescription("Why the recovery has failed.") @Nullable String failure,
    @JsonPropertyDescription(
            "Complete or Failed, once the recovery has ended. CleanedUp: false if something temporary remains.")
        List<Condition> conditions) {
  public static final String COMPLETE = "Complete";
  public static final String FAILED = "Failed";
  public static final String CLEANED_UP = "CleanedUp";

  /** The phases in their order. A failure skips to the cleanup. */
  public enum Phase {
    @JsonProperty("Pending")
    PENDING,
    @JsonProperty("Checking")
    CHECKING,
    @JsonProperty("Archiving")
    ARCHIVING,
    @JsonProperty("Restoring")
    RESTORING,
    @JsonProperty("Inspecting")
    INSPECTING,
    @JsonProperty("Replaying")
    REPLAYING,
    @JsonProperty("Exporting")
    EXPORTING,
    @JsonProperty("Loading")
    LOADING,
    @JsonProperty("CleaningUp")
    CLEANING_UP,
    @JsonProperty("Succeeded")
    SUCCEEDED,
    @JsonProperty("Failed")
    FAILED;

    public boolean isTerminal() {
      return this == SUCCEEDED || this == FAILED;
    }
  }

  /** The state of a temporary set that the user can query. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record InspectionStatus(
      @JsonPropertyDescription("Target up to which the logs are replayed.") String until,
      @JsonPropertyDescription("When the Recovery ends without a load, unless its spec changes.")
          String expires,
      @JsonPropertyDescription("Generation of the spec that was last applied or refused.")
          long observedGeneration,
      @JsonPropertyDescription("Why that generation was refused.") @Nullable String refusal) {}

  /** The dump in the object store. */
  public record DumpStatus(
      @JsonPropertyDescription("Location of the dump.") String location,
      @JsonPropertyDescription("Digest of its manifest, which the load verifies.") String digest,
      @JsonPropertyDescription("Disk space of its tables with their indexes.") long diskBytes) {}

  /** The data that the primary has got. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record RecoveredStatus(
      @JsonPropertyDescription("Database that has the data now.") String database,
      @JsonPropertyDescription("Number of recovered tables.") int tableCount,
      @JsonPropertyDescription("Number of their rows.") long rows,
      @JsonPropertyDescription("The 500 largest of them, with their new names.")
          List<TableStatus> tables,
      @JsonPropertyDescription("What could not be restored, and why.") List<String> notes) {
    public static final int MAX_TABLES = 500;

    public RecoveredStatus {
      tables = Lists.copy(tables);
      notes = Lists.copy(notes);
    }
  }

  /** A recovered table. */
  public record TableStatus(
      @JsonPropertyDescription("Name of the table.") String name,
      @JsonPropertyDescription("Number of its rows.") long rows) {}

  public RecoveryStatus {
    conditions = Lists.copy(conditions);
  }

  /** Returns the first status. */
  public static RecoveryStatus pending(Instant now) {
    return new RecoveryStatus(
        Phase.PENDING,
        Conditions.time(now),
        "The recovery is starting.",
        null,
        null,
        null,
        null,
        null,
        List.of());
  }

  public RecoveryStatus withPhase(Phase next, Instant now) {
    return new RecoveryStatus(
        next,
        Conditions.time(now),
        message,
        temporarySet,
        inspection,
        dump,
        recovered,
        failure,
        conditions);
  }

  public RecoveryStatus withMessage(String text) {
    return new RecoveryStatus(
        phase, since, text, temporarySet, inspection, dump, recovered, failure, conditions);
  }

  public RecoveryStatus withTemporarySet(String name) {
    return new RecoveryStatus(
        phase, since, message, name, inspection, dump, recovered, failure, conditions);
  }

  public RecoveryStatus withInspection(InspectionStatus shown) {
    return new RecoveryStatus(
        phase, since, message, temporarySet, shown, dump, recovered, failure, conditions);
  }

  public RecoveryStatus withDump(DumpStatus exported) {
    return new RecoveryStatus(
        phase, since, message, temporarySet, inspection, exported, recovered, failure, conditions);
  }

  /** Also clears a failure: the load may finish after it was cancelled. */
  public RecoveryStatus withRecovered(RecoveredStatus data) {
    return new RecoveryStatus(
        phase,
        since,
        message,
        temporarySet,
        inspection,
        dump,
        data,
        /* failure= */ null,
        conditions);
  }

  public RecoveryStatus withFailure(String cause) {
    return new RecoveryStatus(
        phase, since, message, temporarySet, inspection, dump, recovered, cause, conditions);
  }

  public RecoveryStatus withConditions(List<Condition> all) {
    return new RecoveryStatus(
        phase, since, message, temporarySet, inspection, dump, recovered, failure, all);
  }
}
