package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What to back up, when, and how long to keep the backups. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "!has(self.backup.discard)",
    message = "backup.discard can't be set in a schedule: it only applies to an existing Backup",
    fieldPath = ".backup")
public record BackupScheduleSpec(
    @Required
        @Size(min = 6, max = 200)
        @JsonPropertyDescription(
            "When backups start, in cron format: minute, hour, day of the month, month,"
                + " day of the week; or @hourly, @daily, @weekly, @monthly or @yearly.")
        String schedule,
    @Size(min = 1, max = 64)
        @JsonPropertyDescription(
            "Time zone of the schedule, such as Europe/Berlin. Defaults to Etc/UTC.")
        @Nullable String timeZone,
    @JsonPropertyDescription("If true, no new backups start. Existing backups are kept.")
        @Nullable Boolean suspend,
    @JsonPropertyDescription(
            "Whether a backup may start while another is running: Forbid (the default)"
                + " or Allow.")
        @Nullable ConcurrencyPolicy concurrencyPolicy,
    @Min(1)
        @JsonPropertyDescription(
            "How many seconds late a missed backup may still start, for example after"
                + " the runtime was down. Unlimited by default. Only one backup is taken,"
                + " however many were missed.")
        @Nullable Integer startingDeadlineSeconds,
    @JsonPropertyDescription("How long backups are kept. By default they are kept forever.")
        @Nullable RetentionSpec retention,
    @Min(0) @JsonPropertyDescription("Number of failed Backups to keep. Defaults to 3.")
        @Nullable Integer failedHistoryLimit,
    @Required @JsonPropertyDescription("Template for the Backups.") BackupSpec backup) {
  private static final int DEFAULT_FAILED_HISTORY = 3;

  /** Whether backups of one schedule may run concurrently. */
  public enum ConcurrencyPolicy {
    @JsonProperty("Forbid")
    FORBID,
    @JsonProperty("Allow")
    ALLOW
  }

  /**
   * The retention policy. A backup is kept if either rule keeps it. The latest successful backup is
   * always kept.
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @ValidationRule(
      value = "has(self.keepLast) || has(self.keepFor)",
      message = "keepLast or keepFor must be set; to keep all backups, omit retention")
  public record RetentionSpec(
      @Min(1) @Max(10_000) @JsonPropertyDescription("Number of latest successful backups to keep.")
          @Nullable Integer keepLast,
      @Size(min = 1, max = 32)
          @JsonPropertyDescription(
              "How long each backup is kept, in hours, days or weeks, such as 14d.")
          @Nullable String keepFor) {}

  /** Whether new backups are suspended. */
  public boolean suspended() {
    return Boolean.TRUE.equals(suspend);
  }

  public boolean mayOverlap() {
    return concurrencyPolicy == ConcurrencyPolicy.ALLOW;
  }

  public String zone() {
    return timeZone == null ? "Etc/UTC" : timeZone;
  }

  public int failedHistory() {
    return failedHistoryLimit == null ? DEFAULT_FAILED_HISTORY : failedHistoryLimit;
  }

  /** Returns how late a missed backup may still start. */
  public Optional<Duration> startingDeadline() {
    return Optional.ofNullable(startingDeadlineSeconds).map(Duration::ofSeconds);
  }
}
