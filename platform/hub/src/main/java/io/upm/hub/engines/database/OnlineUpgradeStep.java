package io.upm.hub.engines.database;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.UnitSet;
import io.upm.api.Upgrade;
import io.upm.api.UpgradeProgressStatus;
import io.upm.api.UpgradeProgressStatus.Phase;
import io.upm.api.UpgradeSpec.Stage;
import java.util.List;
import java.util.stream.Stream;

/** What a user can do with a running Upgrade, and when. The usual next step comes first. */
enum OnlineUpgradeStep {
  APPLY_PARAMETERS(
      "apply-upgrade-parameters",
      "Sets the parameters that the online upgrade needs, and restarts the units one by one."),
  CUT_OVER("cut-over", "Moves the writes to the new version. They pause for some seconds."),
  FINISH(
      "finish-upgrade", "Prepares the upgrade of the set itself, while its copy takes the writes."),
  SET_VERSION(
      "set-upgraded-version",
      "Sets the new version, which ends the way back. The writes then return to the set."),
  POSTPONE_FINISH("postpone-finish", "Takes back the finish. The copy keeps the writes."),
  ROLL_BACK("roll-back", "Moves the writes back to the previous version, which has all of them."),
  CANCEL("cancel-upgrade", "Returns the writes to the previous version, and deletes the copy."),
  CANCEL_REHEARSAL("cancel-rehearsal", "Ends the rehearsal, and deletes its copy.");

  private final String id;
  private final String description;

  OnlineUpgradeStep(String id, String description) {
    this.id = id;
    this.description = description;
  }

  /** Returns the id of its operation. */
  String id() {
    return id;
  }

  String description() {
    return description;
  }

  static List<OnlineUpgradeStep> allFor(Upgrade upgrade) {
    return Stream.of(values())
        .filter(step -> !upgrade.ended() && upgrade.rehearses() == (step == CANCEL_REHEARSAL))
        .toList();
  }

  /** Whether it fits the upgrade's stage. The planner may still ask the user to wait. */
  boolean isNext(Upgrade upgrade, UnitSet set) {
    if (upgrade.isMarkedForDeletion()) {
      return false;
    }
    UpgradeProgressStatus status = upgrade.getStatus();
    if (status == null || upgrade.rehearses()) {
      return this == CANCEL || this == CANCEL_REHEARSAL;
    }
    if (status.phase() == Phase.CLEANING_UP
        || set.effectiveSpec().hasVersion(upgrade.getSpec().version())) {
      return false;
    }
    Stage stage = upgrade.getSpec().stage();
    boolean hasFailed = upgrade.hasFailedAttempt();
    boolean copyWrites = status.writer().equals(upgrade.copyName());
    return switch (this) {
      case APPLY_PARAMETERS -> !status.requiredParameters().isEmpty() && !isRollingOut(set);
      case CUT_OVER -> hasFailed ? !copyWrites : stage == Stage.PREPARE;
      case FINISH -> copyWrites && (hasFailed || stage == Stage.CUTOVER);
      case SET_VERSION -> stage == Stage.FINISH && status.phase() == Phase.AWAITING_VERSION;
      case POSTPONE_FINISH -> stage == Stage.FINISH && !hasFailed;
      case ROLL_BACK -> hasFailed ? copyWrites : stage != Stage.PREPARE;
      case CANCEL, CANCEL_REHEARSAL -> true;
    };
  }

  /** The Upgrade asks for its parameters until the restart has ended, which needs no second one. */
  private static boolean isRollingOut(UnitSet set) {
    return set.getStatus() != null
        && Conditions.isTrue(set.getStatus().conditions(), ConditionTypes.PROGRESSING);
  }
}
