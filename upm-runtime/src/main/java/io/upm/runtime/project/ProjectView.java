package io.upm.runtime.project;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.upm.api.Project;
import io.upm.runtime.addon.AddOnKind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * All inputs of a decision about a Project.
 *
 * @param namespace its namespace; empty if that doesn't exist
 * @param account its ServiceAccount
 * @param key the state of the Secret with the encryption key
 * @param addOns the add-on kinds that are installed
 * @param caObjects the Issuer and Certificate of its CA
 */
record ProjectView(
    Project project,
    Optional<Namespace> namespace,
    Optional<ServiceAccount> account,
    KeyState key,
    Set<AddOnKind> addOns,
    List<GenericKubernetesResource> caObjects,
    Instant now) {

  /** The state of the encryption key. Its value isn't kept. */
  enum KeyState {
    MISSING,
    UNUSABLE,
    USABLE
  }

  String name() {
    return project.getMetadata().getName();
  }

  boolean isTerminating() {
    return namespace.filter(one -> one.getMetadata().getDeletionTimestamp() != null).isPresent();
  }
}
