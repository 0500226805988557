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
  private static final long LEAST_NANOS = Duration.ofMillis(1).toNanos();

  private final Class<E> failures;
  private final Predicate<E> wrong;

  /** One login attempt. */
  @FunctionalInterface
  public interface Attempt<T, E extends Exception> {
    /**
     * Logs in with the password.
     *
     * @param left the time that remains for all attempts; at least a millisecond
     */
    T with(Password password, Duration left) throws E;
  }

  /**
   * @param wrong whether a failure means a wrong password; any other failure ends the attempts
   */
  public FirstPassword(Class<E> failures, Predicate<E> wrong) {
    this.failures = failures;
    this.wrong = wrong;
  }

  /**
   * Returns the result of the first successful attempt, such as a session.
   *
   * @throws E the last failure, if the server accepts none of the passwords
   */
  public <T> T open(Credential credential, Duration limit, Attempt<T, E> attempt) throws E {
    long end = System.nanoTime() + limit.toNanos();
    Password password = credential.password();
    Duration left = Duration.ofNanos(Math.max(LEAST_NANOS, limit.toNanos()));
    for (Password next : credential.former()) {
      try {
        return attempt.with(password, left);
      } catch (Exception e) {
        if (!failures.isInstance(e) || !wrong.test(failures.cast(e))) {
          throw e;
        }
      }
      password = next;
      left = Duration.ofNanos(Math.max(LEAST_NANOS, end - System.nanoTime()));
    }
    return attempt.with(password, left);
  }
}
