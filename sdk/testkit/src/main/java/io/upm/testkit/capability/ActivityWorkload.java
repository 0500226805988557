package io.upm.testkit.capability;

import io.upm.testkit.engine.TestUnit;
import java.util.Optional;

/** What the contract of the activity needs: the sessions of clients. */
public interface ActivityWorkload extends Workload {
  /** A client, which stays connected until it is closed. */
  interface Session extends AutoCloseable {
    /** Returns the first cell of its row in the activity's tables. */
    String id();

    /** Whether the server still has the session. It is called only while it runs no statement. */
    boolean isConnected();

    /** Whether a statement of it is still running or waiting. */
    default boolean isBusy() {
      return false;
    }

    /** If this is false, the check of the session actions is skipped. */
    default boolean canBeInterrupted() {
      return true;
    }

    @Override
    void close();
  }

  /**
   * Opens a session, and runs a statement that the activity will show. If the engine has locks, the
   * session keeps one. Several such sessions must not block each other.
   *
   * @param literal letters to use as a value in that statement
   */
  Session openSession(TestUnit unit, String literal) throws Exception;

  /**
   * Opens a session, and starts a statement that waits for the lock of the session with this
   * literal. Returns empty if the engine has no locks.
   */
  default Optional<Session> openBlockedSession(TestUnit unit, String literal) throws Exception {
    return Optional.empty();
  }

  /** Whether the tables have users' data at all, such as the text of statements. */
  default boolean showsLiterals() {
    return true;
  }
}
