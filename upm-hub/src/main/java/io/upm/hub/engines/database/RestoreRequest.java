package io.upm.hub.engines.database;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.api.Backup;
import io.upm.api.Database;
import io.upm.api.DatabaseUser;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.backup.BackupRoutes;
import io.upm.hub.engines.backup.BucketReads;
import io.upm.hub.engines.backup.SetBackups;
import io.upm.hub.engines.backup.StoreBucket;
import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.fleet.EngineCatalog;
import io.upm.hub.fleet.KubernetesErrors;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.fleet.ShellCommand;
import io.upm.hub.fleet.UserCluster;
import io.upm.spi.action.BackupDescriptor;
import io.upm.view.backup.LogFlush;
import io.upm.view.backup.RestoreChoice;
import io.upm.view.backup.SetDefinition;
import io.upm.view.backup.StoredBackup;
import io.upm.view.backup.StoredSet;
import io.upm.view.planner.CreatePlanner;
import io.upm.view.planner.RestorePlanner;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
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
  private String until;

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
            "units",
            "storageSize",
            "continueBackups",
            "copyDeclared",
            "memory",
            "parameters");
    this.name = ResourcePath.newName(fields, "name", ResourcePath.MAX_NAME_LENGTH);
    this.from = fields.requiredText("from").toLowerCase(Locale.ROOT);
    this.backup = target("backup");
    this.until = target("until");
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
    if (!UnitSetRoutes.claimsOf(cluster, project, name).isEmpty()) {
      throw ApiProblem.invalid(
          "name",
          "%s has volumes already, and a restore never overwrites data. Use another name."
              .formatted(name));
    }
    if (fields.text("store").isPresent()) {
      return planFromBucket(BackupRoutes.existingStore(cluster, project, fields));
    }
    SetBackups backups = SetBackups.read(cluster, engines, project, from);
    StoredSet stored = backups.storedSet();
    if (stored.backups().stream().noneMatch(StoredBackup::startsSet)) {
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

  private PlannedChange afterFlush(SetBackups before, String store) {
    var warnings = new ArrayList<String>();
    try {
      new LogFlush(
              cluster.client(),
              before.live().orElseThrow(),
              new PrintWriter(Writer.nullWriter()),
              warnings::add)
          .flushTo(store, before.storedSet(), this::fixLatest);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw ApiProblem.conflict("The hub is shutting down, so the restore was not started.");
    }
    SetBackups backups = SetBackups.read(cluster, engines, project, from);
    PlannedChange change = plan(backups, backups.storedSet());
    warnings.forEach(change::warn);
    return change;
  }

  /** The archive keeps growing, and all units of the new set must restore the same. */
  private void fixLatest(Instant archivedUntil) {
    if (until.isEmpty() || until.equalsIgnoreCase(RestoreChoice.LATEST)) {
      until = Collections.min(List.of(archivedUntil, Instant.now())).toString();
    }
  }

  private RestoreChoice choose(StoredSet stored) {
    return KubernetesErrors.forField(
        until.isEmpty() ? "backup" : "until",
        () -> RestoreChoice.of(stored, backup, until, Instant.now()));
  }

  /** After the loss of a namespace, only the bucket knows the backups. */
  private PlannedChange planFromBucket(String store) {
    String path = from.contains("/") ? from : project + "/" + from;
    StoredSet stored =
        new StoreBucket(buckets, cluster, project, store)
            .read(path).stream()
                .filter(set -> set.path().equals(path))
                .findFirst()
                .orElseThrow(() ->
                    ApiProblem.invalid(
                        "from", "The bucket of %s has no backup of %s.".formatted(store, path)));
    RestoreChoice choice = choose(stored);
    var planner =
        new RestorePlanner(
            stored,
            choice,
            SetDefinition.parse(choice.base().position().get(BackupDescriptor.DEFINITION)));
    return describe(
            planner,
            manifest(planner, store),
            fields.flag("copyDeclared").orElse(planner.replacesLostSet(name)))
        .varies("spec.restoreFrom.parameters.source")
        .warn(
            "Its parameters and declared users are those of the backup. Repeat any later changes to them.")
        .warn(
            "It gets what the bucket has. If %s still runs, its newest changes may not be archived yet."
                .formatted(path));
  }

  private PlannedChange plan(SetBackups backups, StoredSet stored) {
    RestoreChoice choice = choose(stored);
    String store =
        backups.objects().stream()
            .filter(one -> one.getMetadata().getName().equals(choice.base().id()))
            .findFirst()
            .map(one -> one.getSpec().store())
            .orElse("");
    var planner = new RestorePlanner(stored, choice, findDefinition(backups, choice.base()));
    ObjectNode manifest = manifest(planner, store);
    // The Backup knows its store or its Secret, and the runtime knows the action that restores it.
    ObjectNode restoreFrom =
        manifest
            .withObjectProperty("spec")
            .putObject("restoreFrom")
            .put("backup", choice.base().id());
    if (!choice.until().isEmpty()) {
      restoreFrom.putObject("parameters").put("until", choice.until());
    }
    return describe(planner, manifest, copiesDeclared());
  }

  private ObjectNode manifest(RestorePlanner planner, String store) {
    boolean continueBackups = fields.flag("continueBackups").orElse(false);
    if (continueBackups && store.isEmpty()) {
      throw ApiProblem.invalid(
          "continueBackups",
          "The backup was taken without a backup store. Schedule backups after the restore.");
    }
    ObjectNode given =
        planner.inheritedFields(
            name,
            engines.describe(cluster, planner.choice().base().type(), /* pluginVersion= */ ""));
    var tuning =
        new CreatePlanner.Tuning(
            NewSetRequest.size(fields, "memory"),
            /* cpu= */ Optional.empty(),
            fields.textMap("parameters"));
    return planner.plan(
        new RestorePlanner.Request(
            HubJson.object().put("name", name).put("namespace", project),
            store,
            fields.integer("units", 1, NewSetRequest.MAX_UNITS),
            NewSetRequest.size(fields, "storageSize"),
            continueBackups),
        tuning.addTo(given, /* engine= */ Optional.empty()));
  }

  private PlannedChange describe(
      RestorePlanner planner, ObjectNode manifest, boolean withDeclared) {
    RestoreChoice choice = planner.choice();
    PlannedChange change =
        new PlannedChange(cluster, "unitset.restore", project, name)
            .write(ClusterWrite.create(UnitSet.class, manifest))
            .takingTime()
            .blame("metadata.name", "name")
            .blame("spec.units", "units")
            .blame("spec.resources", "memory")
            .blame("spec.parameters", "parameters")
            .blame("spec.storage", "storageSize")
            .blame("spec.restoreFrom", until.isEmpty() ? "backup" : "until")
            .describe(
                "Restore %s into the new database %s, from %s."
                    .formatted(from, name, choice.description()),
                backup.isEmpty() && Stream.of("memory", "parameters").noneMatch(fields::has)
                    ? command()
                    : ShellCommand.applyManifest());
    planner.definition().flatMap(SetDefinition::omissions).ifPresent(change::warn);
    if (withDeclared) {
      addDeclared(change, planner);
      change.warn(
          "Users whose generated Secrets are gone get new passwords. Their applications must read the new connection Secrets.");
    }
    planner
        .source()
        .lastOfPreviousGeneration(choice.base())
        .filter(_ -> backup.isEmpty())
        .ifPresent(previous ->
            change.warn(
                "An earlier database had the name %s too. To restore that one, choose its last backup, %s."
                    .formatted(from, previous.id())));
    return manifest.at("/spec/backup").isMissingNode()
        ? change.warn("The new database has no scheduled backups.")
        : change;
  }

  private boolean copiesDeclared() {
    return fields.flag("copyDeclared").orElse(false);
  }

  /** A deleted set's definition is on the call that took the backup, and later on the Backup. */
  private Optional<SetDefinition> findDefinition(SetBackups backups, StoredBackup base) {
    return backups
        .live()
        .map(set ->
            copiesDeclared()
                ? SetDefinition.read(cluster.client(), set)
                : SetDefinition.of(set, List.of()))
        .or(() ->
            cluster
                .find(Backup.class, project, base.id())
                .map(one ->
                    Optional.ofNullable(one.getStatus().call())
                        .<HasMetadata>flatMap(call -> cluster.find(GrpcCall.class, project, call))
                        .orElse(one))
                .flatMap(call ->
                    SetDefinition.parse(
                        call.getMetadata().getAnnotations().get(Names.ANNOTATION_DEFINITION))));
  }

  private void addDeclared(PlannedChange change, RestorePlanner planner) {
    for (ObjectNode manifest :
        KubernetesErrors.forField("copyDeclared", () -> planner.declared(project, name))) {
      Class<? extends HasMetadata> type =
          manifest.path("kind").asText().equals("Database") ? Database.class : DatabaseUser.class;
      if (cluster.find(type, project, manifest.at("/metadata/name").asText()).isEmpty()) {
        change.write(ClusterWrite.create(type, manifest));
      }
    }
  }

  private ShellCommand command() {
    return ShellCommand.upm("restore", name, "--from", from)
        .option("--store", fields.text("store"))
        .option("--until", fields.text("until"))
        .option("--units", fields.text("units"))
        .option("--storage-size", NewSetRequest.size(fields, "storageSize"))
        .flag("--copy-declared", copiesDeclared())
        .flag("--continue-backups", fields.flag("continueBackups").orElse(false))
        .in(project);
  }
}
