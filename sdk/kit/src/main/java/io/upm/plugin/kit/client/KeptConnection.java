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
  private final Class<E> failureType;
  private final Accounts accounts;
  private final List<Account> users;
  private final ReentrantLock lock = new ReentrantLock();
  private @Nullable S connection;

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
  protected KeptConnection(Class<E> failureType, Accounts accounts, List<Account> users) {
    this.failureType = failureType;
    this.accounts = accounts;
    this.users = List.copyOf(users);
  }

  /** Connects and logs in within the timeout. */
  protected abstract S open(Instance instance, String user, Password password, Duration timeout)
      throws E;

  /** Sets the timeout for the following requests. */
  protected abstract void bound(S session, Duration timeout) throws E;

  /** Whether {@link #open} failed only for this user, so that the next one may succeed. */
  protected abstract boolean keepsOut(E failure);

  /** Whether the failure is a timeout, which leaves no time for a second attempt. */
  protected abstract boolean isLate(E failure);

  /** Returns the exception to throw when there is no password to try. */
  protected abstract E refusal(String message);

  /**
   * Runs requests on the persistent connection, and reconnects if it is missing or broken. Any
   * failure closes the connection.
   *
   * @param connectTimeout the timeout for {@link #open}
   * @param requestTimeout the timeout passed to {@link #bound}
   */
  public final <T, X extends Exception> T use(
      Instance instance, Duration connectTimeout, Duration requestTimeout, Use<S, T, E, X> use)
      throws E, X {
    lock.lock();
    boolean succeeded = false;
    try {
      T result = useWithReconnect(instance, connectTimeout, requestTimeout, use);
      succeeded = true;
      return result;
    } finally {
      if (!succeeded) {
        close();
      }
      lock.unlock();
    }
  }

  private <T, X extends Exception> T useWithReconnect(
      Instance instance, Duration connectTimeout, Duration requestTimeout, Use<S, T, E, X> use)
      throws E, X {
    S session = connection;
    if (session != null) {
      try {
        bound(session, requestTimeout);
        return use.of(session);
      } catch (Exception e) {
        if (!failureType.isInstance(e) || isLate(failureType.cast(e))) {
          throw e;
        }
        // An idle timeout or a restart closed it, which says nothing about the server's current
        // state.
        close();
      }
    }
    S fresh = connect(instance, connectTimeout);
    connection = fresh;
    bound(fresh, requestTimeout);
    return use.of(fresh);
  }

  private S connect(Instance instance, Duration timeout) throws E {
    E refused =
        refusal("the Secret has no password for an account that may read the server's state");
    for (Account account : users) {
      String user = instance.user(account);
      Optional<Password> password = accounts.password(user);
      if (password.isPresent()) {
        try {
          return open(instance, user, password.get(), timeout);
        } catch (Exception e) {
          if (!failureType.isInstance(e) || !keepsOut(failureType.cast(e))) {
            throw e;
          }
          refused = failureType.cast(e);
        }
      }
    }
    throw refused;
  }

  /** Closes the connection. The next use reconnects. */
  @Override
  public final void close() {
    lock.lock();
    try (S _ = connection) {
      connection = null;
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
