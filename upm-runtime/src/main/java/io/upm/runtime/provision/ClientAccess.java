package io.upm.runtime.provision;

import io.upm.api.BindingStatus;
import io.upm.api.ProvisionStatus;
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
   * @param failed whether what is awaited won't come by itself
   */
  record Outcome(Optional<BindingStatus> binding, Optional<String> awaited, boolean failed) {
    Outcome(Optional<BindingStatus> binding, Optional<String> awaited) {
      this(binding, awaited, /* failed= */ false);
    }

    static Outcome unchanged(Declaration declared) {
      return new Outcome(
          Optional.ofNullable(declared.status()).map(ProvisionStatus::binding), Optional.empty());
    }
  }

  /** How the reconciliation continues after {@link #prepare}. */
  sealed interface Preparation {}

  /** The declaration may be applied. */
  record MayApply() implements Preparation {}

  /** The object has been changed, so it must be read again. */
  record ObjectChanged() implements Preparation {}

  /** The declaration must not be applied yet. */
  record MustWait(ProvisionDecision.Blocker blocker) implements Preparation {}

  /**
   * The set is a standby.
   *
   * @param secretVersion the version of the Secret that clients may get; empty for none
   * @param warning what the user must do before a promotion
   */
  record OnStandby(Optional<String> secretVersion, Optional<String> warning)
      implements Preparation {
    static final OnStandby NO_LOGIN = new OnStandby(Optional.empty(), Optional.empty());
  }

  /** Creates what must exist before the declaration can be applied. */
  default Preparation prepare(Declaration declared, ProvisionedSet set) {
    return set.isStandby() ? OnStandby.NO_LOGIN : new MayApply();
  }

  /**
   * Is called for a declaration that is applied to the engine, or belongs to a standby.
   *
   * @param secretVersion the version of the Secret whose password the engine has
   */
  Outcome complete(Declaration declared, Optional<String> secretVersion, Engine engine);
}
