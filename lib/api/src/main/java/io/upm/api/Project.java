package io.upm.api;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import org.jspecify.annotations.Nullable;

/**
 * A namespace with the resources that one team's databases share. A UnitSet doesn't need a Project.
 */
@Group(Names.GROUP)
@Version(Names.VERSION)
@Singular("project")
@Plural("projects")
@ShortNames("pj")
@AdditionalPrinterColumn(name = "READY", jsonPath = ".status.conditions[?(@.type=='Ready')].status")
@AdditionalPrinterColumn(name = "CA", jsonPath = ".spec.ca.enabled", priority = 1)
@AdditionalPrinterColumn(
    name = "AGE",
    jsonPath = ".metadata.creationTimestamp",
    type = AdditionalPrinterColumn.Type.DATE)
@ValidationRule(
    value = "self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
    message =
        "metadata.name must contain only lower-case letters, digits and dashes: it"
            + " is the name of a namespace")
@ValidationRule(
    value = "size(self.metadata.name) <= 63",
    message = "metadata.name must not be longer than 63 characters: it is the name of a namespace")
@ValidationRule(
    value = "!self.metadata.name.startsWith('kube-')",
    message =
        "metadata.name must not begin with kube-: such namespaces are reserved for" + " Kubernetes")
public final class Project extends UpmResource<ProjectSpec, ProjectStatus> {
  private static final long serialVersionUID = 1L;

  /**
   * Overridden because fabric8 would otherwise search for a constructor each time it reads an
   * object.
   */
  @Override
  protected @Nullable ProjectSpec initSpec() {
    return null;
  }

  @Override
  protected @Nullable ProjectStatus initStatus() {
    return null;
  }
}
