package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** The scheduled backups and the log archiving of a UnitSet. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SetBackupSpec(
    @Required
        @Size(min = 1, max = 253)
        @JsonPropertyDescription("BackupStore in the same namespace.")
        String store,
    @Size(min = 1, max = 200)
        @JsonPropertyDescription(
            "When full backups start, in cron format. Defaults to once a day between 02:00 and"
                + " 03:00. The first backup starts as soon as the set is ready.")
        @Nullable String schedule,
    @Size(min = 1, max = 64)
        @JsonPropertyDescription(
            "Time zone of the schedule, such as Europe/Berlin. Defaults to Etc/UTC.")
        @Nullable String timeZone,
    @Size(min = 1, max = 16)
        @JsonPropertyDescription(
            "How far back a restore can go, in hours, days or weeks, such as 30d. Older backups"
                + " and logs are deleted. Defaults to 14d.")
        @Nullable String keepFor,
    @Size(min = 1, max = 63)
        @JsonPropertyDescription(
            "Action that takes the full backups. Defaults to the plugin's choice.")
        @Nullable String action,
    @JsonPropertyDescription(
            "Whether logs are archived for point-in-time recovery, if the engine supports that."
                + " Defaults to true. For some engines a change is rolled out unit by unit.")
        @Nullable Boolean archiveLogs,
    @Size(min = 1, max = 200)
        @JsonPropertyDescription(
            "For an engine that can do both: continuous, or when logs are archived in cron format. Defaults to continuous, and to every five minutes for a set that was created before UPM 0.3.0.")
        @Nullable String logSchedule,
    @JsonPropertyDescription("If true, each full backup gets a test restore.")
        @Nullable Boolean verify,
    @Size(min = 1, max = 16)
        @JsonPropertyDescription(
            "If set, scheduled backups are incremental, and a full one is taken at this interval, such as 7d.")
        @Nullable String fullEvery,
    @Size(min = 1, max = 32)
        @JsonPropertyDescription(
            "Which standbys may follow this set, and so fence it. Authenticated (the default) requires the key of an encrypted store. Any also accepts the records of a standby or source without encryption. None refuses all standbys.")
        @Nullable String allowStandbys,
    @JsonPropertyDescription(
            "Also takes snapshots of the data volume, from which restores start faster. Write {} for the defaults.")
        @Nullable SnapshotsSpec snapshots) {
  /** The scheduled snapshots of a UnitSet. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record SnapshotsSpec(
      @Size(min = 1, max = 200)
          @JsonPropertyDescription(
              "When snapshots are taken, in cron format. Defaults to once an hour.")
          @Nullable String schedule,
      @Size(min = 1, max = 16)
          @JsonPropertyDescription(
              "How long they are kept, in hours, days or weeks. Defaults to 1d.")
          @Nullable String keepFor,
      @Size(min = 1, max = 253)
          @JsonPropertyDescription("VolumeSnapshotClass. Defaults to that of the volume's driver.")
          @Nullable String className,
      @JsonPropertyDescription("If true, each snapshot gets a test restore.")
          @Nullable Boolean verify) {}

  /** The value of logSchedule with which the agents archive logs by themselves. */
  public static final String CONTINUOUS = "continuous";

  public static final String DEFAULT_KEEP_FOR = "14d";

  /** Returns the defaults for a store. */
  public static SetBackupSpec in(String store) {
    return new SetBackupSpec(store, null, null, null, null, null, null, null, null, null, null);
  }

  public boolean archivesLogs() {
    return !Boolean.FALSE.equals(archiveLogs);
  }
}
