package io.upm.hub.identity;

import io.upm.hub.api.TooManyRequests;
import io.upm.hub.store.HubDatabase;
import io.upm.hub.store.StoreKeys;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Limits failed logins by address and by name, across all replicas. An attempt is recorded before
 * it is checked and removed if it succeeds, so that parallel guesses count too.
 */
final class LoginThrottle {
  private static final Duration WINDOW = Duration.ofMinutes(5);
  private static final int MAX_PER_ADDRESS = 30;
  private static final int MAX_PER_NAME = 10;

  private final HubDatabase database;
  private final InstantSource clock;

  LoginThrottle(HubDatabase database, InstantSource clock) {
    this.database = database;
    this.clock = clock;
  }

  /**
   * Runs a check unless a limit is reached. An empty result counts as a failure.
   *
   * @param name null for a login link, which must work while an account is being guessed at
   */
  <T> Optional<T> attempt(String address, @Nullable String name, Supplier<Optional<T>> check) {
    Instant now = clock.instant();
    String id = StoreKeys.newId(now);
    String nameKey = name == null ? null : keyOf(name);
    database.change(handle -> {
      handle.execute(
          "DELETE FROM login_attempts WHERE attempted_at <= ?", now.minus(WINDOW).toEpochMilli());
      requireBelow(handle, "address", address, MAX_PER_ADDRESS, "from this address");
      if (nameKey != null) {
        requireBelow(handle, "user_name", nameKey, MAX_PER_NAME, "for this name");
      }
      handle.execute(
          "INSERT INTO login_attempts (id, address, user_name, attempted_at) VALUES (?, ?, ?, ?)",
          id,
          address,
          nameKey,
          now.toEpochMilli());
    });
    Optional<T> result = check.get();
    if (result.isPresent()) {
      database.change(handle -> handle.execute("DELETE FROM login_attempts WHERE id = ?", id));
    }
    return result;
  }

  /** Lets a user sign in at once with a password that was reset. */
  static void reset(Handle handle, HubAccount account) {
    handle.execute(
        "UPDATE login_attempts SET user_name = NULL WHERE user_name = ?", keyOf(account.name()));
  }

  /** The name may be a password that was typed into the wrong field. */
  private static String keyOf(String name) {
    return StoreKeys.digest(name);
  }

  private void requireBelow(Handle handle, String column, String value, int maximum, String which) {
    List<Long> times =
        handle
            .select(
                "SELECT attempted_at FROM login_attempts WHERE "
                    + column
                    + " = ? ORDER BY attempted_at DESC",
                value)
            .mapTo(Long.class)
            .list();
    if (times.size() >= maximum) {
      throw new TooManyRequests(
          "%d logins %s have failed within %d minutes."
              .formatted(maximum, which, WINDOW.toMinutes()),
          Duration.between(
              clock.instant(), Instant.ofEpochMilli(times.get(maximum - 1)).plus(WINDOW)));
    }
  }
}
