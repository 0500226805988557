package io.upm.hub.engines.database;

import io.upm.api.EngineSpec;
import io.upm.api.GrpcCall;
import io.upm.api.SetBackupSpec;
import io.upm.api.Unit;
import io.upm.hub.api.HubPermission;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.backup.BackupStoreRoutes;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ShellCommand;
import io.upm.operations.Snapshot;
import io.upm.operations.operation.ActionCall;
import io.upm.operations.operation.Target;
import io.upm.operations.planner.InPlaceRestore;
import io.upm.operations.planner.LifecyclePlanner;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.activity.EngineActivity;
import io.upm.spi.capability.SnapshotCapability;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A plugin's own actions, each as a GrpcCall. Backups are taken as Backup objects instead, so that
 * they are tracked.
 */
record ActionOperations(RequestedSet set, Snapshot snapshot, List<String> stores) {
  private static final Set<String> OFFERED_PURPOSES =
      Set.of(EngineSpec.Action.GENERAL, EngineSpec.Action.RESTORE);

  /** Each is one step of a rebuild, a Backup or a restore, and does nothing useful alone. */
  private static final Set<String> STEPS =
      Set.of(
          ActionDescriptor.CLONE,
          SnapshotCapability.TAKE_ACTION,
          SnapshotCapability.RESTORE_ACTION);

  static ActionOperations of(RequestedSet set, Snapshot snapshot) {
    return new ActionOperations(
        set, snapshot, BackupStoreRoutes.storeNames(set.cluster(), set.project()));
  }

  List<SetOperation> all() {
    return set.engine().stream()
        .flatMap(engine -> engine.actions().stream())
        .filter(
            action -> OFFERED_PURPOSES.contains(action.purpose()) && !STEPS.contains(action.name()))
        .map(this::operation)
        .toList();
  }

  private SetOperation operation(EngineSpec.Action action) {
    OperationForm form =
        new OperationForm()
            .choice(
                "unit",
                SetOperation.unitNames(snapshot),
                "The unit that runs it. Defaults to the primary.")
            .field("parameters", action.schema(), "The action's parameters.");
    if (!action.schema().path("required").isEmpty()) {
      form.required();
    }
    if (action.schema().path("properties").has("endpoint") && !stores.isEmpty()) {
      form.choice(
              "store",
              stores,
              "A backup store, which provides the endpoint, the region and the keys.")
          .withDefault(ownStore());
    }
    if (action.engineState().equals("stopped")) {
      form.flag(
          "stopEngine",
          "Stops the engine for the action, and starts it afterwards. Otherwise the action waits until you stop it.");
    }
    form.text("secret", "A Secret with the passwords and keys that the action reads.").advanced();
    Optional<String> obstacle =
        SetOperation.when(snapshot.pods().isEmpty(), "It has no Pods.")
            .or(() -> restoreObstacle(action));
    return new SetOperation(
        "action:" + action.name(),
        SetOperation.Group.ENGINE,
        HubPermission.OPERATE,
        action.description(),
        action.destructive(),
        form,
        obstacle,
        fields -> plan(action, fields));
  }

  private Optional<String> restoreObstacle(EngineSpec.Action action) {
    return set.engine()
        .filter(_ ->
            action.purpose().equals(EngineSpec.Action.RESTORE)
                && action.engineState().equals("stopped"))
        .flatMap(engine ->
            InPlaceRestore.findObstacle(
                Target.of(snapshot, set.project(), set.name(), /* whole= */ true), engine));
  }

  private Optional<String> ownStore() {
    return Optional.ofNullable(set.spec().backup())
        .map(SetBackupSpec::store)
        .filter(stores::contains);
  }

  private PlannedChange plan(EngineSpec.Action action, RequestFields fields) {
    Optional<String> named = fields.choice("unit", SetOperation.unitNames(snapshot));
    Target target = Target.of(snapshot, set.project(), named.orElse(set.name()), named.isEmpty());
    Unit unit = target.preferredUnit();
    String unitName = unit.getMetadata().getName();
    var request =
        new ActionCall.Request(
            action.name(),
            fields.object("parameters").tree(),
            fields.text("secret"),
            fields.flag("stopEngine").orElse(false));
    GrpcCall call = ActionCall.of(unit, request);
    boolean needsStore =
        action.schema().path("properties").has("endpoint")
            && request.secret().isEmpty()
            && !request.parameters().has("endpoint");
    Optional<String> store =
        fields.choice("store", stores).or(() -> ownStore().filter(_ -> needsStore));
    call.setSpec(call.getSpec().withStore(store.orElse(null)));
    ShellCommand command = ShellCommand.upm("run", unitName, action.name());
    request
        .parameters()
        .properties()
        .forEach(entry ->
            command.add(
                entry.getKey().replace(".", "\\.")
                    + "="
                    + (entry.getValue().isValueNode()
                        ? entry.getValue().asText()
                        : entry.getValue().toString())));
    Optional<String> session =
        Optional.of(request.parameters().path(EngineActivity.SESSION).asText().split("@", 2)[0])
            .filter(_ -> EngineActivity.SESSION_ACTIONS.contains(action.name()));
    PlannedChange change = set.change("operation." + action.name());
    if (action.purpose().equals(EngineSpec.Action.RESTORE) && set.spec().topology() != null) {
      change.warn(
          "UPM may not trust the restored data to be the newest. Clients then can't write until you promote %s, and accept the data loss."
              .formatted(unitName));
    }
    return change
        .following(LifecyclePlanner.runAction(target, call, set.engine()))
        .takingTime()
        .blame("spec.parameters", "parameters.parameters")
        .blame("spec.parameters.", "parameters.parameters.")
        .blame("spec.secretRef", "parameters.secret")
        .describe(
            "Run %s%s on %s."
                .formatted(
                    action.name(), session.map(" for session %s"::formatted).orElse(""), unitName),
            store.isPresent()
                ? ShellCommand.kubectl("create", "-f", "manifest.yaml")
                : command
                    .option("--secret", request.secret())
                    .flag("--stop-engine", request.stopEngine())
                    .in(set.project()));
  }
}
