package io.upm.hub.engines.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.BackupScheduleSpec;
import io.upm.api.BackupScheduleStatus;
import io.upm.api.BackupStatus;
import io.upm.api.Conditions;
import io.upm.api.EngineSpec;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Names;
import io.upm.api.SetBackupSpec;
import io.upm.api.TrialStatus;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.set.ListPage;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.fleet.KubernetesErrors;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ShellCommand;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.EngineCapabilities;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.RecoveryWindow;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.identity.Namesakes;
import io.upm.operations.operation.Patches;
import io.upm.operations.planner.BackupPlanner;
import io.upm.operations.planner.KnownEngine;
import io.upm.operations.planner.OperationPlan;
import io.upm.records.catalog.ArchiveReport;
import io.upm.spi.capability.Capability;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The backups and schedules of a UnitSet. */
public record BackupRoutes(RequestedSet.Finder sets) {
  private static final String BACKUPS = ClusterRoutes.UNIT_SET + "/backups";
  private static final String SCHEDULES = ClusterRoutes.UNIT_SET + "/backup-schedules";
  private static final String SNAPSHOTS = "snapshots";
  private static final List<String> POLICY_TEXTS =
      List.of("store", "schedule", "timeZone", "keepFor", "action", "logSchedule", "fullEvery");
  private static final List<String> POLICY_FLAGS = List.of("archiveLogs", "verify");

  private record BackupItem(
      String name,
      String unitSet,
      String engine,
      String action,
      StoredBackup.Content content,
      BackupStatus.Phase phase,
      String message,
      String created,
      @Nullable String ended,
      @Nullable Integer percent,
      @Nullable Long storedBytes,
      @Nullable String location,
      @Nullable Boolean verified,
      boolean scheduled,
      boolean restorable,
      boolean earlierDatabase,
      @Nullable Instant databaseSince) {}

  private record BackupList(
      List<BackupItem> items,
      int total,
      @Nullable String nextCursor,
      @Nullable String lastVerified,
      @Nullable Instant restorableFrom,
      @Nullable Instant restorableUntil,
      boolean pointInTime,
      boolean archivingFails,
      boolean endUnknown,
      @Nullable Instant lastObserved,
      boolean verifiable,
      List<ArchiveReport.Gap> gaps,
      List<EngineSpec.Action> actions) {}

  private record ScheduleItem(
      String name,
      String schedule,
      String timeZone,
      String action,
      boolean suspended,
      @Nullable String lastSuccess,
      @Nullable String next,
      @Nullable String problem) {}

  private record ScheduleList(
      List<ScheduleItem> items, @Nullable SetBackupSpec policy, @Nullable String method) {}

  public void addTo(ClusterRoutes routes) {
    routes.get(BACKUPS, this::list);
    routes.get(ClusterRoutes.PROJECT + "/backups", this::listOfProject);
    routes.post(BACKUPS, this::create);
    routes.delete(BACKUPS + "/{id}", this::discard);
    routes.get(SCHEDULES, this::schedules);
    routes.put(SCHEDULES, this::setPolicy);
    routes.delete(SCHEDULES, this::removePolicy);
  }

  private ApiReply list(ApiCall call) {
    SetBackups withName =
        SetBackups.read(
            sets.fleet().of(call), sets.engines(), call.path("project"), call.path("name"));
    if (withName.live().isEmpty() && withName.objects().isEmpty()) {
      throw ApiProblem.notFound("UnitSet", withName.name());
    }
    List<BackupItem> all = items(List.of(withName));
    SetBackups backups = withName.ofLastDatabase();
    ListPage<BackupItem> page = ListPage.of(all, call);
    Optional<RecoveryWindow> window = backups.recoveryWindow();
    Optional<Instant> from = window.flatMap(_ -> RecoveryWindow.startOf(backups.storedSet()));
    return ApiReply.ok(
        new BackupList(
            page.items(),
            page.total(),
            page.nextCursor(),
            all.stream()
                .filter(item -> Boolean.TRUE.equals(item.verified()) && !item.earlierDatabase())
                .findFirst()
                .map(BackupItem::ended)
                .orElse(null),
            from.orElse(null),
            window.map(RecoveryWindow::until).orElse(null),
            window.isPresent(),
            window.filter(RecoveryWindow::failing).isPresent(),
            window.filter(RecoveryWindow::unknown).isPresent(),
            window.map(RecoveryWindow::observed).orElse(null),
            backups
                .engine()
                .flatMap(engine ->
                    sets.engines()
                        .describe(sets.fleet().of(call), engine.type(), engine.plugin().version()))
                .flatMap(KnownEngine::traits)
                .filter(traits -> traits.verifiableBackups().isEmpty())
                .isEmpty(),
            window.map(one -> one.gapsSince(from.orElse(one.from()))).orElse(List.of()),
            backups.engine().map(BackupRoutes::backupActions).orElse(List.of())));
  }

  private ApiReply listOfProject(ApiCall call) {
    ListPage<BackupItem> page =
        ListPage.of(items(SetBackups.readAll(sets.fleet().of(call), call.path("project"))), call);
    return ApiReply.ok(
        new BackupList(
            page.items(),
            page.total(),
            page.nextCursor(),
            null,
            null,
            null,
            /* pointInTime= */ false,
            /* archivingFails= */ false,
            /* endUnknown= */ false,
            /* lastObserved= */ null,
            /* verifiable= */ true,
            /* gaps= */ List.of(),
            List.of()));
  }

  private static List<EngineSpec.Action> backupActions(EngineSpec engine) {
    Set<String> logActions =
        engine.modes().stream()
            .flatMap(mode -> Stream.ofNullable(mode.logAction()))
            .collect(Collectors.toSet());
    return engine.actions().stream()
        .filter(action ->
            action.purpose().equals(EngineSpec.Action.BACKUP)
                && !logActions.contains(action.name()))
        .toList();
  }

  private static List<BackupItem> items(List<SetBackups> sets) {
    return sets.stream()
        .flatMap(set -> {
          Namesakes namesakes = set.namesakes();
          return set.objects().stream()
              .filter(backup -> CatalogCodec.contentOf(backup) != StoredBackup.Content.LOGS)
              .map(backup -> item(backup, namesakes));
        })
        .sorted(
            Comparator.comparing(BackupItem::created).thenComparing(BackupItem::name).reversed())
        .toList();
  }

  private static BackupItem item(Backup backup, Namesakes namesakes) {
    Optional<BackupStatus> status = Optional.ofNullable(backup.getStatus());
    return new BackupItem(
        backup.getMetadata().getName(),
        CatalogCodec.setOf(backup),
        backup.getSpec().type(),
        backup.getSpec().action(),
        CatalogCodec.contentOf(backup),
        status.map(BackupStatus::phase).orElse(BackupStatus.Phase.PENDING),
        status.map(BackupStatus::message).orElse(""),
        backup.getMetadata().getCreationTimestamp(),
        status.map(BackupStatus::completionTime).orElse(null),
        status
            .filter(one -> !one.finished())
            .map(BackupStatus::progress)
            .map(GrpcCallStatus.ProgressStatus::percent)
            .orElse(null),
        status.map(BackupStatus::storedBytes).orElse(null),
        status.map(BackupStatus::location).orElse(null),
        status.map(BackupStatus::trial).map(TrialStatus::passed).orElse(null),
        backup.getMetadata().getAnnotations().containsKey(Names.ANNOTATION_SCHEDULED),
        CatalogCodec.fromObject(backup)
            .filter(stored -> stored.startsSet() || backup.getSpec().takesSnapshot())
            .isPresent(),
        namesakes.isOfEarlierDatabase(backup),
        namesakes.ownerOf(backup).map(Namesakes.Namesake::since).orElse(null));
  }

  private PlannedChange create(ApiCall call) {
    RequestFields fields =
        call.fields("store", "action", "parameters", "verify", "keep", "snapshot");
    RequestedSet set = sets.of(call);
    var planner =
        new BackupPlanner(
            set.set(),
            set.cluster()
                .find(BackupSchedule.class, set.project(), Names.backupSchedule(set.name())),
            () -> set.knownEngine().orElseThrow());
    if (fields.flag("snapshot").orElse(false)) {
      return snapshot(set, planner, fields);
    }
    List<String> actions =
        backupActions(set.requireEngine()).stream().map(EngineSpec.Action::name).toList();
    if (actions.isEmpty()) {
      throw ApiProblem.conflict("%s has no backups.".formatted(set.requireEngine().displayName()));
    }
    String store = store(set, fields);
    ObjectNode parameters = fields.object("parameters").tree();
    boolean keep = fields.flag("keep").orElse(false);
    boolean verify = fields.flag("verify").orElse(false);

    var request =
        new BackupPlanner.Request(
            BackupPlanner.defaultName(set.name(), Instant.now()),
            store,
            fields.choice("action", actions),
            parameters,
            keep,
            verify);
    OperationPlan plan = KubernetesErrors.forField("action", () -> planner.plan(request));
    String action = plan.writes().getFirst().body().at("/spec/action").asText();
    ShellCommand command =
        ShellCommand.upm("backup", set.name(), "--store", store, "--action", action)
            .flag("--verify", verify)
            .flag("--keep", keep);
    parameters
        .properties()
        .forEach(entry -> command.add("-p", entry.getKey() + "=" + entry.getValue().asText()));
    return set.change("backup.create")
        .following(plan)
        .takingTime()
        .blame("spec.", "")
        .describe("Back up %s to %s.".formatted(set.name(), store), command.in(set.project()));
  }

  private static PlannedChange snapshot(
      RequestedSet set, BackupPlanner planner, RequestFields fields) {
    Stream.of("store", "action", "parameters")
        .filter(fields::has)
        .findFirst()
        .ifPresent(field -> {
          throw ApiProblem.invalid(
              field, "A snapshot stores nothing in a bucket, so omit this field.");
        });
    EngineSpec engine = set.requireEngine();
    if (!new EngineCapabilities(engine).of(set.spec()).contains(Capability.Kind.SNAPSHOTS)) {
      throw ApiProblem.invalid(
          "snapshot", "The plugin for %s takes no snapshots.".formatted(engine.displayName()));
    }
    boolean keep = fields.flag("keep").orElse(false);
    boolean verify = fields.flag("verify").orElse(false);
    return set.change("backup.create")
        .following(
            planner.snapshot(BackupPlanner.defaultName(set.name(), Instant.now()), keep, verify))
        .takingTime()
        .blame("spec.", "")
        .describe(
            "Take a snapshot of the data volume of %s.".formatted(set.name()),
            ShellCommand.upm("backup", set.name(), "--snapshot")
                .flag("--verify", verify)
                .flag("--keep", keep)
                .in(set.project()));
  }

  /** The API server accepts any name, and a set whose store is missing rolls out no change. */
  public static String existingStore(UserCluster cluster, String project, RequestFields fields) {
    return fields
        .choice("store", stores(cluster, project, fields))
        .orElseThrow(() -> fields.missing("store"));
  }

  private static List<String> stores(UserCluster cluster, String project, RequestFields fields) {
    List<String> stores = BackupStoreRoutes.storeNames(cluster, project);
    if (stores.isEmpty()) {
      throw ApiProblem.invalid(
          fields.path("store"),
          "Project %s has no backup store. Create one first.".formatted(project));
    }
    return stores;
  }

  private static String store(RequestedSet set, RequestFields fields) {
    List<String> stores = stores(set.cluster(), set.project(), fields);
    return fields
        .choice("store", stores)
        .or(() -> Optional.ofNullable(set.spec().backup()).map(SetBackupSpec::store))
        .or(() -> Optional.of(stores.getFirst()).filter(_ -> stores.size() == 1))
        .orElseThrow(() ->
            ApiProblem.invalid("store", "Choose one of %s.".formatted(String.join(", ", stores))));
  }

  private PlannedChange discard(ApiCall call) {
    UserCluster cluster = sets.fleet().of(call);
    String project = call.path("project");
    String name = call.path("id");
    Backup backup = cluster.require(Backup.class, project, name);
    if (!CatalogCodec.setOf(backup).equals(call.path("name"))) {
      throw ApiProblem.notFound("Backup", name);
    }
    ObjectNode patch = Patches.specField("discard", BooleanNode.TRUE);
    return new PlannedChange(cluster, "backup.discard", project, call.path("name"))
        .write(ClusterWrite.merge(Backup.class, project, name, patch))
        .losesData(name)
        .takingTime()
        .describe(
            backup.getSpec().takesSnapshot()
                ? "Delete the snapshot %s.".formatted(name)
                : "Delete the backup %s from its bucket.".formatted(name),
            ShellCommand.patch("backup", name, patch).in(project));
  }

  private ApiReply schedules(ApiCall call) {
    RequestedSet set = sets.of(call);
    List<ScheduleItem> items =
        set.cluster().list(BackupSchedule.class, set.project()).stream()
            .filter(schedule ->
                set.name().equals(schedule.getSpec().backup().unitSet())
                    || set.hasUnit(schedule.getSpec().backup().unit()))
            .map(BackupRoutes::scheduleItem)
            .toList();
    return ApiReply.ok(
        new ScheduleList(items, set.spec().backup(), method(set, items).orElse(null)));
  }

  /** Returns the action of the set's scheduled backups, or the one that its engine recommends. */
  private static Optional<String> method(RequestedSet set, List<ScheduleItem> schedules) {
    return Optional.ofNullable(set.spec().backup())
        .map(SetBackupSpec::action)
        .or(() ->
            schedules.stream()
                .filter(schedule -> schedule.name().equals(Names.backupSchedule(set.name())))
                .map(ScheduleItem::action)
                .findFirst())
        .or(() ->
            set.mode()
                .map(mode ->
                    set.knownEngine()
                        .flatMap(KnownEngine::traits)
                        .map(traits -> traits.backupActions().get(mode.name()))
                        .orElse(mode.backupAction())))
        .or(() ->
            set.knownEngine()
                .flatMap(KnownEngine::traits)
                .map(traits -> traits.backupActions().get("")));
  }

  private static ScheduleItem scheduleItem(BackupSchedule schedule) {
    BackupScheduleSpec spec = schedule.getSpec();
    Optional<BackupScheduleStatus> status = Optional.ofNullable(schedule.getStatus());
    return new ScheduleItem(
        schedule.getMetadata().getName(),
        spec.schedule(),
        spec.zone(),
        spec.backup().action(),
        spec.suspended(),
        status.map(BackupScheduleStatus::lastSuccessfulTime).orElse(null),
        status.map(BackupScheduleStatus::nextScheduleTime).orElse(null),
        status.stream()
            .flatMap(one -> one.conditions().stream())
            .filter(condition -> Conditions.FALSE.equals(condition.getStatus()))
            .findFirst()
            .map(Condition::getMessage)
            .orElse(null));
  }

  /** Returns a value for {@code spec.backup}. */
  public static ObjectNode policy(RequestFields fields) {
    String[] allowed =
        Stream.concat(POLICY_TEXTS.stream(), POLICY_FLAGS.stream()).toArray(String[]::new);
    ObjectNode policy = HubJson.object().put("store", fields.only(allowed).requiredText("store"));
    POLICY_TEXTS.forEach(name -> fields.text(name).ifPresent(value -> policy.put(name, value)));
    POLICY_FLAGS.forEach(name -> fields.flag(name).ifPresent(value -> policy.put(name, value)));
    return policy;
  }

  private PlannedChange setPolicy(ApiCall call) {
    JsonNode body =
        call.body() instanceof ObjectNode sent ? sent.deepCopy().without(SNAPSHOTS) : call.body();
    ObjectNode policy = policy(RequestFields.of(body, ""));
    RequestedSet set = sets.of(call);
    JsonNode current = UserCluster.toJson(set.spec()).path("backup");
    // A listed policy can be sent back, and keeps its snapshots.
    if (call.body().has(SNAPSHOTS)
        && !call.body().path(SNAPSHOTS).equals(current.path(SNAPSHOTS))) {
      throw ApiProblem.invalid(SNAPSHOTS, "Change spec.backup.snapshots in the UnitSet's spec.");
    }
    policy.put(
        "store", existingStore(set.cluster(), set.project(), RequestFields.of(call.body(), "")));
    // In a merge patch, only null removes a field that the new policy omits.
    current
        .propertyStream()
        .filter(field -> !field.getKey().equals(SNAPSHOTS))
        .forEach(field -> policy.putIfAbsent(field.getKey(), NullNode.getInstance()));
    return policyChange(
            set, "backup-policy.set", "Schedule backups of %s.".formatted(set.name()), policy)
        .blame("spec.backup.", "");
  }

  private PlannedChange removePolicy(ApiCall call) {
    RequestedSet set = sets.of(call);
    return policyChange(
            set,
            "backup-policy.remove",
            "Stop the scheduled backups of %s.".formatted(set.name()),
            NullNode.getInstance())
        .warn("Existing backups are kept. Later changes to the data can't be restored.");
  }

  private static PlannedChange policyChange(
      RequestedSet set, String action, String summary, JsonNode policy) {
    ObjectNode patch = Patches.specField("backup", policy);
    return set.change(action)
        .write(set.patch(patch))
        .takingTime()
        .describe(summary, ShellCommand.patch("unitset", set.name(), patch).in(set.project()));
  }
}
