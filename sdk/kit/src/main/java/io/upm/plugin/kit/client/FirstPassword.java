package io.upm.plugin.kit.client;

import io.upm.spi.Password;
import io.upm.spi.topology.Credential;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * Password fallback during a rotation: logs in with the Secret's current password, and then with
 * the previous ones, because a server may not have the new password yet.
 *
 * @param <E> the exception type of the engine's client
 */
public final class FirstPassword<E extends Exception> {
  /** Many clients treat a timeout of 0 as unlimited. */
  private static final long MIN_TIMEOUT_NANOS = Duration.ofMillis(1).toNanos();

  private final Class<E> failureType;
  private final Predicate<E> isWrongPassword;

  /** One login attempt. */
  @FunctionalInterface
  public interface Attempt<T, E extends Exception> {
    /**
     * Logs in with the password.
     *
     * @param remaining the time that remains for all attempts; at least a millisecond
     */
    T with(Password password, Duration remaining) throws E;
  }

  /**
   * @param isWrongPassword whether a failure means a wrong password; any other failure ends the
   *     attempts
   */
  public FirstPassword(Class<E> failureType, Predicate<E> isWrongPassword) {
    this.failureType = failureType;
    this.isWrongPassword = isWrongPassword;
  }

  /**
   * Returns the result of the first successful attempt, such as a session.
   *
   * @throws E the last failure, if the server accepts none of the passwords
   */
  public <T> T open(Credential credential, Duration timeout, Attempt<T, E> attempt) throws E {
    long deadline = System.nanoTime() + timeout.toNanos();
    Password password = credential.password();
    Duration remaining = Duration.ofNanos(Math.max(MIN_TIMEOUT_NANOS, timeout.toNanos()));
    for (Password next : credential.former()) {
      try {
        return attempt.with(password, remaining);
      } catch (Exception e) {
        if (!failureType.isInstance(e) || !isWrongPassword.test(failureType.cast(e))) {
          throw e;
        }
      }
      password = next;
      remaining = Duration.ofNanos(Math.max(MIN_TIMEOUT_NANOS, deadline - System.nanoTime()));
    }
    return attempt.with(password, remaining);
  }
}
