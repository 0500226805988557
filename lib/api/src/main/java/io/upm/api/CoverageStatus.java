package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A summary of a UnitSet's backups, so that a list of all sets needs none of their Backups. It has
 * only facts that don't change as time passes. Whether they are good enough is decided by its
 * reader.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CoverageStatus(
    @JsonPropertyDescription(
            "Why the set needs no backups of its own: Disposable, Temporary, Standby, NoData or ClusterMember.")
        @Nullable String exemption,
    @JsonPropertyDescription("For a ClusterMember, the set whose backups include its data.")
        @Nullable String coveredBy,
    @JsonPropertyDescription(
            "State of the backup schedules: Active, Suspended, Invalid, None, or Unsupported if the engine has no backups.")
        String schedule,
    @JsonPropertyDescription("Since when the set is hibernated.") @Nullable String hibernatedSince,
    @JsonPropertyDescription("The last successful backup of all data of this database.")
        @Nullable LastBackup lastBackup,
    @JsonPropertyDescription("The last Backup, if it has failed.") @Nullable String failedBackup,
    @JsonPropertyDescription("When the next backup is or was due.") @Nullable String backupDue,
    @JsonPropertyDescription("When the next scheduled log backup is or was due.")
        @Nullable String logsDue,
    @JsonPropertyDescription("The last test restore that has ended.")
        @Nullable LastTestRestore lastTestRestore,
    @JsonPropertyDescription("The last restore whose duration was measured.")
        @Nullable MeasuredRestore measuredRestore,
    @JsonPropertyDescription("The recovery window, if the set archives logs.")
        @Nullable Window window,
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @JsonPropertyDescription(
            "Units that are independent servers, and whose data no backup has.")
        List<String> unitsWithoutBackup) {
  public static final String DISPOSABLE = "Disposable";
  public static final String TEMPORARY = "Temporary";
  public static final String STANDBY = "Standby";
  public static final String NO_DATA = "NoData";
  public static final String CLUSTER_MEMBER = "ClusterMember";

  public static final String ACTIVE = "Active";
  public static final String SUSPENDED = "Suspended";
  public static final String INVALID = "Invalid";
  public static final String NONE = "None";
  public static final String UNSUPPORTED = "Unsupported";

  public CoverageStatus {
    unitsWithoutBackup = Lists.copy(unitsWithoutBackup);
  }

  /** A successful backup. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record LastBackup(
      @JsonPropertyDescription("Name of the Backup.") String name,
      @JsonPropertyDescription("The time that it restores.") String time,
      @JsonPropertyDescription("Size of the data in the last full backup, in bytes.") long bytes) {}

  /** A test restore that has ended. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record LastTestRestore(
      @JsonPropertyDescription("Name of the tested Backup, which may have expired since.")
          String backup,
      @JsonPropertyDescription("When it ended.") String time,
      @JsonPropertyDescription("Whether the data was restored and passed its check.")
          boolean passed) {}

  /** A successful restore. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record MeasuredRestore(
      @JsonPropertyDescription("TestRestore, or Restore for the one that created this set.")
          String source,
      @JsonPropertyDescription("When it ended.") String time,
      @JsonPropertyDescription("Seconds from its start until the unit was ready.") long seconds,
      @JsonPropertyDescription("Size of the data at that time, in bytes. It is 0 if unknown.")
          long bytes) {
    public static final String TEST_RESTORE = "TestRestore";
    public static final String RESTORE = "Restore";
  }

  /** The times that a set can be restored to. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Window(
      @JsonPropertyDescription("The first time.") String from,
      @JsonPropertyDescription("The last known time. Absent while archiving keeps up.")
          @Nullable String until,
      @JsonPropertyDescription("Whether the window has stopped growing.") boolean failing,
      @JsonPropertyDescription("Whether the current end of the archive is unknown.")
          boolean unknown,
      @JsonPropertyDescription("Number of periods in it whose logs are missing.") int gapCount,
      @JsonPropertyDescription("The last ten of those periods, oldest first.") List<Gap> gaps) {
    public static final int MAX_GAPS = 10;

    public Window {
      gaps = Lists.copy(gaps);
    }
  }

  /** A period whose logs are missing. */
  public record Gap(
      @JsonPropertyDescription("The last restorable time before it.") String from,
      @JsonPropertyDescription("The first restorable time after it.") String until) {}

  /** Whether the set has a backup or a schedule. */
  public boolean usesBackups() {
    return lastBackup != null || !(NONE.equals(schedule) || UNSUPPORTED.equals(schedule));
  }
}
