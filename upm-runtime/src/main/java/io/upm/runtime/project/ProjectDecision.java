package io.upm.runtime.project;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.upm.runtime.addon.AddOnKind;
import io.upm.spi.Problem;
import java.util.List;
import java.util.Optional;

/**
 * What to do for a Project.
 *
 * @param problems why its spec is invalid; if there are any, nothing is created or changed
 * @param namespace the desired namespace; empty to leave it unchanged
 * @param account the desired ServiceAccount
 * @param createsKey whether to create the encryption key now
 * @param caObjects the desired Issuer and Certificate
 * @param surplus the Issuer and Certificate to delete
 * @param missing the required kinds whose CRDs aren't installed
 * @param requiredAction what the user has to do; empty if nothing
 */
record ProjectDecision(
    List<Problem> problems,
    Optional<Namespace> namespace,
    Optional<ServiceAccount> account,
    boolean createsKey,
    List<GenericKubernetesResource> caObjects,
    List<GenericKubernetesResource> surplus,
    List<AddOnKind> missing,
    String requiredAction) {

  static ProjectDecision nothing(List<Problem> problems, String requiredAction) {
    return new ProjectDecision(
        problems,
        Optional.empty(),
        Optional.empty(),
        false,
        List.of(),
        List.of(),
        List.of(),
        requiredAction);
  }
}
