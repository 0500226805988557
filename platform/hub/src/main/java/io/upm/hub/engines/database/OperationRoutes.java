package io.upm.hub.engines.database;

import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.UnitStatus;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.HubPermission;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.set.MovedSourceGuard;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.engines.set.SetStatusReader;
import io.upm.hub.engines.set.UpgradeCopy;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ShellCommand;
import io.upm.operations.Fields;
import io.upm.operations.Snapshot;
import io.upm.operations.operation.Patches;
import io.upm.spi.action.RecoveryActions;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What can be done to a UnitSet now, doing it, and what was done. Built-in operations and a
 * plugin's actions look alike.
 */
public record OperationRoutes(RequestedSet.Finder sets, SetStatusReader statuses) {
  private static final String OPERATIONS = ClusterRoutes.UNIT_SET + "/operations";
  private static final int MAX_RECORDS = 50;

  private record Offer(
      String id,
      String description,
      SetOperation.Group group,
      boolean mayLoseData,
      boolean available,
      @Nullable String reason,
      ObjectNode schema) {}

  private record CallItem(
      String name,
      String action,
      String unit,
      GrpcCallStatus.Phase phase,
      String message,
      String created,
      @Nullable String ended,
      @Nullable Integer percent,
      @Nullable Long secondsLeft,
      boolean cancellable,
      UnitStatus.@Nullable WaitingFor waitingFor,
      Map<String, String> values,
      List<String> log) {}

  private record OperationList(
      List<Offer> offers, @Nullable String progress, List<CallItem> items) {}

  public void addTo(ClusterRoutes routes) {
    routes.get(OPERATIONS, this::list);
    routes.post(OPERATIONS, this::start);
    routes.delete(OPERATIONS + "/{id}", this::cancel);
  }

  private List<SetOperation> operations(RequestedSet set, Snapshot snapshot) {
    Optional<UpgradeCopy> copy = UpgradeCopy.of(set.cluster(), set.set());
    return Stream.of(
            TopologyOperations.of(set, snapshot),
            new LifecycleOperations(set, snapshot, new MovedSourceGuard(sets.fleet())).all(),
            new CapacityOperations(set).all(),
            new OnlineUpgradeOperations(set).all(),
            new PolicyOperations(set).all(),
            ActionOperations.of(set, snapshot).all())
        .flatMap(List::stream)
        .map(operation -> {
          String action = "operation." + operation.id().replaceFirst("^action:", "");
          return operation.unless(copy.flatMap(one -> one.refusalOf(action)));
        })
        .toList();
  }

  private ApiReply list(ApiCall call) {
    RequestedSet set = sets.of(call);
    Snapshot snapshot = statuses.snapshot(set.cluster(), set.project(), set.name());
    return ApiReply.ok(
        new OperationList(
            operations(set, snapshot).stream().map(operation -> offer(set, operation)).toList(),
            progress(set, snapshot).orElse(null),
            snapshot.related().calls().stream()
                .filter(one -> !RecoveryActions.onlyReads(one.getSpec().action()))
                .sorted(
                    Comparator.comparing((GrpcCall one) -> one.getMetadata().getCreationTimestamp())
                        .reversed())
                .limit(MAX_RECORDS)
                .map(one -> item(set, one))
                .toList()));
  }

  private static Offer offer(RequestedSet set, SetOperation operation) {
    String role = operation.permission() == HubPermission.OWN ? "owner" : "operator";
    Optional<String> reason =
        SetOperation.when(
                !set.may(operation.permission()),
                "This needs the role %s in project %s.".formatted(role, set.project()))
            .or(operation::obstacle);
    return new Offer(
        operation.id(),
        operation.description(),
        operation.group(),
        operation.mayLoseData(),
        reason.isEmpty(),
        reason.orElse(null),
        operation.form().schema());
  }

  private static Optional<String> progress(RequestedSet set, Snapshot snapshot) {
    return snapshot.topologies().stream()
        .filter(topology -> Fields.at(topology, "status", "intent") != null)
        .map(topology -> Fields.text(Fields.at(topology, "status", "message")))
        .findFirst()
        .or(() ->
            Optional.ofNullable(set.set().getStatus())
                .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.PROGRESSING))
                .filter(condition -> Conditions.TRUE.equals(condition.getStatus()))
                .map(Condition::getMessage));
  }

  private static CallItem item(RequestedSet set, GrpcCall call) {
    Optional<GrpcCallStatus> status = Optional.ofNullable(call.getStatus());
    Optional<GrpcCallStatus.ProgressStatus> progress =
        status.filter(one -> !one.ended()).map(GrpcCallStatus::progress);
    return new CallItem(
        call.getMetadata().getName(),
        call.getSpec().action(),
        call.getSpec().targetUnit(),
        status.map(GrpcCallStatus::phase).orElse(GrpcCallStatus.Phase.PENDING),
        status.map(GrpcCallStatus::message).map(set::visibleOutput).orElse(""),
        call.getMetadata().getCreationTimestamp(),
        status.map(GrpcCallStatus::completionTime).orElse(null),
        progress.map(GrpcCallStatus.ProgressStatus::percent).orElse(null),
        progress.map(GrpcCallStatus.ProgressStatus::secondsLeft).orElse(null),
        isCancellable(set, call),
        status.map(GrpcCallStatus::waitingFor).orElse(null),
        status.map(GrpcCallStatus::values).filter(_ -> set.maySeeData()).orElse(Map.of()),
        status.map(GrpcCallStatus::log).filter(_ -> set.maySeeData()).orElse(List.of()));
  }

  private static boolean isCancellable(RequestedSet set, GrpcCall call) {
    GrpcCallStatus.Phase phase =
        Optional.ofNullable(call.getStatus())
            .map(GrpcCallStatus::phase)
            .orElse(GrpcCallStatus.Phase.PENDING);
    return !call.getSpec().cancelled()
        && !phase.isTerminal()
        && (phase == GrpcCallStatus.Phase.PENDING
            || set.engine().stream()
                .flatMap(engine -> engine.actions().stream())
                .anyMatch(action ->
                    action.name().equals(call.getSpec().action()) && action.cancellable()));
  }

  private PlannedChange start(ApiCall call) {
    RequestFields fields = call.fields("operation", "parameters");
    RequestedSet set = sets.of(call);
    List<SetOperation> all =
        operations(set, statuses.snapshot(set.cluster(), set.project(), set.name()));
    String id =
        fields
            .choice("operation", all.stream().map(SetOperation::id).toList())
            .orElseThrow(() -> fields.missing("operation"));
    SetOperation operation =
        all.stream().filter(one -> one.id().equals(id)).findFirst().orElseThrow();
    RequestFields parameters = fields.object("parameters").only(operation.form().names());
    operation
        .obstacle()
        .ifPresent(reason -> {
          throw ApiProblem.conflict(
              "%s is not possible for %s now: %s".formatted(id, set.name(), reason));
        });
    return operation.planner().apply(parameters);
  }

  private PlannedChange cancel(ApiCall call) {
    RequestedSet set = sets.of(call);
    String name = call.path("id");
    GrpcCall running =
        set.cluster()
            .find(GrpcCall.class, set.project(), name)
            .filter(one -> set.hasUnit(one.getSpec().targetUnit()))
            .orElseThrow(() -> ApiProblem.notFound("Operation", name));
    if (!isCancellable(set, running)) {
      throw ApiProblem.conflict(
          "%s can't be cancelled: it has ended, is being cancelled, or its action runs to completion."
              .formatted(name));
    }
    ObjectNode patch = Patches.specField("cancel", BooleanNode.TRUE);
    return set.change("operation.cancel")
        .write(ClusterWrite.merge(GrpcCall.class, set.project(), name, patch))
        .takingTime()
        .describe(
            "Cancel %s on %s."
                .formatted(running.getSpec().action(), running.getSpec().targetUnit()),
            ShellCommand.patch("grpccall", name, patch).in(set.project()));
  }
}
