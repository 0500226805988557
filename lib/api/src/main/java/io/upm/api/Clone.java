package io.upm.api;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Objects;

/** A copy of a UnitSet for development and tests. It owns a UnitSet of its own name. */
@Group(Names.PLATFORM_GROUP)
@Version(Names.CLONE_VERSION)
@Singular("clone")
@Plural("clones")
@AdditionalPrinterColumn(name = "SOURCE", jsonPath = ".spec.unitSet")
@AdditionalPrinterColumn(name = "SOURCE-NAMESPACE", jsonPath = ".spec.namespace")
@AdditionalPrinterColumn(name = "PHASE", jsonPath = ".status.phase")
@AdditionalPrinterColumn(
    name = "COPIED",
    jsonPath = ".status.conditions[?(@.type==\"Copied\")].status")
@AdditionalPrinterColumn(name = "DATA", jsonPath = ".status.data.time")
@AdditionalPrinterColumn(
    name = "MASKED",
    jsonPath = ".status.data.masked",
    type = AdditionalPrinterColumn.Type.BOOLEAN)
@AdditionalPrinterColumn(name = "EXPIRES", jsonPath = ".status.expiryTime")
@AdditionalPrinterColumn(
    name = "AGE",
    jsonPath = ".metadata.creationTimestamp",
    type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(name = "MESSAGE", jsonPath = ".status.message", priority = 1)
@ValidationRule(value = "has(self.spec)", message = "spec is required")
@ValidationRule(
    value = "self.metadata.name.matches('^" + Clone.NAME + "$')",
    message =
        "metadata.name is also that of a UnitSet: use up to 50 lower-case letters, digits and dashes, starting with a letter")
public final class Clone extends UpmResource<CloneSpec, CloneStatus> implements Namespaced {
  /** The pattern of its name. */
  public static final String NAME = "[a-z]([-a-z0-9]{0,48}[a-z0-9])?";

  private static final long serialVersionUID = 1L;

  /** Returns the namespace of the set that it copies. */
  public String sourceNamespace() {
    return Objects.requireNonNullElse(getSpec().namespace(), getMetadata().getNamespace());
  }

  /** Whether its source is in another namespace. */
  public boolean crossesNamespaces() {
    return !sourceNamespace().equals(getMetadata().getNamespace());
  }

  /** Whether its status describes its spec, and no copy is being made. */
  public boolean settled() {
    CloneStatus status = getStatus();
    return status != null
        && status.observedGeneration() == getMetadata().getGeneration()
        && status.phase().isIdle();
  }
}
