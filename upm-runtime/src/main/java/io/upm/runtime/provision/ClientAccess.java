package io.upm.runtime.provision;

import io.upm.api.BindingStatus;
import io.upm.api.ProvisionStatus;
import io.upm.api.ProvisionStatus.AppliedStatus;
import io.upm.runtime.engine.Engine;
import java.util.Optional;

/**
 * Provides what an application needs to use a declared database or user: a password, an owner and a
 * connection Secret.
 */
interface ClientAccess {
  /**
   * The state of the access.
   *
   * @param binding the connection Secret, if there is one
   * @param awaited why the object is not ready although it was applied; empty if it is ready
   */
  record Outcome(Optional<BindingStatus> binding, Optional<String> awaited) {
    static Outcome unchanged(Declaration declared) {
      return new Outcome(
          Optional.ofNullable(declared.status()).map(ProvisionStatus::binding), Optional.empty());
    }
  }

  /** Creates what must exist before the declaration can be applied. */
  default void prepare(Declaration declared) {}

  /** Is called for a declaration that is applied to the engine. */
  Outcome complete(Declaration declared, AppliedStatus applied, Engine engine);
}
