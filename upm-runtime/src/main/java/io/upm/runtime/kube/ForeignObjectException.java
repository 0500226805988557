package io.upm.runtime.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Locale;

/** Thrown if an object with the desired name exists and has another owner. It is left unchanged. */
public final class ForeignObjectException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ForeignObjectException(HasMetadata object) {
    super(describe(object.getKind(), object.getMetadata().getName()));
  }

  private static String describe(String kind, String name) {
    return "%1$s \"%2$s\" already exists and doesn't belong to this object. Check what it is: kubectl describe %3$s %2$s. Only if nothing needs it, delete it: kubectl delete %3$s %2$s"
        .formatted(kind, name, kind.toLowerCase(Locale.ROOT));
  }
}
