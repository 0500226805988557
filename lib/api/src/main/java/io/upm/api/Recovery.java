package io.upm.api;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;

/** The recovery of one table or database into a running UnitSet. Deleting it cancels it. */
@Group(Names.PLATFORM_GROUP)
@Version(Names.RECOVERY_VERSION)
@Singular("recovery")
@Plural("recoveries")
@AdditionalPrinterColumn(name = "UNITSET", jsonPath = ".spec.unitSet")
@AdditionalPrinterColumn(name = "DATABASE", jsonPath = ".spec.database")
@AdditionalPrinterColumn(name = "TABLE", jsonPath = ".spec.table")
@AdditionalPrinterColumn(name = "PHASE", jsonPath = ".status.phase")
@AdditionalPrinterColumn(
    name = "AGE",
    jsonPath = ".metadata.creationTimestamp",
    type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(name = "MESSAGE", jsonPath = ".status.message", priority = 1)
@ValidationRule(value = "has(self.spec)", message = "spec is required")
@ValidationRule(
    value =
        "has(oldSelf.status) && oldSelf.status.phase == 'Inspecting' || self.spec.until == oldSelf.spec.until"
            + " && (has(self.spec.inspect) && self.spec.inspect) == (has(oldSelf.spec.inspect) && oldSelf.spec.inspect)",
    message = "spec.until and spec.inspect can be changed only in the phase Inspecting")
public final class Recovery extends UpmResource<RecoverySpec, RecoveryStatus>
    implements Namespaced {
  private static final long serialVersionUID = 1L;

  /** Whether it has succeeded or failed, and its temporary objects are gone. */
  public boolean ended() {
    return getStatus() != null && getStatus().phase().isTerminal();
  }

  /** Whether its temporary set is ready for queries, and no change of its spec is pending. */
  public boolean awaitsUser() {
    RecoveryStatus status = getStatus();
    return status != null
        && status.phase() == RecoveryStatus.Phase.INSPECTING
        && status.inspection() != null
        && status.inspection().observedGeneration() == getMetadata().getGeneration();
  }
}
