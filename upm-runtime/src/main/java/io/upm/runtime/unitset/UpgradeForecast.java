package io.upm.runtime.unitset;

import io.upm.api.Names;
import io.upm.api.UpgradeStatus;
import java.util.ArrayList;
import java.util.List;

/** Says what the {@link UpgradeGate} will do before a proposed spec's rollout. It does no I/O. */
public final class UpgradeForecast {
  private UpgradeForecast() {}

  /** Returns nothing unless a unit would get another version or image. */
  public static List<String> steps(ObservedSet view) {
    if (!(SetPlanning.plan(view) instanceof SetValidation.Verdict.Valid valid)) {
      return List.of();
    }
    UpgradeTarget target = UpgradeTarget.of(view, valid.plan(), _ -> true);
    if (target.units().isEmpty()) {
      return List.of();
    }
    UpgradeStatus status = target.newStatus(/* request= */ null);
    var steps = new ArrayList<String>();
    if (!target.isNamedBy(Names.ANNOTATION_SKIP_UPGRADE_CHECK)) {
      steps.add(
          "version %s is checked first, and no Pod is replaced if that fails"
              .formatted(status.version()));
    }
    if (status.irreversible() && !target.hasBegun()) {
      steps.add("the upgrade is irreversible, " + describeBackup(target, status));
    }
    return steps;
  }

  private static String describeBackup(UpgradeTarget target, UpgradeStatus status) {
    if (target.isNamedBy(Names.ANNOTATION_ALLOW_IRREVERSIBLE)) {
      return "and UPM takes no backup before it";
    }
    return new UpgradeCheckObjects(target, status).backup().isPresent()
        ? "so it starts with a backup"
        : "so it waits for spec.backup, or for the annotation %s=%s"
            .formatted(Names.ANNOTATION_ALLOW_IRREVERSIBLE, status.version());
  }
}
