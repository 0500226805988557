package io.upm.hub.engines.clone;

import io.upm.api.Clone;
import io.upm.api.CloneSpec;
import io.upm.api.UnitSet;
import io.upm.hub.api.HubPermission;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.plan.Risk;
import io.upm.operations.planner.OperationPlan;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides whether a copy needs the rights and approvals of a restore. It does no I/O.
 *
 * <p>The requester writes the script, and UPM can't tell one that masks from {@code SELECT 1}. So a
 * script never lowers what a request needs. Only a copy that exposes no more than an earlier
 * request has allowed needs less.
 */
enum CloneExposure {
  /** It may show data that no approved script has masked, or show data to further projects. */
  AS_RESTORE,
  /** It shows only what a script leaves that has passed as a restore before. */
  ALREADY_MASKED;

  /**
   * @param ofMaskedClone whether the source is a masked clone. In another project it must be one.
   */
  static CloneExposure ofCreation(CloneSpec spec, boolean ofMaskedClone) {
    // A backup under the source's name may be that of an earlier, unmasked database.
    boolean copiesPresentState =
        spec.until() == null && spec.backup() == null && spec.via() != CloneSpec.Method.BUCKET;
    return ofMaskedClone && copiesPresentState && spec.allowedNamespaces().isEmpty()
        ? ALREADY_MASKED
        : AS_RESTORE;
  }

  /**
   * @param unmaskedSource empty if the source is a masked clone
   * @param newScript empty if the clone keeps its script
   */
  static CloneExposure ofRefresh(
      Clone clone,
      Optional<UnitSet> unmaskedSource,
      Optional<String> until,
      Optional<String> newScript) {
    boolean keepsMasking =
        unmaskedSource
            .map(source ->
                clone.getSpec().mask() != null && newScript.isEmpty() && !isNewer(source, clone))
            .orElseGet(() -> newScript.isEmpty() || clone.getSpec().allowedNamespaces().isEmpty());
    return keepsMasking && until.isEmpty() ? ALREADY_MASKED : AS_RESTORE;
  }

  /** Whether another database has taken the name of the one that the script was approved for. */
  static boolean isNewer(UnitSet source, Clone clone) {
    return Instant.parse(source.getMetadata().getCreationTimestamp())
        .isAfter(Instant.parse(clone.getMetadata().getCreationTimestamp()));
  }

  /** Begins the change of a clone. Its risk makes the rules for restores apply to it. */
  PlannedChange begin(
      UserCluster cluster, String action, String project, String name, OperationPlan plan) {
    PlannedChange change = new PlannedChange(cluster, action, project, name).following(plan);
    if (this == ALREADY_MASKED) {
      return change;
    }
    change.requiring(
        HubPermission.OWN,
        "This copy may have unmasked data, so it needs the role owner in %s, as a restore does."
            .formatted(project));
    return plan.risks().stream().anyMatch(risk -> risk.kind() == Risk.Kind.WIDENS_ACCESS)
        ? change
        : change.risking(
            Risk.Kind.WIDENS_ACCESS,
            "Any user with access to %s can read all of the source's data that no script removes. UPM doesn't check what a script leaves."
                .formatted(name));
  }
}
