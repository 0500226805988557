package io.upm.hub.engines.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.api.Conditions;
import io.upm.api.Recovery;
import io.upm.api.RecoverySpec;
import io.upm.api.RecoveryStatus;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.fleet.KubernetesErrors;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ShellCommand;
import io.upm.operations.backup.AccidentChooser;
import io.upm.operations.backup.RecoveryChoice;
import io.upm.operations.backup.RecoveryScope;
import io.upm.operations.backup.RecoveryStyle;
import io.upm.operations.catalog.StoredSet;
import io.upm.operations.planner.RecoveryPlanner;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.AccidentList;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Recovers tables, schemas or a database into a running UnitSet, as {@code upm recover} does. */
public record RecoveryRoutes(RequestedSet.Finder sets, BucketReads buckets) {
  /** The action of recoveries too, so that each approval rule for restores covers them. */
  public static final String RESTORE_ACTION = "unitset.restore";

  private static final String RECOVERIES = ClusterRoutes.UNIT_SET + "/recoveries";

  /** Its texts can quote rows, so their fields have names that are masked for viewers. */
  private record RecoveryItem(
      String name,
      String database,
      @Nullable String table,
      List<String> tables,
      List<String> schemas,
      String until,
      String created,
      RecoveryStatus.Phase phase,
      boolean deleting,
      String message,
      @Nullable String problem,
      List<String> warnings,
      @Nullable InspectionItem inspection,
      @Nullable RecoveredItem recovered) {}

  private record InspectionItem(
      String temporarySet, String until, String expires, @Nullable String problem) {}

  private record RecoveredItem(
      String database, int tableCount, long rows, List<RecoveryStatus.TableStatus> tables) {}

  private record RecoveryList(
      List<RecoveryItem> items, boolean supported, boolean direct, @Nullable String obstacle) {}

  public void addTo(ClusterRoutes routes) {
    routes.get(RECOVERIES, this::list);
    routes.post(RECOVERIES, this::create);
    routes.patch(RECOVERIES + "/{id}", this::change);
    routes.delete(RECOVERIES + "/{id}", this::delete);
  }

  private ApiReply list(ApiCall call) {
    RequestedSet set = sets.of(call);
    return ApiReply.ok(
        new RecoveryList(
            read(set).stream()
                .map(RecoveryRoutes::item)
                .sorted(Comparator.comparing(RecoveryItem::created).reversed())
                .toList(),
            AccidentRoutes.isSupported(set),
            styleOf(set).isDirect(),
            AccidentRoutes.obstacle(set).orElse(null)));
  }

  private static RecoveryStyle styleOf(RequestedSet set) {
    return AccidentRoutes.isSupported(set)
        ? RecoveryStyle.of(set.requireEngine())
        : RecoveryStyle.TABLES;
  }

  private static List<Recovery> read(RequestedSet set) {
    return set.cluster().list(Recovery.class, set.project()).stream()
        .filter(one -> one.getSpec().unitSet().equals(set.name()))
        .toList();
  }

  private static RecoveryItem item(Recovery recovery) {
    RecoverySpec spec = recovery.getSpec();
    RecoveryStatus status =
        Objects.requireNonNullElse(recovery.getStatus(), RecoveryStatus.pending(Instant.now()));
    Optional<RecoveryStatus.RecoveredStatus> data = Optional.ofNullable(status.recovered());
    Optional<String> leftovers =
        Conditions.find(status.conditions(), RecoveryStatus.CLEANED_UP)
            .filter(condition -> Conditions.FALSE.equals(condition.getStatus()))
            .map(Condition::getMessage);
    return new RecoveryItem(
        recovery.getMetadata().getName(),
        spec.database(),
        spec.table(),
        spec.allTables(),
        spec.schemas(),
        spec.until(),
        recovery.getMetadata().getCreationTimestamp(),
        status.phase(),
        recovery.isMarkedForDeletion(),
        status.phase() == RecoveryStatus.Phase.INSPECTING && !recovery.awaitsUser()
            ? "UPM is about to start the next step."
            : status.message(),
        status.failure(),
        Stream.concat(data.stream().flatMap(one -> one.notes().stream()), leftovers.stream())
            .toList(),
        Optional.ofNullable(status.inspection())
            .filter(_ -> recovery.awaitsUser())
            .map(shown ->
                new InspectionItem(
                    String.valueOf(status.temporarySet()),
                    shown.until(),
                    shown.expires(),
                    shown.refusal()))
            .orElse(null),
        data.map(one ->
                new RecoveredItem(one.database(), one.tableCount(), one.rows(), one.tables()))
            .orElse(null));
  }

  private PlannedChange create(ApiCall call) {
    RequestFields fields =
        call.fields(
            "database",
            "table",
            "tables",
            "schemas",
            "skipMissing",
            "inspect",
            "until",
            AccidentItem.FIELD);
    var scope =
        new RecoveryScope(
            name(fields, "database").orElseThrow(() -> fields.missing("database")),
            names(fields, "schemas"),
            Stream.concat(name(fields, "table").stream(), names(fields, "tables").stream())
                .toList());
    boolean inspects = fields.flag("inspect").orElse(false);
    Optional<Accident> accident = AccidentItem.read(fields);
    Optional<String> transaction = accident.map(Accident::transaction);
    RequestedSet set = sets.of(call);
    var planner =
        new RecoveryPlanner(
            set.cluster().reader(set.project()),
            set.set(),
            Optional.of(set.requireEngine()),
            () -> readBucket(set),
            Instant.now());
    RecoveryPlanner.Planned planned =
        accident.isPresent()
            ? planner.beforeAccident(
                choose(set, scope, accident.get(), fields), RecoveryPlanner.Load.of(inspects))
            : KubernetesErrors.forField(
                "until",
                () ->
                    planner.atTime(
                        scope, fields.requiredText("until"), RecoveryPlanner.Load.of(inspects)));
    // The requester has described the accident, so an approver must also see what takes effect.
    String target =
        accident.map(one -> " Its target in the logs is %s.".formatted(one.target())).orElse("");
    return set.change(RESTORE_ACTION)
        .following(planned.plan())
        .takingTime()
        .blame("spec.", "")
        .describe(
            planned.steps().getFirst()
                + target
                + (inspects ? " It loads nothing before your inspection." : ""),
            ShellCommand.upm("recover", set.name())
                .add(scope.asOptions().toArray(String[]::new))
                .option("--before", transaction)
                .option("--until", fields.text("until"))
                .flag("--inspect", inspects)
                .in(set.project()))
        .explain(planned.steps().subList(1, planned.steps().size()));
  }

  private static RecoveryChoice choose(
      RequestedSet set, RecoveryScope scope, Accident before, RequestFields fields) {
    RecoveryChoice choice =
        new AccidentChooser(set.set(), new AccidentList(List.of(before), List.of()))
            .objects(scope, Optional.of(before.transaction()));
    return new RecoveryChoice(
        choice.scope(), before, fields.flag("skipMissing").orElse(false), choice.warnings());
  }

  /** A name from the logs is exact, even if it ends with a space. */
  private static List<String> names(RequestFields fields, String field) {
    if (!fields.has(field)) {
      return List.of();
    }
    List<String> names = fields.tree().path(field).valueStream().map(JsonNode::asText).toList();
    if (fields.texts(field).isEmpty() || names.stream().anyMatch(String::isBlank)) {
      throw ApiProblem.invalid(field, "The list or one of its names is empty.");
    }
    return names;
  }

  /** A script's unset variable must not select the whole database. */
  private static Optional<String> name(RequestFields fields, String field) {
    if (fields.has(field) && fields.text(field).isEmpty()) {
      throw ApiProblem.invalid(field, "The name is empty.");
    }
    return fields.verbatim(field);
  }

  private StoredSet readBucket(RequestedSet set) {
    String store = Objects.requireNonNull(set.spec().backup()).store();
    return new StoreBucket(buckets, set.cluster(), set.project(), store)
        .find(set.project() + "/" + set.name())
        .orElseThrow(() ->
            ApiProblem.conflict(
                "%s has no finished backup in %s, so nothing can be recovered yet."
                    .formatted(set.name(), store)));
  }

  private static Recovery requireRecovery(RequestedSet set, String name) {
    return read(set).stream()
        .filter(one -> one.getMetadata().getName().equals(name))
        .findFirst()
        .orElseThrow(() -> ApiProblem.notFound("Recovery", name));
  }

  private PlannedChange change(ApiCall call) {
    RequestedSet set = sets.of(call);
    return new InspectionChange(set, requireRecovery(set, call.path("id"))).plan(call);
  }

  private PlannedChange delete(ApiCall call) {
    RequestedSet set = sets.of(call);
    String name = call.path("id");
    Recovery recovery = requireRecovery(set, name);
    return set.change("recovery.delete")
        .write(ClusterWrite.delete(recovery))
        .takingTime()
        .describe(
            "%s the recovery of %s in %s."
                .formatted(
                    recovery.ended() ? "Delete the record of" : "Cancel",
                    recovery.getSpec().subject(styleOf(set).databaseTerm()),
                    set.name()),
            ShellCommand.kubectl("delete", HasMetadata.getFullResourceName(Recovery.class), name)
                .in(set.project()));
  }
}
