package io.upm.hub.store;

import io.upm.hub.api.ApiProblem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.statement.StatementExceptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteDataSource;

/**
 * The hub's SQL database. Every method throws the {@link ApiProblem} {@code STORE_UNAVAILABLE} if
 * the database fails. Calls must not be nested, because each takes a connection of its own.
 *
 * <p>Statements must run unchanged on SQLite and MySQL 8, with several replicas of the hub: ids are
 * UUIDv7 as text, times are milliseconds, names are in lower case, and there are no upserts or JSON
 * operators. A row is claimed by a conditional statement, or by its unique key.
 */
public final class HubDatabase implements AutoCloseable {
  public static final String FILE_NAME = "hub.db";

  private static final Logger LOG = LoggerFactory.getLogger(HubDatabase.class);
  private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(2);
  private static final int SQLITE_CONSTRAINT = 19;

  private final StoreConnections connections;
  private final Jdbi jdbi;
  private final HubReplicas replicas = new HubReplicas();
  private final CompletableFuture<Void> migrated;

  /** SQLite has one writer. Waiting here is fair, and doesn't block a carrier thread. */
  private final ReentrantLock writer = new ReentrantLock(/* fair= */ true);

  private HubDatabase(DataSource source) {
    migrated =
        CompletableFuture.runAsync(
            () -> migrate(source), task -> Thread.ofPlatform().name("migration").start(task));
    connections = new StoreConnections(source);
    jdbi = Jdbi.create(connections);
    // The default message has the statement's arguments.
    jdbi.getConfig(StatementExceptions.class)
        .setMessageRendering(StatementExceptions.MessageRendering.NONE);
  }

  /** Opens or creates the SQLite file, and migrates it in the background. */
  public static HubDatabase open(Path directory) {
    Path file = directory.resolve(FILE_NAME);
    try {
      Files.createDirectories(directory);
      var ownerOnly = PosixFilePermissions.fromString("rw-------");
      if (!Files.exists(file)) {
        Files.createFile(file, PosixFilePermissions.asFileAttribute(ownerOnly));
      }
      // SQLite gives its WAL the mode of this file.
      Files.setPosixFilePermissions(file, ownerOnly);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "The hub can't write its store %s. Set UPM_HUB_DATA to a writable folder."
              .formatted(file),
          e);
    }
    var config = new SQLiteConfig();
    config.setJournalMode(SQLiteConfig.JournalMode.WAL);
    config.setSynchronous(SQLiteConfig.SynchronousMode.FULL);
    config.setTransactionMode(SQLiteConfig.TransactionMode.IMMEDIATE);
    config.setBusyTimeout((int) LOCK_TIMEOUT.toMillis());
    config.enforceForeignKeys(true);
    var source = new SQLiteDataSource(config);
    source.setUrl("jdbc:sqlite:" + file.toAbsolutePath().toUri());
    return new HubDatabase(source);
  }

  private static void migrate(DataSource source) {
    Flyway.configure().dataSource(source).locations("classpath:migrations").load().migrate();
  }

  public HubReplicas replicas() {
    return replicas;
  }

  public boolean isMigrated() {
    return migrated.isDone() && !migrated.isCompletedExceptionally();
  }

  /** Waits for the migrations, and throws if they have failed. */
  public void awaitMigration() {
    try {
      migrated.join();
    } catch (CompletionException e) {
      throw new IllegalStateException(
          "The hub can't open or migrate its store: " + e.getMessage(), e);
    }
  }

  /** Runs queries without a transaction. */
  public <T> T read(Function<Handle, T> queries) {
    awaitMigration();
    try {
      return jdbi.withHandle(queries::apply);
    } catch (JdbiException e) {
      throw problemOf(e);
    }
  }

  /**
   * Runs a transaction, which any exception rolls back.
   *
   * @throws ApiProblem with the reason {@code CONFLICT} if it violates a key
   */
  public <T> T write(Function<Handle, T> transaction) {
    awaitMigration();
    lockWriter();
    try {
      return jdbi.inTransaction(transaction::apply);
    } catch (JdbiException e) {
      throw problemOf(e);
    } finally {
      writer.unlock();
    }
  }

  /** Like {@link #write}, without a result. */
  public void change(Consumer<Handle> transaction) {
    var _ =
        write(handle -> {
          transaction.accept(handle);
          return true;
        });
  }

  private void lockWriter() {
    try {
      if (writer.tryLock(LOCK_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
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
    LOG.warn("The store has failed: {}", failure.getMessage());
    connections.closeIdle();
    return unavailable();
  }

  private static boolean violatesKey(SQLException failure) {
    return failure.getErrorCode() == SQLITE_CONSTRAINT
        || String.valueOf(failure.getSQLState()).startsWith("23");
  }

  private static ApiProblem unavailable() {
    return new ApiProblem(
        ApiProblem.Reason.STORE_UNAVAILABLE,
        "The hub can't use its store, so it refuses logins and changes. Databases are not"
            + " affected. Check the hub's log, and the free space on its volume.");
  }

  @Override
  public void close() {
    migrated.exceptionally(_ -> null).join();
    connections.close();
  }
}
