package io.upm.runtime.agent;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;

/** A Unit by namespace and name; its Pod has the same name. */
public record UnitKey(String namespace, String name) {
  /** Returns the key of a Unit, or of its Pod. */
  public static UnitKey of(HasMetadata object) {
    return new UnitKey(object.getMetadata().getNamespace(), object.getMetadata().getName());
  }

  /** Returns a Unit's UnitSet, or the Unit itself if it has none. */
  public static UnitKey setOf(Unit unit) {
    return new UnitKey(
        unit.getMetadata().getNamespace(),
        UnitLabels.set(unit).orElse(unit.getMetadata().getName()));
  }

  @Override
  public String toString() {
    return namespace + "/" + name;
  }
}
