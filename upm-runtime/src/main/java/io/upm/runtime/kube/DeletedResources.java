package io.upm.runtime.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.StatusDetails;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import java.time.Duration;

/**
 * Handles a reconciliation that failed because its object was deleted or its namespace is
 * terminating. That is no error, and there is nothing left to do. An object that was changed
 * concurrently is reconciled again.
 */
public final class DeletedResources {
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;

  /** Gives the informer time to see the concurrent change. */
  private static final Duration CONFLICT_DELAY = Duration.ofMillis(300);

  private DeletedResources() {}

  /** Whether Kubernetes refused to create an object because its namespace is being deleted. */
  public static boolean isNamespaceTerminating(KubernetesClientException refusal) {
    StatusDetails details = refusal.getStatus() == null ? null : refusal.getStatus().getDetails();
    return details != null
        && details.getCauses().stream()
            .anyMatch(cause -> "NamespaceTerminating".equals(cause.getReason()));
  }

  /**
   * Returns no retry if the object or its namespace is being deleted, a reschedule after a
   * conflict, and the default handling for any other failure.
   */
  public static <P extends HasMetadata> ErrorStatusUpdateControl<P> errorControl(
      P object, Exception failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof KubernetesClientException refusal) {
        if (isAbout(object, refusal, NOT_FOUND) || isNamespaceTerminating(refusal)) {
          return ErrorStatusUpdateControl.<P>noStatusUpdate().withNoRetry();
        }
        if (isAbout(object, refusal, CONFLICT)) {
          return ErrorStatusUpdateControl.<P>noStatusUpdate()
              .withNoRetry()
              .rescheduleAfter(CONFLICT_DELAY);
        }
      }
    }
    return ErrorStatusUpdateControl.defaultErrorProcessing();
  }

  private static boolean isAbout(HasMetadata object, KubernetesClientException refusal, int code) {
    StatusDetails details = refusal.getStatus() == null ? null : refusal.getStatus().getDetails();
    return refusal.getCode() == code
        && details != null
        && object.getMetadata().getName().equals(details.getName())
        && object.getPlural().equals(details.getKind());
  }
}
