package io.upm.runtime.backup;

import static io.upm.api.BackupStoreStatus.DELETABLE;
import static io.upm.api.BackupStoreStatus.LIFECYCLE_SAFE;
import static io.upm.api.BackupStoreStatus.LOCKED;
import static io.upm.api.BackupStoreStatus.OVERWRITABLE;
import static io.upm.api.BackupStoreStatus.READABLE;
import static io.upm.api.BackupStoreStatus.VERSIONED;
import static io.upm.api.BackupStoreStatus.WRITABLE;

import io.upm.api.BackupSchedule;
import io.upm.api.BackupScheduleSpec;
import io.upm.api.BackupScheduleSpec.RetentionSpec;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.operations.backup.Retention;
import io.upm.records.time.TypedPeriod;
import io.upm.spi.action.BackupProfile;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Turns a unit's test of a BackupStore into conditions. Has no side effects.
 *
 * @param outcomes as in {@code ProbeStoreResponse}
 */
record StoreConditions(String unit, Map<String, String> outcomes) {
  private static final String FAILED = "Failed";
  private static final String WRITE_ONCE = "WriteOnce";
  private static final String NOT_REPORTED = "NotReported";
  static final String NOT_CHECKED = "NotChecked";
  static final String NOT_IN_USE = "NotInUse";
  static final List<String> TYPES =
      List.of(DELETABLE, READABLE, WRITABLE, OVERWRITABLE, LIFECYCLE_SAFE, VERSIONED, LOCKED);

  /** This many runs of a schedule include its longest pause, such as a weekend. */
  private static final int SAMPLED_RUNS = 32;

  /** Returns all conditions, given the schedules whose backups go to the store. */
  List<DesiredCondition> of(List<BackupSchedule> schedules) {
    return List.of(
        access(DELETABLE, "delete", error("overwrite").isEmpty() ? FAILED : WRITE_ONCE),
        access(READABLE, "read", FAILED),
        access(WRITABLE, "write", FAILED),
        overwritable(),
        lifecycle(schedules),
        versioned(),
        locked());
  }

  static List<DesiredCondition> allUnknown(String reason, String message) {
    return TYPES.stream()
        .map(type -> new DesiredCondition(type, Conditions.UNKNOWN, reason, message))
        .toList();
  }

  /** A bucket's rules rarely change, unlike failures. */
  static boolean needsRetry(List<DesiredCondition> conditions) {
    return conditions.stream()
        .map(DesiredCondition::reason)
        .anyMatch(List.of(FAILED, NOT_CHECKED, NOT_IN_USE)::contains);
  }

  private DesiredCondition access(String type, String step, String reasonOfFailure) {
    return error(step).isEmpty()
        ? DesiredCondition.is(type, "Checked", "A unit can %s objects.".formatted(step))
        : DesiredCondition.not(
            type,
            reasonOfFailure,
            "Unit %s can't %s objects: %s".formatted(unit, step, error(step)));
  }

  private DesiredCondition overwritable() {
    if (!outcomes.containsKey("overwrite")) {
      return notReported(OVERWRITABLE, "Unit %s has not tested an overwrite.".formatted(unit));
    }
    return error("overwrite").isEmpty()
        ? access(OVERWRITABLE, "overwrite", WRITE_ONCE)
        : DesiredCondition.not(
            OVERWRITABLE,
            WRITE_ONCE,
            "The bucket is write-once. Standbys need overwrites, so give their sets another bucket."
                + " If a set's log archiving needs them too, upm status says what to change. The refusal was: "
                + error("overwrite"));
  }

  private DesiredCondition lifecycle(List<BackupSchedule> schedules) {
    Optional<Long> expiry = days("expiryDays");
    if (expiry.isEmpty()) {
      return notReported(
          LIFECYCLE_SAFE,
          "No lifecycle rule that expires backups was reported. Not every object store reports its rules.");
    }
    String rule =
        "A lifecycle rule of the bucket deletes objects after %d days".formatted(expiry.get());
    return schedules.stream()
        .map(one -> Map.entry(one.getMetadata().getName(), neededDays(one.getSpec())))
        .max(Map.Entry.<String, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
        .filter(needed -> needed.getValue() > expiry.get())
        .map(needed ->
            DesiredCondition.not(
                LIFECYCLE_SAFE,
                "ExpiresEarly",
                "%s, but BackupSchedule %s needs them for %d days. Remove or extend the rule, or shorten the retention."
                    .formatted(rule, needed.getKey(), needed.getValue())))
        .orElse(
            DesiredCondition.is(
                LIFECYCLE_SAFE,
                "ExpiresAfterRetention",
                rule
                    + ", which is after their retention. It must not cover snapshot repositories or a standby's records."));
  }

  /** Retention also keeps the newest backup before its period, and the full backup of that one. */
  private static long neededDays(BackupScheduleSpec spec) {
    RetentionSpec retention =
        Objects.requireNonNullElse(spec.retention(), new RetentionSpec(null, null));
    long pause = longestPauseInMinutes(spec);
    long kept =
        Math.max(
            Retention.keepDuration(retention).orElse(Duration.ZERO).toMinutes() + pause,
            Objects.requireNonNullElse(retention.keepLast(), 0) * pause);
    Duration fullEvery =
        Optional.ofNullable(spec.backup().parameters())
            .map(parameters -> parameters.path(BackupProfile.FULL_EVERY).asText())
            .flatMap(TypedPeriod::parse)
            .orElse(Duration.ZERO);
    return Math.ceilDiv(kept + fullEvery.toMinutes(), Duration.ofDays(1).toMinutes());
  }

  /** A fixed start keeps the result from changing with daylight saving time. */
  private static long longestPauseInMinutes(BackupScheduleSpec spec) {
    List<Instant> runs =
        ScheduleRules.times(spec, Instant.EPOCH).stream()
            .flatMap(times ->
                Stream.iterate(
                        times.next(Instant.EPOCH),
                        Optional::isPresent,
                        last -> last.flatMap(times::next))
                    .limit(SAMPLED_RUNS))
            .flatMap(Optional::stream)
            .toList();
    return IntStream.range(1, runs.size())
        .mapToLong(index -> Duration.between(runs.get(index - 1), runs.get(index)).toMinutes())
        .max()
        .orElse(0);
  }

  private DesiredCondition versioned() {
    String state = outcomes.getOrDefault("versioning", "");
    return switch (state) {
      case "Enabled" ->
          DesiredCondition.is(
              VERSIONED, state, "The bucket keeps deleted and overwritten objects as versions.");
      case "Disabled", "Suspended" ->
          DesiredCondition.not(
              VERSIONED,
              state,
              "The bucket's versioning is off, so deleted backups can't be recovered.");
      default ->
          notReported(
              VERSIONED, "Reading this needs an S3 object store, and s3:GetBucketVersioning.");
    };
  }

  private DesiredCondition locked() {
    String mode =
        outcomes.getOrDefault("lockMode", "").equals("COMPLIANCE") ? "Compliance" : "Governance";
    return days("lockDays")
        .map(days ->
            days == 0
                ? DesiredCondition.not(
                    LOCKED,
                    "NoDefaultRetention",
                    "The bucket has no Object Lock with a default retention period.")
                : DesiredCondition.is(
                    LOCKED,
                    mode,
                    "Object Lock keeps each new version for %d days, in %s mode."
                        .formatted(days, mode.toLowerCase(Locale.ROOT))))
        .orElse(
            notReported(
                LOCKED,
                "Reading this needs an S3 object store, and s3:GetBucketObjectLockConfiguration."));
  }

  private Optional<Long> days(String name) {
    return Optional.ofNullable(outcomes.get(name))
        .filter(text -> text.matches("\\d{1,9}"))
        .map(Long::valueOf);
  }

  private String error(String step) {
    return "%.500s".formatted(outcomes.getOrDefault(step, ""));
  }

  private static DesiredCondition notReported(String type, String message) {
    return new DesiredCondition(type, Conditions.UNKNOWN, NOT_REPORTED, message);
  }
}
