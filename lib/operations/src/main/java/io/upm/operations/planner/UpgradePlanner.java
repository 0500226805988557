package io.upm.operations.planner;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.Names;
import io.upm.api.Reasons;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UpgradeRequest;
import io.upm.operations.Fields;
import io.upm.operations.ViewException;
import io.upm.operations.operation.HaltedRollout;
import io.upm.operations.operation.Patches;
import io.upm.operations.operation.SetEdit;
import io.upm.operations.operation.UpgradeCheck;
import io.upm.spi.engine.EngineVersion;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Plans the check and the start of an upgrade. A proxy's version is in its database's spec, but the
 * annotations go to the proxy's own UnitSet, whose rollout they control.
 *
 * @param image the new {@code spec.image}, which is blank for the installation's; empty if it stays
 */
public record UpgradePlanner(SetPlanner sets, String version, Optional<String> image) {
  /**
   * Plans the request for a check, which changes no spec.
   *
   * @param id must differ from that of the previous check
   */
  public OperationPlan check(String id) {
    // What the upgrade would refuse, such as an image that keeps the old version, needs no check.
    edit(new SetEdit(set()));
    var request = new UpgradeRequest(id, version, image.orElse(null));
    return new OperationPlan().write(ObjectWrite.merge(set(), Patches.upgradeCheck(request)));
  }

  /**
   * Whether there is anything to check: another version or image, or a rollout that has stopped.
   */
  public boolean needsCheck() {
    return changesSpec() || HaltedRollout.lastReported(set()).isPresent();
  }

  /**
   * Returns the state of the check that was requested for this upgrade.
   *
   * @throws ViewException if somebody has removed or replaced the request
   */
  public UpgradeCheck checkProgress() {
    return UpgradeCheck.of(set())
        .filter(check -> check.version().equals(version))
        .filter(check -> Objects.equals(check.image(), image.orElse(null)))
        .orElseThrow(() ->
            new ViewException(
                ViewException.Kind.REFUSED,
                "the check of %s for version %s was removed or replaced by another one. Try again when that has ended"
                    .formatted(name(), version)));
  }

  /** Plans the change of the spec. The runtime holds it back until its own conditions are met. */
  public OperationPlan upgrade(Instant now) {
    OperationPlan plan = sets.edit(this::edit);
    recloneWarning().ifPresent(plan::warn);
    Optional<Condition> halt = HaltedRollout.lastReported(set()).filter(_ -> !changesSpec());
    halt.flatMap(_ -> sets.blockedCommitsWarning()).ifPresent(plan::warn);
    // A restart makes the runtime forget the failure, and try the same spec again.
    boolean retries = halt.filter(one -> Reasons.ROLLED_BACK.equals(one.getReason())).isPresent();
    return retries ? plan.mergeIntoWrite(ObjectWrite.merge(set(), Patches.setRestart(now))) : plan;
  }

  /** Like {@link #upgrade}, but refuses what the check has found to be irreversible and unsaved. */
  public OperationPlan upgradeAfter(UpgradeCheck check, Instant now) {
    return check.needsConsent()
        ? upgradeWithoutBackup(now).refuse(OperationPlan.Reason.STATE, irreversibleWithoutBackup())
        : upgrade(now);
  }

  /** Like {@link #upgrade}, but the runtime neither takes nor demands a backup before. */
  public OperationPlan upgradeWithoutBackup(Instant now) {
    return upgrade(now)
        .mergeIntoWrite(ObjectWrite.merge(set(), Patches.irreversibleUpgradeConsent(version)));
  }

  /** Says whether there is a way back after this upgrade, and which. */
  public String describeWayBack(UpgradeCheck check) {
    if (!check.irreversible()) {
      return "The upgrade is reversible: the previous version can still open the data.";
    }
    if (UpgradeCheck.hasConsent(set(), version)) {
      return "%s The annotation %s allows it without a backup."
          .formatted(irreversible(), Names.ANNOTATION_ALLOW_IRREVERSIBLE);
    }
    return check.needsConsent()
        ? irreversibleWithoutBackup()
        : irreversible() + " UPM takes a backup first, and restoring that is the only way back.";
  }

  public boolean changesSpec() {
    return !version.equals(set().effectiveSpec().version())
        || image.filter(one -> !one.equals(Fields.text(set().getSpec().image()))).isPresent();
  }

  /** The webhook refuses a revert whose converted units can't be re-cloned. */
  private Optional<String> recloneWarning() {
    String converted =
        sets.cluster().list(Unit.class, Map.of(Names.LABEL_SET, name())).stream()
            .filter(unit ->
                unit.getStatus() != null
                    && precedes(unit.getStatus().dataVersion())
                    && precedes(
                        unit.getMetadata().getAnnotations().get(Names.ANNOTATION_ENGINE_VERSION)))
            .map(unit -> unit.getMetadata().getName())
            .sorted()
            .collect(Collectors.joining(", "));
    return converted.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%s can't open the converted data of %s, which will be re-cloned from the primary."
                .formatted(version, converted));
  }

  private boolean precedes(@Nullable String other) {
    return other != null && EngineVersion.isOlder(version, other);
  }

  private String irreversibleWithoutBackup() {
    return "%s %s has no spec.backup, so UPM can't take a backup to return to."
        .formatted(irreversible(), name());
  }

  private String irreversible() {
    return "The upgrade is irreversible: %s converts the data, and the previous version can't open them afterwards."
        .formatted(version);
  }

  private void edit(SetEdit edit) {
    image.ifPresent(edit::image);
    edit.version(version);
  }

  private UnitSet set() {
    return sets.set();
  }

  private String name() {
    return set().getMetadata().getName();
  }
}
