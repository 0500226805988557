package io.upm.api;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;

/** What an administrator adds to the Pods of many UnitSets. */
@Group(Names.PLATFORM_GROUP)
@Version(Names.TEMPLATE_VERSION)
@Singular("sharedpodtemplate")
@Plural("sharedpodtemplates")
@AdditionalPrinterColumn(
    name = "SETS",
    jsonPath = ".status.unitSets",
    type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
    name = "UPDATED",
    jsonPath = ".status.updatedUnitSets",
    type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(name = "STATE", jsonPath = ".status.conditions[?(@.type=='Ready')].reason")
@AdditionalPrinterColumn(
    name = "AGE",
    jsonPath = ".metadata.creationTimestamp",
    type = AdditionalPrinterColumn.Type.DATE)
public final class SharedPodTemplate
    extends UpmResource<SharedPodTemplateSpec, SharedPodTemplateStatus> {
  private static final long serialVersionUID = 1L;
}
