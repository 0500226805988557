package io.upm.runtime.engine;

import io.upm.api.Unit;
import io.upm.api.UnitLabels;

/** Identifies a UnitSet, for choosing its plugin build. */
public record SetRef(String namespace, String name) {
  /** The UnitSet of a Unit. The name is empty for a Unit that was created by hand. */
  public static SetRef of(Unit unit) {
    return new SetRef(unit.getMetadata().getNamespace(), UnitLabels.set(unit).orElse(""));
  }

  String fullName() {
    return namespace + "/" + name;
  }
}
