package io.upm.runtime.topology.catalog;

import io.fabric8.kubernetes.api.model.HasMetadata;

/** Identifies a topology object within its kind. */
public record ObjectKey(String namespace, String name) {
  public static ObjectKey of(HasMetadata object) {
    return new ObjectKey(object.getMetadata().getNamespace(), object.getMetadata().getName());
  }

  @Override
  public String toString() {
    return namespace + "/" + name;
  }
}
