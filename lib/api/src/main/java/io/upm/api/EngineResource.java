package io.upm.api;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import org.jspecify.annotations.Nullable;

/**
 * The descriptors of one loaded plugin version, for clients that run no plugin code. Only the
 * runtime writes it, so all of its content is in the spec.
 */
@Group(Names.GROUP)
@Version(Names.ENGINE_VERSION)
@Kind("Engine")
@Singular("engine")
@Plural("engines")
@AdditionalPrinterColumn(name = "TYPE", jsonPath = ".spec.type")
@AdditionalPrinterColumn(name = "PLUGIN", jsonPath = ".spec.plugin.id")
@AdditionalPrinterColumn(name = "VERSION", jsonPath = ".spec.plugin.version")
@AdditionalPrinterColumn(
    name = "ACTIVE",
    jsonPath = ".spec.plugin.active",
    type = AdditionalPrinterColumn.Type.BOOLEAN)
@AdditionalPrinterColumn(
    name = "BUNDLED",
    jsonPath = ".spec.plugin.bundled",
    type = AdditionalPrinterColumn.Type.BOOLEAN)
@AdditionalPrinterColumn(
    name = "AGE",
    jsonPath = ".metadata.creationTimestamp",
    type = AdditionalPrinterColumn.Type.DATE)
public final class EngineResource extends UpmResource<EngineSpec, Void> {
  private static final long serialVersionUID = 1L;

  /**
   * Overridden because fabric8 would otherwise search for a constructor each time it reads an
   * object.
   */
  @Override
  protected @Nullable EngineSpec initSpec() {
    return null;
  }

  @Override
  protected @Nullable Void initStatus() {
    return null;
  }
}
