package io.upm.runtime.kube;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Runs writes that Kubernetes may refuse. A refusal that a user can fix is collected as a message,
 * so that one refused object doesn't block the others. A transient failure is thrown, and the
 * reconciliation is retried.
 */
public final class RefusableWrites {
  /** Bad Request, Forbidden (by a quota or policy) and Unprocessable Entity. */
  private static final Set<Integer> REFUSALS = Set.of(400, 403, 422);

  private final List<String> failures = new ArrayList<>();

  /**
   * Attempts a write.
   *
   * @param description the object, such as {@code the PVC "db-0-data"}
   */
  public void run(String description, Runnable write) {
    try {
      write.run();
    } catch (ForeignObjectException e) {
      failures.add(e.getMessage() + ".");
    } catch (KubernetesClientException e) {
      // A server-side apply of an unknown field has the code 500, and no reason.
      if (reason(e).contains("field not declared in schema")) {
        failures.add(
            "Kubernetes refused %s: %s. Its CRD is older than the runtime. With the runtime's chart, run: kubectl apply --server-side --force-conflicts -f charts/upm/crds/"
                .formatted(description, reason(e)));
        return;
      }
      if (!REFUSALS.contains(e.getCode()) || DeletedResources.isNamespaceTerminating(e)) {
        throw e;
      }
      failures.add("Kubernetes refused %s: %s.".formatted(description, reason(e)));
    }
  }

  /** Records a write that was not attempted, because its input is invalid. */
  public void refuse(String message) {
    failures.add(message);
  }

  /** Returns a sentence for each write that was refused. */
  public List<String> failures() {
    return List.copyOf(failures);
  }

  private static String reason(KubernetesClientException e) {
    String status = e.getStatus() == null ? null : e.getStatus().getMessage();
    return status == null ? "code " + e.getCode() : status;
  }
}
