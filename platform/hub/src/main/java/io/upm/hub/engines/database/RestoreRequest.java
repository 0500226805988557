package io.upm.hub.engines.database;

import io.upm.api.Backup;
import io.upm.api.BackupStore;
import io.upm.api.SetBackupSpec;
import io.upm.api.UnitSet;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.backup.AccidentItem;
import io.upm.hub.engines.backup.BackupRoutes;
import io.upm.hub.engines.backup.BucketReads;
import io.upm.hub.engines.backup.RecoveryRoutes;
import io.upm.hub.engines.backup.SetBackups;
import io.upm.hub.engines.backup.StoreBucket;
import io.upm.hub.fleet.EngineCatalog;
import io.upm.hub.fleet.KubernetesErrors;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.fleet.ShellCommand;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.backup.AccidentSearch;
import io.upm.operations.backup.LogFlush;
import io.upm.operations.backup.RestoreChoice;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.catalog.StoredSet;
import io.upm.operations.planner.CreatePlanner;
import io.upm.operations.planner.RestorePlanner;
import io.upm.operations.planner.RestoreSource;
import io.upm.operations.planner.RestoreTarget;
import io.upm.records.catalog.OmittedRows;
import io.upm.records.standby.SetHistory;
import io.upm.spi.capability.Accident;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans a restore into a new UnitSet, with the choices and guards of {@code upm restore}. */
public final class RestoreRequest {
  private final UserCluster cluster;
  private final EngineCatalog engines;
  private final BucketReads buckets;
  private final String project;
  private final RequestFields fields;
  private final String name;
  private final String from;
  private final String backup;
  private final RestorePlanner.Target named;
  private final RestoreTarget target;
  private final Optional<Accident> accident;
  private String until;
  private Optional<UnitSet> failed = Optional.empty();
  private Optional<OmittedRows> omittedByLogs = Optional.empty();

  public RestoreRequest(
      UserCluster cluster, EngineCatalog engines, BucketReads buckets, ApiCall call) {
    this.cluster = cluster;
    this.engines = engines;
    this.buckets = buckets;
    this.project = call.path("project");
    this.fields =
        call.fields(
            "name",
            "from",
            "store",
            "backup",
            "until",
            AccidentItem.FIELD,
            "units",
            "storageSize",
            "continueBackups",
            "copyDeclared",
            "omit",
            "memory",
            "parameters");
    this.name = ResourcePath.newName(fields, "name", ResourcePath.MAX_NAME_LENGTH);
    this.target = new RestoreTarget(cluster.reader(project), name);
    this.from = fields.requiredText("from").toLowerCase(Locale.ROOT);
    this.backup = target("backup");
    this.accident = AccidentItem.read(fields);
    // An accident needs the same backups and logs as its time.
    this.until = accident.map(one -> one.time().toString()).orElse(target("until"));
    this.named =
        accident.isPresent()
            ? RestorePlanner.Target.EXACT
            : RestorePlanner.Target.of(backup, until);
  }

  /** A script's unset variable must not restore the latest state. */
  private String target(String field) {
    if (fields.has(field) && fields.text(field).isEmpty()) {
      throw ApiProblem.invalid(
          field, "The value is empty. To restore the latest state, omit the field.");
    }
    return fields.text(field).orElse("");
  }

  public PlannedChange plan() {
    // A name whose volumes exist is an invalid field, and any other taken name a conflict.
    failed =
        target.cluster().pvcsOf(name).isEmpty()
            ? target.requireNoData(from)
            : KubernetesErrors.forField("name", () -> target.requireNoData(from));
    if (fields.text("store").isPresent()) {
      String store = BackupRoutes.existingStore(cluster, project, fields);
      return planFromBucket(readBucket(store), store, /* original= */ Optional.empty());
    }
    SetBackups backups = SetBackups.read(cluster, engines, project, from);
    Optional<Backup> snapshot = backups.findSnapshot(backup);
    if (snapshot.isPresent()) {
      return planFromSnapshot(backups, snapshot.get());
    }
    StoredSet stored = backups.storedSet();
    if (backups.isOfEarlierDatabase(backup)) {
      // The running set's logs don't continue an earlier database.
      return plan(backups, backups.storedSetOfEarlierDatabases());
    }
    Optional<String> ownStore =
        backups.live().map(set -> set.getSpec().backup()).map(SetBackupSpec::store);
    if (ownStore.isPresent() && RestoreChoice.needsInheritedBackup(stored, backup, until)) {
      return planInherited(backups, ownStore.get());
    }
    if (stored.bases().isEmpty()) {
      throw ApiProblem.invalid(
          "from",
          "%s has no finished backup in project %s. To restore from a bucket, name its store."
              .formatted(from, project));
    }
    Optional<String> store =
        backups
            .flushableStore()
            .filter(_ -> RestoreChoice.needsNewestLogs(stored, backup, until, Instant.now()));
    if (store.isEmpty()) {
      return plan(backups, stored);
    }
    // The preview assumes what the flush will provide: logs up to now.
    return plan(backups, stored.assumingLogsUntilNow())
        .warn(
            "%s first archives its newest logs. That takes a few seconds, and at most 90 s."
                .formatted(from))
        .preparedBy(() -> afterFlush(backups, store.get()));
  }

  /** A snapshot alone needs no bucket. */
  private PlannedChange planFromSnapshot(SetBackups backups, Backup snapshot) {
    if (!until.isEmpty()) {
      throw ApiProblem.invalid(
          "backup",
          "%s is a snapshot, which is restored without later logs. For a point in time, omit it: the newest snapshot before that time is used anyway."
              .formatted(backup));
    }
    StoredBackup base =
        CatalogCodec.fromObject(snapshot)
            .orElseThrow(() ->
                ApiProblem.invalid(
                    "backup",
                    "Snapshot %s is not complete, has failed or is being deleted."
                        .formatted(backup)));
    var source = RestoreSource.ofSnapshot(project, from, base, backups.live());
    String store =
        backups.live().map(set -> set.getSpec().backup()).map(SetBackupSpec::store).orElse("");
    return describe(source, store, Optional.of(copiesDeclared()));
  }

  /** The backups from before a switchover have no Backup objects in this cluster. */
  private PlannedChange planInherited(SetBackups backups, String store) {
    StoredSet stored = readBucket(store);
    if (backups.flushableStore().isEmpty()
        || !RestoreChoice.needsNewestLogs(stored, backup, until, Instant.now())) {
      return planFromBucket(stored, store, backups.live());
    }
    return planFromBucket(stored.assumingLogsUntilNow(), store, backups.live())
        .preparedBy(() -> {
          List<String> warnings = flush(backups, store, stored);
          PlannedChange change = planFromBucket(readBucket(store), store, backups.live());
          warnings.forEach(change::warn);
          return change;
        });
  }

  /** Returns the warnings. */
  private List<String> flush(SetBackups before, String store, StoredSet stored) {
    var warnings = new ArrayList<String>();
    try {
      new LogFlush(
              cluster.client(),
              before.live().orElseThrow(),
              new PrintWriter(Writer.nullWriter()),
              failure -> warnings.add(LogFlush.RESTORE_WARNING + failure))
          .flushTo(store, stored, this::onFlushResult);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw ApiProblem.conflict("The hub is shutting down, so the restore was not started.");
    }
    return warnings;
  }

  private PlannedChange afterFlush(SetBackups before, String store) {
    List<String> warnings = flush(before, store, before.storedSet());
    SetBackups backups = SetBackups.read(cluster, engines, project, from);
    PlannedChange change = plan(backups, backups.storedSet());
    warnings.forEach(change::warn);
    return change;
  }

  private void onFlushResult(Map<String, String> values) {
    CatalogCodec.logsUntil(values).ifPresent(this::fixLatest);
    omittedByLogs = OmittedRows.from(values);
  }

  /** The archive keeps growing, and all units of the new set must restore the same. */
  private void fixLatest(Instant archivedUntil) {
    if (until.isEmpty() || until.equalsIgnoreCase(RestoreChoice.LATEST)) {
      until = Collections.min(List.of(archivedUntil, Instant.now())).toString();
    }
  }

  private RestoreChoice choose(StoredSet stored) {
    if (accident.isPresent()) {
      return KubernetesErrors.forField(
          AccidentItem.FIELD, () -> RestoreChoice.before(stored, accident.get()));
    }
    return KubernetesErrors.forField(
        until.isEmpty() ? "backup" : "until",
        () -> RestoreChoice.of(stored, backup, until, Instant.now()));
  }

  /** After the loss of a namespace, only the bucket knows the backups. */
  private StoredSet readBucket(String store) {
    String path = from.contains("/") ? from : project + "/" + from;
    return new StoreBucket(buckets, cluster, project, store)
        .find(path)
        .orElseThrow(() ->
            ApiProblem.invalid(
                "from", "The bucket of %s has no backup of %s.".formatted(store, path)));
  }

  private PlannedChange planFromBucket(StoredSet stored, String store, Optional<UnitSet> original) {
    Optional<BackupStore> bucket = Optional.of(cluster.require(BackupStore.class, project, store));
    var source = new RestoreSource(stored, choose(stored), bucket, original, omittedByLogs);
    PlannedChange change = describe(source, store, fields.flag("copyDeclared"));
    bucket.flatMap(one -> one.getSpec().asOfWarning(Instant.now())).ifPresent(change::warn);
    stored
        .history()
        .ifPresent(_ -> change.varies("spec.restoreFrom.parameters." + SetHistory.PARAMETER));
    return change.varies("spec.restoreFrom.parameters.source");
  }

  private PlannedChange plan(SetBackups backups, StoredSet stored) {
    RestoreChoice choice = choose(stored);
    accident.ifPresent(
        one -> backups.namesakes().requireUnambiguous(choice.base(), Optional.of(one.time())));
    String store =
        backups.objects().stream()
            .filter(one -> one.getMetadata().getName().equals(choice.base().id()))
            .findFirst()
            .map(one -> one.getSpec().store())
            .orElse("");
    var source =
        new RestoreSource(
            stored, choice, /* bucket= */ Optional.empty(), backups.live(), omittedByLogs);
    return describe(source, store, Optional.of(copiesDeclared()));
  }

  private RestorePlanner planner(
      RestoreSource source, String store, Optional<Boolean> copyDeclared) {
    var request =
        new RestorePlanner.Request(
            store,
            /* manifest= */ Optional.empty(),
            named,
            fields.integer("units", 1, NewSetRequest.MAX_UNITS),
            NewSetRequest.size(fields, "storageSize"),
            new CreatePlanner.Tuning(
                NewSetRequest.size(fields, "memory"),
                /* cpu= */ Optional.empty(),
                fields.textMap("parameters")),
            fields.flag("continueBackups"),
            copyDeclared,
            fields.texts("omit"));
    var planner =
        new RestorePlanner(
            target,
            source,
            request,
            engines.describe(cluster, source.choice().base().type(), /* pluginVersion= */ ""));
    planner
        .backupObstacle()
        .filter(_ -> request.continueBackups().orElse(false))
        .ifPresent(reason -> {
          throw ApiProblem.invalid(
              "continueBackups", reason + " Schedule backups after the restore.");
        });
    var _ = KubernetesErrors.forField("copyDeclared", planner::declared);
    return planner;
  }

  private PlannedChange describe(
      RestoreSource source, String store, Optional<Boolean> copyDeclared) {
    RestorePlanner planner = planner(source, store, copyDeclared);
    var change = new PlannedChange(cluster, RecoveryRoutes.RESTORE_ACTION, project, name);
    if (!planner.knowsPolicies()) {
      // The plans of 0.3.0 lack it, and must keep their approvals.
      change.varies("spec.backup.keepFor");
    }
    if (source.choice().base().content() != StoredBackup.Content.SNAPSHOT) {
      // A newer snapshot only makes the same restore faster.
      change.varies("spec.restoreFrom.snapshot");
    }
    return change
        .following(planner.plan(failed))
        .takingTime()
        .blame("metadata.name", "name")
        .blame("spec.units", "units")
        .blame("spec.resources", "memory")
        .blame("spec.parameters", "parameters")
        .blame("spec.storage", "storageSize")
        .blame("spec.restoreFrom", until.isEmpty() ? "backup" : "until")
        .describe(
            "Restore %s into the new database %s, from %s%s."
                .formatted(
                    from,
                    name,
                    source.choice().description(),
                    accident
                        .map(one -> ", just before " + AccidentSearch.describe(one))
                        .orElse("")),
            backup.isEmpty() && Stream.of("memory", "parameters").noneMatch(fields::has)
                ? command()
                : ShellCommand.applyManifest());
  }

  private boolean copiesDeclared() {
    return fields.flag("copyDeclared").orElse(false);
  }

  private ShellCommand command() {
    return ShellCommand.upm("restore", name, "--from", from)
        .option("--store", fields.text("store"))
        .option("--until", fields.text("until"))
        .option("--before", accident.map(Accident::transaction))
        .option("--units", fields.text("units"))
        .option("--storage-size", NewSetRequest.size(fields, "storageSize"))
        .option("--omit", fields.texts("omit").stream().reduce((first, next) -> first + "," + next))
        .flag("--copy-declared", copiesDeclared())
        .flag("--continue-backups", fields.flag("continueBackups").orElse(false))
        .flag("--continue-backups=false", !fields.flag("continueBackups").orElse(true))
        .in(project);
  }
}
