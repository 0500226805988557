package io.upm.hub.store;

import io.upm.hub.api.ApiProblem;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jdbi.v3.core.ConnectionFactory;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.statement.StatementExceptions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs queries and transactions, and turns their failures into {@link ApiProblem}s.
 *
 * <p>Transactions are serial across all replicas. SQLite has one writer anyway. On MySQL, each
 * first locks the same row, so there are no deadlocks, and each sees all earlier commits. It also
 * inserts its id, so that it can find out whether it has committed if the connection breaks.
 */
final class StoreTransactions {
  static final ApiProblem UNKNOWN_OUTCOME =
      new ApiProblem(
          ApiProblem.Reason.STORE_UNAVAILABLE,
          "The hub has lost the connection to its store during a commit, so the change may have"
              + " been made. When the store is back, check that before you try again.");

  private static final Logger LOG = LoggerFactory.getLogger(StoreTransactions.class);
  private static final int SQLITE_CONSTRAINT = 19;
  private static final int KEPT_COMMITS = 20_000;

  /** Longer than a failover of MySQL, and shorter than the timeouts of most proxies. */
  private static final Duration RESOLUTION_TIMEOUT = Duration.ofSeconds(25);

  private static final Duration RESOLUTION_INTERVAL = Duration.ofMillis(250);

  /** A transaction's result, once all of its statements have run and only the commit remains. */
  private static final class Attempt<T> {
    final String id = UUID.randomUUID().toString();
    @Nullable Result<T> result;
  }

  private record Result<T>(T value) {}

  private final StoreBackend backend;
  private final Jdbi readers;
  private final Jdbi writer;

  /** Waiting here is fair, and doesn't block a carrier thread. */
  private final ReentrantLock writing = new ReentrantLock(/* fair= */ true);

  private volatile String generation = "";
  private volatile String lastFailure = "";
  private volatile boolean closed;

  StoreTransactions(StoreBackend backend) {
    this.backend = backend;
    this.readers = jdbiOf(backend.readers());
    this.writer = jdbiOf(backend.writer());
  }

  static Jdbi jdbiOf(ConnectionFactory connections) {
    Jdbi jdbi = Jdbi.create(connections);
    // The default message has the statement's arguments.
    jdbi.getConfig(StatementExceptions.class)
        .setMessageRendering(StatementExceptions.MessageRendering.NONE);
    return jdbi;
  }

  static void lockStore(Handle handle) {
    handle.execute("UPDATE store_state SET commits = commits + 1 WHERE id = 1");
  }

  static String readGeneration(Handle handle) {
    return handle.select("SELECT generation FROM store_state").mapTo(String.class).one();
  }

  static void writeGeneration(Handle handle, String generation) {
    handle.execute("UPDATE store_state SET generation = ?", generation);
  }

  /** From now on, transactions are refused unless the store has this generation. */
  void requireGeneration(String expected) {
    generation = expected;
  }

  boolean isReplaced(Handle handle) {
    return !generation.isEmpty() && !generation.equals(readGeneration(handle));
  }

  <T> T read(Function<Handle, T> queries) {
    try {
      return readers.withHandle(queries::apply);
    } catch (JdbiException e) {
      throw problemOf(e);
    }
  }

  void change(Consumer<Handle> transaction) {
    var _ =
        write(handle -> {
          transaction.accept(handle);
          return true;
        });
  }

  <T> T write(Function<Handle, T> transaction) {
    var attempt = new Attempt<T>();
    try {
      return runSerially(handle -> {
        T value = transaction.apply(handle);
        if (backend.isRemote()) {
          handle.execute(
              "INSERT INTO store_commits (seq, id) SELECT commits, ? FROM store_state", attempt.id);
          attempt.result = new Result<>(value);
        }
        return value;
      });
    } catch (JdbiException e) {
      ApiProblem problem = problemOf(e);
      if (attempt.result != null && hasCommitted(attempt.id)) {
        return attempt.result.value();
      }
      throw problem;
    }
  }

  private <T> T runSerially(Function<Handle, T> transaction) {
    lockWriter();
    try {
      return writer.inTransaction(handle -> {
        if (backend.isRemote()) {
          lockStore(handle);
        }
        if (isReplaced(handle)) {
          throw new ApiProblem(
              ApiProblem.Reason.STORE_UNAVAILABLE,
              "The hub's data were restored from a backup, so it is restarting. Try again in a"
                  + " minute.");
        }
        return transaction.apply(handle);
      });
    } finally {
      writing.unlock();
    }
  }

  /**
   * Asks in a transaction of its own. Its lock waits for a commit that is still in progress, and
   * its commit proves that the server is the current source.
   */
  private boolean hasCommitted(String id) {
    long deadline = System.nanoTime() + RESOLUTION_TIMEOUT.toNanos();
    while (!closed && System.nanoTime() - deadline < 0) {
      try {
        return runSerially(handle ->
            handle
                .select("SELECT seq FROM store_commits WHERE id = ?", id)
                .mapTo(Long.class)
                .findOne()
                .isPresent());
      } catch (JdbiException e) {
        onFailure(e);
      } catch (ApiProblem e) {
        LOG.debug("The outcome of a commit is still unknown: {}", e.detail());
      }
      try {
        Thread.sleep(RESOLUTION_INTERVAL);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        break;
      }
    }
    throw UNKNOWN_OUTCOME;
  }

  static void pruneCommits(Handle handle) {
    long commits = handle.select("SELECT commits FROM store_state").mapTo(Long.class).one();
    handle.execute("DELETE FROM store_commits WHERE seq < ?", commits - KEPT_COMMITS);
  }

  private void lockWriter() {
    try {
      if (writing.tryLock(backend.lockTimeout().toMillis(), TimeUnit.MILLISECONDS)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw unavailable();
  }

  private ApiProblem problemOf(JdbiException failure) {
    if (failure.getCause() instanceof SQLException cause && violatesKey(cause)) {
      return ApiProblem.conflict(
          "Another request has changed the same object at the same time. Try again.");
    }
    onFailure(failure);
    return unavailable();
  }

  /** An outage fails many statements in the same way, which is logged once. */
  private void onFailure(JdbiException failure) {
    String message = describe(failure);
    if (!closed && !message.equals(lastFailure)) {
      LOG.warn("The store has failed: {}", message);
    }
    lastFailure = message;
    if (failure.getCause() instanceof SQLException cause) {
      backend.discardConnections(cause);
    }
  }

  void onRecovery() {
    lastFailure = "";
  }

  /** Returns the message of the innermost SQL exception, without a connection's number. */
  static String describe(Throwable failure) {
    Throwable innermost = failure;
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof SQLException) {
        innermost = cause;
      }
    }
    return String.valueOf(innermost.getMessage())
        .replaceAll("\\(conn=-?\\d+\\) | after \\d+ms.*", "");
  }

  private static boolean violatesKey(SQLException failure) {
    return failure.getErrorCode() == SQLITE_CONSTRAINT
        || String.valueOf(failure.getSQLState()).startsWith("23");
  }

  ApiProblem unavailable() {
    return new ApiProblem(
        ApiProblem.Reason.STORE_UNAVAILABLE,
        "The hub can't use its store, so it refuses logins and changes. Databases are not"
            + " affected. "
            + backend.advice());
  }

  void close() {
    closed = true;
    backend.close();
  }
}
