package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The progress and the result of an Upgrade. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record UpgradeProgressStatus(
    @Required @JsonPropertyDescription("The current step. The manual lists them.") Phase phase,
    @Required @JsonPropertyDescription("When this phase began.") String since,
    @Required @JsonPropertyDescription("What happens now, or the outcome.") String message,
    @JsonPropertyDescription("Generation of the spec that this status is about.")
        long observedGeneration,
    @JsonPropertyDescription("Grows with each step. The servers refuse a call of an earlier one.")
        int epoch,
    @Required
        @JsonPropertyDescription(
            "UnitSet that takes the writes. It is recorded before that set accepts them.")
        String writer,
    @JsonPropertyDescription(
            "Whether the previous version has all writes, or can get them, so that they can return to it.")
        boolean reversible,
    @JsonPropertyDescription("Version of the set when the upgrade began.")
        @Nullable String fromVersion,
    @JsonPropertyDescription("Backup that the copy is restored from.") @Nullable String backup,
    @JsonPropertyDescription("Position in the log up to which the copy is restored.")
        @Nullable String restoreTarget,
    @JsonPropertyDescription("Later snapshot from which the copy of a rehearsal starts, if it can.")
        @Nullable String snapshot,
    @JsonPropertyDescription("The plugin's record of that position.") @Nullable String position,
    @JsonPropertyDescription("Values that the set's spec.parameters need before an online upgrade.")
        Map<String, String> requiredParameters,
    @JsonPropertyDescription(
            "What prevents an online upgrade. An offline one may still be possible.")
        List<String> obstacles,
    @JsonPropertyDescription(
            "What the upgrade of the copy has shown, such as the indexes that are rebuilt.")
        List<String> notes,
    @JsonPropertyDescription(
            "How long the copy was unavailable for its upgrade, as the set would be in an offline one.")
        @Nullable Long conversionSeconds,
    @JsonPropertyDescription("How the other set follows the writer.")
        @Nullable ReplicationStatus replication,
    @JsonPropertyDescription("When the writes were paused, while they are.")
        @Nullable String pausedAt,
    @JsonPropertyDescription("Length of the last pause of the writes.") @Nullable Long pauseMillis,
    @JsonPropertyDescription(
            "Why the last attempt to move the writes has failed. To repeat it, raise spec.attempt.")
        @Nullable RefusalStatus refusal,
    @JsonPropertyDescription("Why the upgrade has failed.") @Nullable String failure,
    @JsonPropertyDescription(
            "Ready: the stage of the spec is reached. Complete or Failed, once the upgrade has ended.")
        List<Condition> conditions) {
  public static final String COMPLETE = "Complete";
  public static final String FAILED = "Failed";

  /** The phases in their usual order. Each move of the writes ends in Following again. */
  public enum Phase {
    @JsonProperty("Checking")
    CHECKING,
    @JsonProperty("Publishing")
    PUBLISHING,
    @JsonProperty("Restoring")
    RESTORING,
    @JsonProperty("Preparing")
    PREPARING,
    @JsonProperty("Converting")
    CONVERTING,
    @JsonProperty("Verifying")
    VERIFYING,
    @JsonProperty("Rehearsed")
    REHEARSED,
    @JsonProperty("Expanding")
    EXPANDING,
    @JsonProperty("Following")
    FOLLOWING,
    @JsonProperty("PreparingMove")
    PREPARING_MOVE,
    @JsonProperty("Holding")
    HOLDING,
    @JsonProperty("Fencing")
    FENCING,
    @JsonProperty("Opening")
    OPENING,
    @JsonProperty("Detaching")
    DETACHING,
    @JsonProperty("AwaitingVersion")
    AWAITING_VERSION,
    @JsonProperty("Finishing")
    FINISHING,
    @JsonProperty("CleaningUp")
    CLEANING_UP,
    @JsonProperty("Succeeded")
    SUCCEEDED,
    @JsonProperty("Failed")
    FAILED;

    public boolean isTerminal() {
      return this == SUCCEEDED || this == FAILED;
    }

    /** Whether clients wait for this phase to end. */
    public boolean pausesWrites() {
      return this == HOLDING || this == FENCING || this == OPENING;
    }
  }

  /** The last observation of the replication between the two sets. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record ReplicationStatus(
      @JsonPropertyDescription(
              "Following, Blocked by data that are not replicated, Copying, Stalled, or Unknown if it can't be observed.")
          State state,
      @JsonPropertyDescription("The lag. Absent if it is too large to measure.")
          @Nullable Long lagMillis,
      @JsonPropertyDescription("What is wrong or in progress.") @Nullable String message,
      @JsonPropertyDescription("When it was observed.") String checkedAt) {

    /** Only a set that is following can take the writes. */
    public enum State {
      @JsonProperty("Following")
      FOLLOWING,
      @JsonProperty("Blocked")
      BLOCKED,
      @JsonProperty("Copying")
      COPYING,
      @JsonProperty("Stalled")
      STALLED,
      @JsonProperty("Unknown")
      UNKNOWN;

      /** Whether a move may be tried. It checks again for what has blocked it. */
      public boolean appliesChanges() {
        return this == FOLLOWING || this == BLOCKED;
      }
    }
  }

  /** A failed attempt to move the writes. */
  public record RefusalStatus(
      @JsonPropertyDescription("The cause.") String message,
      @JsonPropertyDescription("When the attempt ended.") String time,
      @JsonPropertyDescription("Generation of the spec that has asked for it.") long generation) {}

  public UpgradeProgressStatus {
    requiredParameters = Lists.copy(requiredParameters);
    obstacles = Lists.copy(obstacles);
    notes = Lists.copy(notes);
    conditions = Lists.copy(conditions);
  }

  /** Returns the first status. */
  public static UpgradeProgressStatus initial(String set, Instant now) {
    return new UpgradeProgressStatus(
        Phase.CHECKING,
        Conditions.time(now),
        "The upgrade is starting.",
        0,
        0,
        set,
        /* reversible= */ true,
        null,
        null,
        null,
        null,
        null,
        Map.of(),
        List.of(),
        List.of(),
        null,
        null,
        null,
        null,
        null,
        null,
        List.of());
  }

  /** Returns a copy with some other fields. */
  public UpgradeProgressStatus with(Consumer<Draft> change) {
    var draft = new Draft(this);
    change.accept(draft);
    return new UpgradeProgressStatus(
        draft.phase,
        draft.since,
        draft.message,
        draft.observedGeneration,
        draft.epoch,
        draft.writer,
        draft.reversible,
        draft.fromVersion,
        draft.backup,
        draft.restoreTarget,
        draft.snapshot,
        draft.position,
        draft.requiredParameters,
        draft.obstacles,
        draft.notes,
        draft.conversionSeconds,
        draft.replication,
        draft.pausedAt,
        draft.pauseMillis,
        draft.refusal,
        draft.failure,
        draft.conditions);
  }

  /** The fields of a status, while {@link #with} changes them. */
  public static final class Draft {
    public Phase phase;
    public String since;
    public String message;
    public long observedGeneration;
    public int epoch;
    public String writer;
    public boolean reversible;
    public @Nullable String fromVersion;
    public @Nullable String backup;
    public @Nullable String restoreTarget;
    public @Nullable String snapshot;
    public @Nullable String position;
    public Map<String, String> requiredParameters;
    public List<String> obstacles;
    public List<String> notes;
    public @Nullable Long conversionSeconds;
    public @Nullable ReplicationStatus replication;
    public @Nullable String pausedAt;
    public @Nullable Long pauseMillis;
    public @Nullable RefusalStatus refusal;
    public @Nullable String failure;
    public List<Condition> conditions;

    private Draft(UpgradeProgressStatus from) {
      phase = from.phase;
      since = from.since;
      message = from.message;
      observedGeneration = from.observedGeneration;
      epoch = from.epoch;
      writer = from.writer;
      reversible = from.reversible;
      fromVersion = from.fromVersion;
      backup = from.backup;
      restoreTarget = from.restoreTarget;
      snapshot = from.snapshot;
      position = from.position;
      requiredParameters = from.requiredParameters;
      obstacles = from.obstacles;
      notes = from.notes;
      conversionSeconds = from.conversionSeconds;
      replication = from.replication;
      pausedAt = from.pausedAt;
      pauseMillis = from.pauseMillis;
      refusal = from.refusal;
      failure = from.failure;
      conditions = from.conditions;
    }
  }
}
