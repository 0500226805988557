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
public final class Recovery extends UpmResource<RecoverySpec, RecoveryStatus>
    implements Namespaced {
  private static final long serialVersionUID = 1L;

  /** Whether it has succeeded or failed, and its temporary objects are gone. */
  public boolean ended() {
    return getStatus() != null && getStatus().phase().isTerminal();
  }
}
