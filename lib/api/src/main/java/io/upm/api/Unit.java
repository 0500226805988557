package io.upm.api;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import org.jspecify.annotations.Nullable;

/** One database instance: a Pod of the same name with its volumes. */
@Group(Names.GROUP)
@Version(Names.VERSION)
@Singular("unit")
@Plural("units")
@ShortNames("un")
@AdditionalPrinterColumn(name = "PHASE", jsonPath = ".status.phase")
@AdditionalPrinterColumn(name = "PROCESS STATE", jsonPath = ".status.processState")
@AdditionalPrinterColumn(name = "ROLE", jsonPath = ".status.role")
@AdditionalPrinterColumn(name = "NODE NAME", jsonPath = ".status.nodeName")
@AdditionalPrinterColumn(name = "NODE READY", jsonPath = ".status.nodeReady")
@AdditionalPrinterColumn(name = "HOST IP", jsonPath = ".status.hostIP", priority = 1)
@AdditionalPrinterColumn(
    name = "AGE",
    jsonPath = ".metadata.creationTimestamp",
    type = AdditionalPrinterColumn.Type.DATE)
@ValidationRule(
    value = "self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
    message =
        "metadata.name must contain only lower-case letters, digits and dashes: it"
            + " is a host name")
@ValidationRule(
    value = "size(self.metadata.name) <= 63",
    message = "metadata.name must not be longer than 63 characters: it is a host name")
public final class Unit extends UpmResource<UnitSpec, UnitStatus> implements Namespaced {
  private static final long serialVersionUID = 1L;

  /**
   * Overridden because fabric8 would otherwise search for a constructor each time it reads an
   * object.
   */
  @Override
  protected @Nullable UnitSpec initSpec() {
    return null;
  }

  @Override
  protected @Nullable UnitStatus initStatus() {
    return null;
  }
}
