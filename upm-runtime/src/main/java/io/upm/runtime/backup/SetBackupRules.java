package io.upm.runtime.backup;

import io.upm.api.BackupStoreSpec;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.records.time.TypedPeriod;
import io.upm.runtime.call.StoreCalls;
import io.upm.runtime.engine.Engine;
import io.upm.spi.Problem;
import io.upm.spi.action.BackupProfile;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Validates a UnitSet's {@code spec.backup}. Has no side effects. */
public final class SetBackupRules {
  static final String STORE = "spec.backup.store";

  private static final String ACCESS_KEY = "accessKey";
  private static final String SECRET_KEY = "secretKey";

  private SetBackupRules() {}

  /** Returns the problems that can be found without reading the BackupStore. */
  public static List<Problem> check(UnitSetSpec spec, Engine engine) {
    return Stream.concat(
            Stream.of(StandbyRules.check(spec, engine)),
            SetBackupPlan.of(spec, engine).stream()
                .flatMap(plan ->
                    Stream.of(
                        checkAction(plan),
                        checkTimes(plan),
                        checkSnapshots(plan),
                        checkOwnSettings(plan))))
        .flatMap(List::stream)
        .toList();
  }

  /** A schedule of log backups suggests a point-in-time recovery, which needs a log archive. */
  public static Optional<Problem> unusedLogSchedule(UnitSetSpec spec, Engine engine) {
    return SetBackupPlan.of(spec, engine)
        .filter(plan -> !plan.hasEngineWithLogs())
        .map(plan -> plan.backup().logSchedule())
        .map(schedule ->
            new Problem(
                "spec.backup.logSchedule",
                schedule,
                "remove it, because %s has no log archive, and can only be restored to the time of a backup"
                    .formatted(spec.type())));
  }

  private static List<Problem> checkAction(SetBackupPlan plan) {
    String type = plan.spec().type();
    var actions = new TreeSet<>(plan.engine().backups().keySet());
    if (actions.isEmpty()) {
      return List.of(
          new Problem(
              STORE,
              plan.backup().store(),
              "remove spec.backup, because %s has no backups".formatted(type)));
    }
    plan.engine()
        .backupProfile(plan.mode())
        .map(BackupProfile::logAction)
        .ifPresent(actions::remove);
    if (plan.action().isEmpty()) {
      return List.of(
          new Problem(
              "spec.backup.action",
              "",
              "%s has no backup of a whole set in mode \"%s\"; these actions back up one unit: %s"
                  .formatted(type, plan.mode(), String.join(", ", actions))));
    }
    if (!actions.contains(plan.action())) {
      return List.of(
          new Problem(
              "spec.backup.action", plan.action(), "use one of " + String.join(", ", actions)));
    }
    if (plan.fullEvery().isPresent()) {
      boolean isOffered =
          plan.engine().actionParameters(plan.action()).contains(BackupProfile.FULL_EVERY);
      if (!isOffered || !TypedPeriod.isValid(plan.fullEvery().get())) {
        return List.of(
            new Problem(
                "spec.backup.fullEvery",
                String.valueOf(plan.backup().fullEvery()),
                isOffered
                    ? TypedPeriod.advice(plan.fullEvery().get())
                    : "remove it, because this backup action of %s has no choice between full and incremental backups"
                        .formatted(type)));
      }
    }
    return BackupRules.checkFor(plan.engine(), plan.fullBackups("").backup()).stream()
        .map(problem ->
            problem.field().equals("spec.verify")
                ? new Problem("spec.backup.verify", "true", problem.allowed())
                : new Problem(
                    "spec.backup.action",
                    plan.action(),
                    "it needs %s, so use a BackupSchedule for it".formatted(problem.field())))
        .toList();
  }

  private static List<Problem> checkTimes(SetBackupPlan plan) {
    var problems = new ArrayList<Problem>();
    // Cron has no years, so any time shows whether a schedule is ever due.
    for (Problem problem : ScheduleRules.checkTimes(plan.fullBackups(""), Instant.EPOCH)) {
      problems.add(
          new Problem(
              problem.field().replaceFirst("^spec\\.(retention\\.)?", "spec.backup."),
              problem.value(),
              problem.allowed()));
    }
    plan.logBackups("").stream()
        .flatMap(logs -> ScheduleRules.checkTimes(logs, Instant.EPOCH).stream())
        .filter(problem -> problem.field().equals("spec.schedule"))
        .forEach(problem ->
            problems.add(
                new Problem("spec.backup.logSchedule", problem.value(), problem.allowed())));
    return problems;
  }

  private static List<Problem> checkSnapshots(SetBackupPlan plan) {
    if (plan.backup().snapshots() != null && !plan.engine().takesSnapshots()) {
      return List.of(
          new Problem(
              "spec.backup.snapshots",
              "...",
              "remove it, because the plugin for %s takes no snapshots"
                  .formatted(plan.spec().type())));
    }
    var set = new UnitSet();
    set.setSpec(plan.spec());
    return plan.snapshots(set).stream()
        .flatMap(schedule -> ScheduleRules.checkTimes(schedule, Instant.EPOCH).stream())
        .filter(problem -> !problem.field().equals("spec.timeZone"))
        .map(problem ->
            new Problem(
                problem.field().replaceFirst("^spec\\.(retention\\.)?", "spec.backup.snapshots."),
                problem.value(),
                problem.allowed()))
        .toList();
  }

  /** A set that configures log archiving by itself would get two values for a variable. */
  private static List<Problem> checkOwnSettings(SetBackupPlan plan) {
    Collection<String> variables = plan.archiveVariables().values();
    if (variables.isEmpty()) {
      return List.of();
    }
    String allowed =
        "remove it, because spec.backup sets it; or set spec.backup.archiveLogs to false";
    return Stream.concat(
            plan.spec().env().stream()
                .filter(variable -> variables.contains(variable.getName()))
                .map(variable -> new Problem("spec.env", variable.getName(), allowed)),
            plan.spec().extraVolume().stream()
                .filter(extra ->
                    SetBackupPlan.VOLUME.equals(extra.volume().getName())
                        || SetBackupPlan.MOUNT_PATH.equals(extra.volumeMountPath()))
                .map(extra -> new Problem("spec.extraVolume", extra.volume().getName(), allowed)))
        .toList();
  }

  /**
   * Checks the store and its Secret. A Pod whose Secret is missing wouldn't start.
   *
   * @param keys the keys of the store's Secret; empty if that doesn't exist
   */
  static Optional<Problem> checkStore(
      SetBackupPlan plan, BackupStoreSpec store, Optional<Set<String>> keys) {
    String name = plan.backup().store();
    return StoreCalls.checkEncryption(
            STORE, name, store, plan.engine().actionParameters(plan.action()))
        .or(() ->
            store
                .secretName()
                .flatMap(secret -> checkSecret(secret, store, keys))
                .map(allowed -> new Problem(STORE, name, allowed)));
  }

  private static Optional<String> checkSecret(
      String secret, BackupStoreSpec store, Optional<Set<String>> found) {
    if (found.isEmpty()) {
      return Optional.of("create its Secret %s in this namespace".formatted(secret));
    }
    Set<String> keys = found.get();
    if (keys.contains(ACCESS_KEY) != keys.contains(SECRET_KEY)) {
      return Optional.of(
          "its Secret %s needs both %s and %s, or neither if the Pods have a role"
              .formatted(secret, ACCESS_KEY, SECRET_KEY));
    }
    return store.encrypts() && !keys.contains(BackupStoreSpec.ENCRYPTION_KEY)
        ? Optional.of(
            "its Secret %s needs the key %s, such as the output of: openssl rand -base64 32"
                .formatted(secret, BackupStoreSpec.ENCRYPTION_KEY))
        : Optional.empty();
  }
}
