package io.upm.plugin.kit.client;

import io.upm.spi.Password;
import io.upm.spi.engine.Account;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A persistent connection to the local server for probes and metrics. It keeps working when the
 * server accepts no new connections. A plugin extends it to define how its client connects and
 * fails. Thread-safe; uses are serialized.
 *
 * @param <S> the client's connection type
 * @param <E> the client's exception type
 */
public abstract class KeptConnection<S extends AutoCloseable, E extends Exception>
    implements AutoCloseable {
  private final Class<E> failures;
  private final Accounts accounts;
  private final List<Account> users;
  private final ReentrantLock lock = new ReentrantLock();
  private @Nullable S kept;

  /**
   * Requests on a connection. They may be run twice, so they should only read.
   *
   * @param <X> an exception type other than the client's
   */
  @FunctionalInterface
  public interface Use<S, T, E extends Exception, X extends Exception> {
    T of(S session) throws E, X;
  }

  /**
   * @param users the accounts to try, least privileged first; the first that has a password and can
   *     log in is used
   */
  protected KeptConnection(Class<E> failures, Accounts accounts, List<Account> users) {
    this.failures = failures;
    this.accounts = accounts;
    this.users = List.copyOf(users);
  }

  /** Connects and logs in within the timeout. */
  protected abstract S open(Instance instance, String user, Password password, Duration limit)
      throws E;

  /** Sets the timeout for the following requests. */
  protected abstract void bound(S session, Duration limit) throws E;

  /** Whether {@link #open} failed only for this user, so that the next one may succeed. */
  protected abstract boolean keepsOut(E failure);

  /** Whether the failure is a timeout, which leaves no time for a second attempt. */
  protected abstract boolean isLate(E failure);

  /** Returns the exception to throw when there is no password to try. */
  protected abstract E refusal(String sentence);

  /**
   * Runs requests on the persistent connection, and reconnects if it is missing or broken. Any
   * failure closes the connection.
   *
   * @param connecting the timeout for {@link #open}
   * @param exchanges the timeout passed to {@link #bound}
   */
  public final <T, X extends Exception> T use(
      Instance instance, Duration connecting, Duration exchanges, Use<S, T, E, X> use) throws E, X {
    lock.lock();
    boolean done = false;
    try {
      T result = attempts(instance, connecting, exchanges, use);
      done = true;
      return result;
    } finally {
      if (!done) {
        close();
      }
      lock.unlock();
    }
  }

  private <T, X extends Exception> T attempts(
      Instance instance, Duration connecting, Duration exchanges, Use<S, T, E, X> use) throws E, X {
    S session = kept;
    if (session != null) {
      try {
        bound(session, exchanges);
        return use.of(session);
      } catch (Exception e) {
        if (!failures.isInstance(e) || isLate(failures.cast(e))) {
          throw e;
        }
        // An idle timeout or a restart closed it, which says nothing about the server's current
        // state.
        close();
      }
    }
    S fresh = connect(instance, connecting);
    kept = fresh;
    bound(fresh, exchanges);
    return use.of(fresh);
  }

  private S connect(Instance instance, Duration limit) throws E {
    E refused =
        refusal("the Secret has no password for an account that may read the server's state");
    for (Account account : users) {
      String user = instance.user(account);
      Optional<Password> password = accounts.password(user);
      if (password.isPresent()) {
        try {
          return open(instance, user, password.get(), limit);
        } catch (Exception e) {
          if (!failures.isInstance(e) || !keepsOut(failures.cast(e))) {
            throw e;
          }
          refused = failures.cast(e);
        }
      }
    }
    throw refused;
  }

  /** Closes the connection. The next use reconnects. */
  @Override
  public final void close() {
    lock.lock();
    try (S _ = kept) {
      kept = null;
    } catch (Exception e) {
      // The connection is unusable either way.
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
    } finally {
      lock.unlock();
    }
  }
}
