package io.upm.hub.api;

import java.util.Optional;

/** Finds out who has sent a request. */
public interface CallAuthenticator {
  /**
   * A caller whose session or token is valid.
   *
   * @param readOnly whether the request has a token that may only read
   */
  record Authenticated(Caller caller, boolean readOnly) {}

  /** Returns nothing if the session or token is missing, unknown, expired or revoked. */
  Optional<Authenticated> authenticate(ApiCall call);
}
