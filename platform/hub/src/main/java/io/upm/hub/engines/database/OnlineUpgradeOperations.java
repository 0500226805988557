package io.upm.hub.engines.database;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.api.Upgrade;
import io.upm.api.UpgradeSpec.Stage;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.HubPermission;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.KubernetesErrors;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ShellCommand;
import io.upm.operations.EngineCapabilities;
import io.upm.operations.operation.SetEdit;
import io.upm.operations.planner.OnlineUpgradePlanner;
import io.upm.operations.planner.OnlineUpgradePlanner.Goal;
import io.upm.operations.planner.OperationPlan;
import io.upm.spi.capability.Capability.Kind;
import io.upm.spi.engine.EngineVersion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The operations that rehearse an upgrade, and run one online. All of them have the action of an
 * upgrade in place, so that no approval rule covers that one without them.
 */
record OnlineUpgradeOperations(RequestedSet set) {
  List<SetOperation> all() {
    Set<Kind> capabilities =
        set.engine().map(engine -> new EngineCapabilities(engine).of(set.spec())).orElse(Set.of());
    var operations = new ArrayList<SetOperation>();
    if (capabilities.contains(Kind.BACKUPS)) {
      operations.add(rehearse());
    }
    if (capabilities.contains(Kind.ONLINE_UPGRADE)) {
      operations.add(start());
    }
    // An Upgrade can be cancelled even if its plugin is gone.
    SetUpgrades upgrades = SetUpgrades.of(set);
    Stream.concat(upgrades.online().stream(), upgrades.rehearsal().stream())
        .forEach(upgrade ->
            OnlineUpgradeStep.allFor(upgrade).forEach(step -> operations.add(step(step, upgrade))));
    return operations;
  }

  private SetOperation rehearse() {
    return operation(
        "rehearse-upgrade",
        "Upgrades only a copy from the backups, and reports the time and the obstacles.",
        goalForm().flag("keep", "Keeps the copy for your tests, until you cancel the rehearsal."),
        obstacleToCreation(goal -> planner().rehearse(goal, /* keep= */ false)),
        fields -> {
          Goal goal = goal(fields);
          boolean keep = fields.flag("keep").orElse(false);
          return creation(planner().rehearse(goal, keep))
              .describe(
                  "Rehearse the upgrade of %s from %s to %s%s."
                      .formatted(
                          set.name(),
                          set.spec().version(),
                          goal.version(),
                          keep ? ", and keep the copy" : ""),
                  command(goal).add("--rehearse").flag("--keep", keep).in(set.project()));
        });
  }

  private SetOperation start() {
    return operation(
        "start-upgrade",
        "Builds a later release series beside the current one, and keeps it current.",
        goalForm(),
        obstacleToCreation(planner()::start),
        fields -> {
          Goal goal = goal(fields);
          if (!planner().isOnline(goal.version())) {
            throw ApiProblem.invalid(
                fields.path("version"),
                "%s is not of a later release series, or %s is already prepared for it. Upgrade in place instead."
                    .formatted(goal.version(), set.name()));
          }
          return creation(planner().start(goal))
              .describe(
                  "Start the online upgrade of %s from %s to %s."
                      .formatted(set.name(), set.spec().version(), goal.version()),
                  command(goal).in(set.project()));
        });
  }

  private static OperationForm goalForm() {
    return new OperationForm()
        .text("version", "The new version of the engine.")
        .required()
        .text("image", "An image with that version, for a set that has its own image.")
        .advanced()
        .field(
            "preparation",
            HubJson.object()
                .put("type", "object")
                .set("additionalProperties", HubJson.object().put("type", "string")),
            "Further parameters of the engine's action prepare-upgrade.")
        .advanced();
  }

  private Goal goal(RequestFields fields) {
    var goal =
        new Goal(
            fields.requiredVersion("version"), fields.text("image"), fields.textMap("preparation"));
    if (!EngineVersion.isOlder(set.spec().version(), goal.version())) {
      throw ApiProblem.notAllowed(
          fields.path("version"), goal.version(), "a version after " + set.spec().version());
    }
    // The finish makes this edit, and must not be the first to find that the image is missing.
    return KubernetesErrors.forField(
        fields.path("image"),
        () -> {
          var edit = new SetEdit(set.set());
          goal.image().ifPresent(edit::image);
          edit.version(goal.version());
          return goal;
        });
  }

  /** What the planner refuses doesn't depend on the goal. */
  private Optional<String> obstacleToCreation(Function<Goal, OperationPlan> planning) {
    return SetOperation.obstacleOf(
        () -> planning.apply(new Goal(set.spec().version(), Optional.empty(), Map.of())));
  }

  private PlannedChange creation(OperationPlan plan) {
    return change(plan)
        .blame("spec.version", "parameters.version")
        .blame("spec.image", "parameters.image")
        .blame("spec.parameters", "parameters.preparation");
  }

  private SetOperation step(OnlineUpgradeStep step, Upgrade upgrade) {
    Optional<String> obstacle =
        SetOperation.when(!step.isNext(upgrade, set.set()), whyNotNext(upgrade))
            .or(() -> SetOperation.obstacleOf(() -> plan(step, upgrade)));
    return operation(
        step.id(),
        step.description(),
        new OperationForm(),
        obstacle,
        _ -> describe(step, upgrade, change(plan(step, upgrade))));
  }

  private static String whyNotNext(Upgrade upgrade) {
    if (upgrade.isMarkedForDeletion()) {
      return "The upgrade is being cancelled.";
    }
    return upgrade.getStatus() == null
        ? "The UPM runtime has not started the upgrade yet."
        : "It is not a next step of the upgrade, which has the stage %s and the phase %s."
            .formatted(
                HubJson.MAPPER.valueToTree(upgrade.getSpec().stage()).asText(),
                HubJson.MAPPER.valueToTree(upgrade.getStatus().phase()).asText());
  }

  private OperationPlan plan(OnlineUpgradeStep step, Upgrade upgrade) {
    return switch (step) {
      case APPLY_PARAMETERS -> planner().applyRequiredParameters(Instant.now());
      case CUT_OVER -> planner().cutOver();
      case FINISH -> planner().finish();
      case SET_VERSION -> planner().upgradeSet();
      case POSTPONE_FINISH -> OnlineUpgradePlanner.stage(upgrade, Stage.CUTOVER);
      case ROLL_BACK -> planner().rollBack();
      case CANCEL, CANCEL_REHEARSAL -> planner().cancel(upgrade);
    };
  }

  private PlannedChange describe(OnlineUpgradeStep step, Upgrade upgrade, PlannedChange change) {
    String name = set.name();
    String version = upgrade.getSpec().version();
    String copy = upgrade.copyName();
    return switch (step) {
      case APPLY_PARAMETERS ->
          change.describe(
              "Set the parameters that the upgrade of %s to %s needs, and restart its units."
                  .formatted(name, version),
              command(new Goal(version, Optional.ofNullable(upgrade.getSpec().image()), Map.of()))
                  .in(set.project()));
      case CUT_OVER ->
          change.describe(
              "Move the writes of %s to version %s.".formatted(name, version),
              command("--cutover"));
      case FINISH ->
          change
              .warn(
                  "The upgrade then waits until you set the version. Until then, you can still roll back.")
              .describe(
                  "Finish the upgrade of %s to %s.".formatted(name, version), command("--finish"));
      case SET_VERSION ->
          change
              .confirmWith(name)
              .warn(
                  "This ends the way back. Once %s is upgraded, the writes pause for some seconds and return to it, and %s is deleted."
                      .formatted(name, copy))
              .describe(
                  "Set the version of %s to %s.".formatted(name, version), command("--finish"));
      case POSTPONE_FINISH ->
          change.describe(
              "Postpone the finish of the upgrade of %s.".formatted(name), command("--cutover"));
      case ROLL_BACK ->
          change.describe(
              "Return the writes of %s to version %s.".formatted(name, set.spec().version()),
              command("--rollback"));
      case CANCEL ->
          change
              .confirmWith(name)
              .describe(
                  "Cancel the upgrade of %s to %s, and delete %s with its volumes."
                      .formatted(name, version, copy),
                  command("--cancel"));
      case CANCEL_REHEARSAL ->
          change.describe(
              "End the rehearsal of %s, and delete %s with its volumes.".formatted(name, copy),
              ShellCommand.kubectl("delete", HasMetadata.getFullResourceName(Upgrade.class), copy)
                  .in(set.project()));
    };
  }

  private PlannedChange change(OperationPlan plan) {
    return set.change(PlannedChange.UPGRADE_ACTION).following(plan).takingTime();
  }

  private ShellCommand command(String option) {
    return ShellCommand.upm("upgrade", set.name(), option).in(set.project());
  }

  private ShellCommand command(Goal goal) {
    ShellCommand command =
        ShellCommand.upm("upgrade", set.name(), "--to", goal.version())
            .option("--image", goal.image());
    goal.parameters().forEach((name, value) -> command.add("-p", name + "=" + value));
    return command;
  }

  private OnlineUpgradePlanner planner() {
    return new OnlineUpgradePlanner(set.planner());
  }

  private static SetOperation operation(
      String id,
      String description,
      OperationForm form,
      Optional<String> obstacle,
      Function<RequestFields, PlannedChange> planner) {
    return new SetOperation(
        id,
        SetOperation.Group.UPGRADE,
        HubPermission.OWN,
        description,
        /* mayLoseData= */ false,
        form,
        obstacle,
        planner);
  }
}
