package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a primary reports about its set's archived logs, from which the recovery window follows. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record LogArchiveStatus(
    @JsonPropertyDescription(
            "Current: archiving keeps up. Failing: the archive has stopped growing. Unknown: the primary couldn't check it.")
        String state,
    @JsonPropertyDescription(
            "Where a failing archive ends. Absent if it doesn't continue the newest backup.")
        @Nullable String until,
    @JsonPropertyDescription("The periods whose logs are missing.") List<Period> gaps,
    @JsonPropertyDescription(
            "The oldest usable backup in the bucket. Absent if the primary has not checked the backups.")
        @Nullable OldestBackup oldestBackup,
    @JsonPropertyDescription(
            "Since when the unit reports on the archive. Absent once it has stopped.")
        @Nullable String reportedSince,
    @JsonPropertyDescription(
            "Present once the unit has stopped reporting, as when it is down or hibernated. The other fields were last true at this time.")
        @Nullable String lastObserved) {
  public static final String CURRENT = "Current";
  public static final String FAILING = "Failing";
  public static final String UNKNOWN = "Unknown";

  public LogArchiveStatus {
    gaps = Lists.copy(gaps);
  }

  /** A period of time. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Period(
      @JsonPropertyDescription("When it began.") String from,
      @JsonPropertyDescription("When it ended. Absent while it lasts.") @Nullable String until) {}

  /** The oldest usable backup in the bucket. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record OldestBackup(
      @JsonPropertyDescription("The time that it restores. Absent if the bucket has no backup.")
          @Nullable String time,
      @JsonPropertyDescription(
              "Whether another set may have taken it, such as the source of a promoted standby.")
          boolean inherited,
      @JsonPropertyDescription("The periods since then in which another set was the primary.")
          List<Period> primaryElsewhere) {
    public OldestBackup {
      primaryElsewhere = Lists.copy(primaryElsewhere);
    }
  }

  /** Returns this as the last report of a unit that has stopped reporting. */
  public LogArchiveStatus lastObservedAt(String time) {
    return new LogArchiveStatus(state, until, gaps, oldestBackup, /* reportedSince= */ null, time);
  }
}
