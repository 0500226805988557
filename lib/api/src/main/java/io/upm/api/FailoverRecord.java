package io.upm.api;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import org.jspecify.annotations.Nullable;

/**
 * The record of a failover, switchover or promotion. Only the runtime writes it, as with a Lease,
 * so all of its content is in the spec and one write updates it.
 */
@Group(Names.GROUP)
@Version(Names.RECORD_VERSION)
@Kind("FailoverRecord")
@Singular("failoverrecord")
@Plural("failoverrecords")
@ShortNames("fr")
@AdditionalPrinterColumn(name = "TOPOLOGY", jsonPath = ".spec.topology")
@AdditionalPrinterColumn(
    name = "EPOCH",
    jsonPath = ".spec.epoch",
    type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(name = "INTENT", jsonPath = ".spec.intent")
@AdditionalPrinterColumn(name = "FROM", jsonPath = ".spec.from")
@AdditionalPrinterColumn(name = "TO", jsonPath = ".spec.to")
@AdditionalPrinterColumn(name = "RESULT", jsonPath = ".spec.result")
@AdditionalPrinterColumn(
    name = "MILLIS",
    jsonPath = ".spec.millis",
    type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
    name = "AGE",
    jsonPath = ".metadata.creationTimestamp",
    type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(name = "MESSAGE", jsonPath = ".spec.message", priority = 1)
public final class FailoverRecord extends UpmResource<FailoverRecordSpec, Void>
    implements Namespaced {
  private static final long serialVersionUID = 1L;

  /**
   * Overridden because fabric8 would otherwise search for a constructor each time it reads an
   * object.
   */
  @Override
  protected @Nullable FailoverRecordSpec initSpec() {
    return null;
  }

  @Override
  protected @Nullable Void initStatus() {
    return null;
  }
}
