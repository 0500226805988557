package io.upm.runtime.backup;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.upm.api.BackupSchedule;
import io.upm.api.BackupScheduleSpec;
import io.upm.api.BackupScheduleSpec.RetentionSpec;
import io.upm.api.BackupScheduleStatus;
import io.upm.api.BackupSpec;
import io.upm.api.BackupStoreSpec;
import io.upm.api.ExtraVolumeSpec;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.SetBackupSpec;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.api.VerifySpec;
import io.upm.host.document.BackupStoreSettings;
import io.upm.operations.backup.Retention;
import io.upm.records.time.TypedPeriod;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.runtime.topology.standby.StandbyRole;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.store.BackupManifest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a UnitSet's {@code spec.backup} stands for: a schedule of full backups, and either a
 * schedule of log backups or the settings with which the agents archive logs. The plugin's {@link
 * BackupProfile} says which. Has no side effects.
 *
 * @param spec the set's effective spec
 * @param backup its field {@code backup}
 */
record SetBackupPlan(UnitSetSpec spec, SetBackupSpec backup, Engine engine, StandbyRole role) {
  static final String VOLUME = "backup-store";
  static final String MOUNT_PATH = BackupStoreSettings.MOUNT_PATH;

  private static final String DEFAULT_LOG_SCHEDULE = "*/5 * * * *";
  private static final String DEFAULT_SNAPSHOT_RETENTION = "1d";
  private static final int RETRIES = 2;
  private static final int TARGET_DIGITS = 16;

  /** The mode 0440: only the engine's user and group can read the Secret. */
  private static final int SECRET_MODE = 288;

  /** Returns the plan, or empty if the set has no {@code spec.backup}. */
  static Optional<SetBackupPlan> of(UnitSetSpec spec, Engine engine) {
    return Optional.ofNullable(spec.backup())
        .map(backup -> new SetBackupPlan(spec, backup, engine, StandbyRole.NONE));
  }

  /** A standby takes no backups, and a promoted one needs a new first backup. */
  SetBackupPlan inRole(StandbyRole observed) {
    return new SetBackupPlan(spec, backup, engine, observed);
  }

  String mode() {
    return spec.topology() == null ? "" : spec.topology().mode();
  }

  private Optional<BackupProfile> profile() {
    return engine.backupProfile(mode());
  }

  /** Returns the action of the full backups; empty if neither the spec nor the plugin names one. */
  String action() {
    return backup.action() == null
        ? profile().map(BackupProfile::action).orElse("")
        : backup.action();
  }

  /** Returns the profile of a set that has chosen continuous archiving over log backups. */
  private Optional<BackupProfile> continuousProfile() {
    return Optional.ofNullable(backup.logSchedule())
        .filter(text -> text.strip().equalsIgnoreCase(SetBackupSpec.CONTINUOUS))
        .flatMap(_ -> engine.backupProfileOfNewSets(mode()))
        .filter(profile -> !profile.archiveSettings().isEmpty());
  }

  /** Whether the engine can archive logs in the set's mode, by a schedule or continuously. */
  boolean hasEngineWithLogs() {
    return Stream.concat(profile().stream(), engine.backupProfileOfNewSets(mode()).stream())
        .anyMatch(one -> !one.logAction().isEmpty() || !one.archiveSettings().isEmpty());
  }

  /** Returns the action of the log backups, if the set has them. */
  Optional<String> logAction() {
    return profile()
        .filter(_ -> backup.archivesLogs() && continuousProfile().isEmpty())
        .map(BackupProfile::logAction)
        .filter(name -> !name.isEmpty());
  }

  /**
   * Returns the variable for each of the store's parameters; none if the agents archive nothing.
   */
  Map<String, String> archiveVariables() {
    return continuousProfile()
        .or(this::profile)
        .filter(_ -> backup.archivesLogs())
        .map(BackupProfile::archiveSettings)
        .orElse(Map.of());
  }

  String keepFor() {
    return TypedPeriod.normalize(
        Objects.requireNonNullElse(backup.keepFor(), SetBackupSpec.DEFAULT_KEEP_FOR));
  }

  Optional<String> fullEvery() {
    return Optional.ofNullable(backup.fullEvery()).map(TypedPeriod::normalize);
  }

  /** Returns the spec with the variables and the Secret that the agents need to archive logs. */
  UnitSetSpec withLogArchiving(BackupStoreSpec store) {
    Map<String, String> variables = archiveVariables();
    if (variables.isEmpty()) {
      return spec;
    }
    var values = new TreeMap<>(store.actionParameters());
    values.put(BackupDefaults.VERSION_SETTING, BackupDefaults.VERSION);
    var volumes = new ArrayList<>(spec.extraVolume());
    store
        .secretName()
        .ifPresent(secret -> {
          values.put(BackupProfile.SECRET_MOUNT, MOUNT_PATH);
          volumes.add(secretVolume(secret));
        });
    var env = new ArrayList<>(spec.env());
    values.forEach((parameter, value) -> {
      String name = variables.get(parameter);
      if (name != null) {
        env.add(new EnvVar(name, value, null));
      }
    });
    store
        .agentOptions()
        .ifPresent(options -> env.add(new EnvVar(BackupStoreSettings.VARIABLE, options, null)));
    if (store.requiresAuthentication()) {
      env.add(new EnvVar(BackupManifest.REQUIRE_AUTHENTICATION_VARIABLE, "true", null));
    }
    return spec.toBuilder().env(env).extraVolume(volumes).build();
  }

  private static ExtraVolumeSpec secretVolume(String secret) {
    return new ExtraVolumeSpec(
        new VolumeBuilder()
            .withName(VOLUME)
            .withNewSecret()
            .withSecretName(secret)
            .withDefaultMode(SECRET_MODE)
            .endSecret()
            .build(),
        MOUNT_PATH);
  }

  /** The default's minute depends on the set's name, so that not all sets start at once. */
  BackupScheduleSpec fullBackups(String set) {
    String daily = "%d 2 * * *".formatted(Math.floorMod(set.hashCode(), 60));
    VerifySpec verify = verification(backup.verify());
    return schedule(set, Objects.requireNonNullElse(backup.schedule(), daily), action(), verify);
  }

  Optional<BackupScheduleSpec> snapshots(UnitSet set) {
    String hourly =
        "%d * * * *".formatted(Math.floorMod(Objects.hashCode(set.getMetadata().getName()), 60));
    return Optional.ofNullable(backup.snapshots())
        .map(snapshots ->
            schedule(
                Objects.requireNonNullElse(snapshots.schedule(), hourly),
                TypedPeriod.normalize(
                    Objects.requireNonNullElse(snapshots.keepFor(), DEFAULT_SNAPSHOT_RETENTION)),
                BackupSpec.snapshotOf(set, /* unit= */ null, verification(snapshots.verify()))));
  }

  private static @Nullable VerifySpec verification(@Nullable Boolean verify) {
    return Boolean.TRUE.equals(verify) ? new VerifySpec(List.of(), null, null) : null;
  }

  Optional<BackupScheduleSpec> logBackups(String set) {
    String cron = Objects.requireNonNullElse(backup.logSchedule(), DEFAULT_LOG_SCHEDULE);
    return logAction().map(action -> schedule(set, cron, action, null));
  }

  private BackupScheduleSpec schedule(
      String set, String cron, String action, @Nullable VerifySpec verify) {
    return schedule(
        cron,
        keepFor(),
        backupSpec(set, action, fullEvery().filter(_ -> action.equals(action())), verify));
  }

  private BackupScheduleSpec schedule(String cron, String keepFor, BackupSpec template) {
    return new BackupScheduleSpec(
        cron.strip(),
        backup.timeZone(),
        spec.hibernate() || role.isStandby() ? Boolean.TRUE : null,
        null,
        null,
        new RetentionSpec(null, keepFor),
        null,
        template);
  }

  BackupSpec backupSpec(
      String set, String action, Optional<String> fullEvery, @Nullable VerifySpec verify) {
    return new BackupSpec(
        set,
        null,
        spec.type(),
        action,
        backup.store(),
        fullEvery
            .map(period ->
                JsonNodeFactory.instance.objectNode().put(BackupProfile.FULL_EVERY, period))
            .orElse(null),
        null,
        null,
        RETRIES,
        verify,
        null);
  }

  /**
   * Returns the value of {@link Names#ANNOTATION_BACKUP_TARGET}. It changes whenever the existing
   * backups no longer lead to the set's current data: in a recreated set, in another bucket, after
   * a major upgrade or a promotion, and when log archiving starts. It also changes with the limits
   * on who may connect, because the copy of a lost set gets those that its backup records.
   */
  private String target(UnitSet set, BackupStoreSpec store) {
    String series =
        engine
            .supportedVersion(spec)
            .flatMap(engine.descriptor()::seriesOf)
            .map(EngineSeries::name)
            .orElse("");
    var inputs =
        new ArrayList<Object>(
            List.of(
                set.getMetadata().getUid() + (role.epoch() == 0 ? "" : " " + role.epoch()),
                store.destination(),
                Objects.requireNonNullElse(store.endpoint(), ""),
                series,
                action() + continuousProfile().map(_ -> " " + SetBackupSpec.CONTINUOUS).orElse(""),
                backup.archivesLogs()));
    Optional.ofNullable(spec.networkPolicy()).ifPresent(inputs::add);
    Set<String> limitsLogins = engine.accessParameters();
    new TreeMap<>(spec.parameters())
        .forEach((name, value) -> {
          if (limitsLogins.contains(name)) {
            inputs.add(name + "=" + value.asText());
          }
        });
    return CanonicalJson.hash(inputs).substring(0, TARGET_DIGITS);
  }

  /**
   * Returns the set's schedules. A new target takes effect only after the rollout, because its
   * first backup must come from a server that already archives its logs. Log backups start once
   * there is a full backup to continue from.
   *
   * @param live the existing schedules, by name
   */
  List<BackupSchedule> schedules(
      UnitSet set, BackupStoreSpec store, Map<String, BackupSchedule> live, boolean rolledOut) {
    String name = set.getMetadata().getName();
    Optional<BackupSchedule> full = Optional.ofNullable(live.get(Names.backupSchedule(name)));
    Optional<String> target =
        rolledOut && !role.isStandby()
            ? Optional.of(target(set, store))
            : full.flatMap(FirstBackup::target);
    var schedules =
        new ArrayList<>(
            List.of(object(set, Names.backupSchedule(name), fullBackups(name), target)));
    if (live.containsKey(Names.logSchedule(name))
        || full.filter(SetBackupPlan::hasSucceeded).isPresent()) {
      logBackups(name)
          .ifPresent(
              logs -> schedules.add(object(set, Names.logSchedule(name), logs, Optional.empty())));
    }
    Optional.ofNullable(live.get(Names.logSchedule(name)))
        .filter(_ -> backup.archivesLogs() && continuousProfile().isPresent())
        .flatMap(logs -> supersede(set, logs, rolledOut))
        .ifPresent(schedules::add);
    snapshots(set)
        .ifPresent(
            one -> schedules.add(object(set, Names.snapshotSchedule(name), one, Optional.empty())));
    return schedules;
  }

  /**
   * Log backups go on until the agents have taken over. Their schedule then stays until they have
   * expired.
   */
  private Optional<BackupSchedule> supersede(UnitSet set, BackupSchedule logs, boolean rolledOut) {
    String name = logs.getMetadata().getName();
    if (!rolledOut && !Retention.isSuperseded(logs)) {
      return Optional.of(object(set, name, logs.getSpec(), Optional.empty()));
    }
    BackupSchedule suspended =
        object(
            set,
            name,
            new BackupScheduleSpec(
                logs.getSpec().schedule(),
                null,
                /* suspend= */ true,
                null,
                null,
                new RetentionSpec(null, keepFor()),
                /* failedHistoryLimit= */ 0,
                logs.getSpec().backup()),
            Optional.empty());
    suspended.getMetadata().setAnnotations(Map.of(Names.ANNOTATION_SUPERSEDED, "true"));
    return Optional.ofNullable(logs.getStatus())
        .map(BackupScheduleStatus::kept)
        .filter(kept -> kept > 0)
        .map(_ -> suspended);
  }

  /** A status from 0.4.0 may have the time of a backup that was adopted from a deleted set. */
  private static boolean hasSucceeded(BackupSchedule schedule) {
    return Optional.ofNullable(schedule.getStatus())
        .map(BackupScheduleStatus::lastSuccessfulTime)
        .map(Instant::parse)
        .filter(
            time -> !time.isBefore(Instant.parse(schedule.getMetadata().getCreationTimestamp())))
        .isPresent();
  }

  /** The set owns its schedules, but neither of them owns the Backups. */
  private static BackupSchedule object(
      UnitSet set, String name, BackupScheduleSpec spec, Optional<String> target) {
    var schedule = new BackupSchedule();
    schedule.setMetadata(
        new ObjectMetaBuilder()
            .withName(name)
            .withNamespace(set.getMetadata().getNamespace())
            .withLabels(Map.of(Names.LABEL_SET, set.getMetadata().getName()))
            .withAnnotations(
                target.map(id -> Map.of(Names.ANNOTATION_BACKUP_TARGET, id)).orElse(Map.of()))
            .withOwnerReferences(Owners.controller(set))
            .build());
    schedule.setSpec(spec);
    return schedule;
  }
}
