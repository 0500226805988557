package io.upm.runtime.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;

/** Thrown if an object with the desired name exists and has another owner. It is left unchanged. */
public final class ForeignObjectException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ForeignObjectException(HasMetadata object) {
    super(
        "%s \"%s\" already exists and doesn't belong to this object: rename or delete it"
            .formatted(object.getKind(), object.getMetadata().getName()));
  }
}
