package io.upm.hub.identity;

import io.upm.hub.store.HubDatabase;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;

/** What the routes of this package share. */
record IdentityServices(
    HubDatabase database,
    SignedInUsers users,
    IdentityChanges changes,
    PasswordHasher passwords,
    LoginThrottle throttle,
    LoginReplies replies,
    InstantSource clock) {
  /** Returns the time with the store's precision. */
  Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }
}
