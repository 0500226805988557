package io.upm.api;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;

/**
 * The rehearsal or the online upgrade of a UnitSet. Deleting it cancels it, and keeps all writes.
 */
@Group(Names.PLATFORM_GROUP)
@Version(Names.UPGRADE_VERSION)
@Singular("upgrade")
@Plural("upgrades")
@AdditionalPrinterColumn(name = "UNITSET", jsonPath = ".spec.unitSet")
@AdditionalPrinterColumn(name = "VERSION", jsonPath = ".spec.version")
@AdditionalPrinterColumn(name = "STAGE", jsonPath = ".spec.stage")
@AdditionalPrinterColumn(name = "PHASE", jsonPath = ".status.phase")
@AdditionalPrinterColumn(name = "WRITER", jsonPath = ".status.writer")
@AdditionalPrinterColumn(
    name = "REVERSIBLE",
    jsonPath = ".status.reversible",
    type = AdditionalPrinterColumn.Type.BOOLEAN)
@AdditionalPrinterColumn(
    name = "AGE",
    jsonPath = ".metadata.creationTimestamp",
    type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(name = "MESSAGE", jsonPath = ".status.message", priority = 1)
@ValidationRule(value = "has(self.spec)", message = "spec is required")
@ValidationRule(
    value =
        "!has(self.spec) || (self.spec.stage == 'Rehearse') != (self.metadata.name == self.spec.unitSet)",
    message = "an online upgrade must have the name of its UnitSet, and a rehearsal another one")
public final class Upgrade extends UpmResource<UpgradeSpec, UpgradeProgressStatus>
    implements Namespaced {
  private static final long serialVersionUID = 1L;

  /** Whether it has succeeded or failed, and its temporary objects are gone. */
  public boolean ended() {
    return getStatus() != null && getStatus().phase().isTerminal();
  }

  public boolean rehearses() {
    return getSpec().stage() == UpgradeSpec.Stage.REHEARSE;
  }

  /** Returns the name of the UnitSet that gets the new version first. */
  public String copyName() {
    return getMetadata().getName() + (rehearses() ? "" : "-next");
  }

  /** Whether what the current spec asks for was tried, and has failed. */
  public boolean hasFailedAttempt() {
    return getStatus() != null
        && getStatus().refusal() != null
        && getStatus().refusal().generation() == getMetadata().getGeneration();
  }
}
