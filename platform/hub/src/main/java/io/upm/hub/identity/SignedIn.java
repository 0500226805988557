package io.upm.hub.identity;

import io.upm.hub.api.Caller;
import java.time.Instant;
import java.util.Optional;

/**
 * An account with the session or token that a request has presented.
 *
 * @param id of the session or token
 * @param token empty for a session
 */
record SignedIn(HubAccount account, String id, Instant expires, Optional<TokenTable.View> token) {
  static final String VIA_SESSION = "session";

  Caller asCaller(String address) {
    return account.asCaller(token.map(view -> "token:" + view.name()).orElse(VIA_SESSION), address);
  }
}
