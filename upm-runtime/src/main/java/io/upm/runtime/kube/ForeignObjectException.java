package io.upm.runtime.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Locale;

/** Thrown if an object with the desired name exists and has another owner. It is left unchanged. */
public final class ForeignObjectException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ForeignObjectException(HasMetadata object) {
    super(describe(object));
  }

  private static String describe(HasMetadata object) {
    ObjectMeta metadata = object.getMetadata();
    String reference =
        object.getKind().toLowerCase(Locale.ROOT)
            + " "
            + metadata.getName()
            + (metadata.getNamespace() == null ? "" : " -n " + metadata.getNamespace());
    return "%1$s \"%2$s\" already exists and doesn't belong to this object. Check what it is: kubectl describe %3$s. Only if nothing needs it, delete it: kubectl delete %3$s"
        .formatted(object.getKind(), metadata.getName(), reference);
  }
}
