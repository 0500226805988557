package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetStatus;
import io.upm.host.plugin.PluginFault;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Derives the status of a UnitSet whose reconciliation failed in its plugin: the previous status,
 * with the plugin's id and its fault. Has no side effects.
 */
final class SetFault {
  private SetFault() {}

  /** Returns the status, or empty if the failure isn't a plugin fault. */
  static Optional<UnitSetStatus> status(UnitSet set, Throwable failure, Instant now) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof PluginFault fault) {
        return Optional.of(withFault(set, fault, now));
      }
    }
    return Optional.empty();
  }

  private static UnitSetStatus withFault(UnitSet set, PluginFault fault, Instant now) {
    String message = String.valueOf(fault.getMessage());
    UnitSetStatus last =
        set.getStatus() != null
            ? set.getStatus()
            : new UnitSetStatus(
                null, 0, 0, null, null, null, null, null, null, null, null, null, null, null, null,
                null, Map.of(), null, null, List.of(), null, List.of());
    var conditions = new ArrayList<Condition>(last.conditions());
    conditions.removeIf(one -> SetConditions.DEGRADED.equals(one.getType()));
    conditions.addAll(
        Conditions.merge(
            last.conditions(),
            List.of(DesiredCondition.is(SetConditions.DEGRADED, "PluginFault", message)),
            set.getMetadata().getGeneration(),
            now));
    return new UnitSetStatus(
        last.observedGeneration(),
        last.units(),
        last.readyUnits(),
        last.inUpdate(),
        last.unitPVCSynced(),
        last.unitImageSynced(),
        last.unitResourceSynced(),
        last.selector(),
        last.externalService(),
        last.unitService(),
        fault.key().id(),
        SetState.DEGRADED,
        last.version(),
        last.primary(),
        last.defaults(),
        last.binding(),
        last.dataClaims(),
        last.upgrade(),
        last.upgradeCheck(),
        last.lackingDefaults(),
        last.coverage(),
        conditions);
  }
}
