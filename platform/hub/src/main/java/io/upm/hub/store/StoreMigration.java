package io.upm.hub.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;

/**
 * Moves the data from SQLite to a MySQL that has never been used.
 *
 * <p>At most one of the two is writable at any time. SQLite is fenced before it is copied. MySQL
 * gets the data and its generation in one transaction, and hubs wait until it has a generation. The
 * fence is removed only if that transaction has certainly not committed. So a migration that is
 * interrupted at any point can be repeated.
 */
public final class StoreMigration {
  private static final String GENERATION_PREFIX = "migration-";
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  /** The parts of a migration that know the other packages' tables. */
  public interface Steps {
    /** Lets the changes that are in progress on SQLite finish, and refuses new ones. */
    void drain(Handle sqlite);

    /** Checks the copy before it is committed. */
    void verify(StoreArchive source, Handle mysql);
  }

  private final StoreSettings target;
  private final StoreSettings source;
  private final Steps steps;
  private final Consumer<String> progress;

  /**
   * @param store names both the SQLite file's folder and the MySQL server
   */
  public StoreMigration(StoreSettings store, Steps steps, Consumer<String> progress) {
    this.target = store;
    this.source = StoreSettings.sqlite(store.directory());
    this.steps = steps;
    this.progress = progress;
  }

  /**
   * Returns the number of moved rows, or nothing if an earlier migration has moved them.
   *
   * @param timeout how long to wait for MySQL
   */
  public OptionalLong run(Duration timeout) {
    if (target.mysql().isEmpty()) {
      throw new MaintenanceFailure("The hub has no MySQL. Set the chart value hub.replicas to 2.");
    }
    if (!Files.exists(source.sqliteFile())) {
      throw new MaintenanceFailure(
          "The volume has no %s. To start without data, delete the hub's PVC."
              .formatted(HubDatabase.FILE_NAME));
    }
    try (FileChannel lock =
            FileChannel.open(
                source.directory().resolve("migration.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        StoreBackend mysql = target.openBackend();
        var sqlite = new SqliteBackend(source.sqliteFile())) {
      if (lock.tryLock() == null) {
        throw new MaintenanceFailure("Another migration is running. Try again when it has ended.");
      }
      awaitTables(mysql, timeout);
      try (Handle from = sqlite.openForMaintenance();
          Handle to = mysql.openForMaintenance()) {
        return to.inTransaction(_ -> move(from, to));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void awaitTables(StoreBackend mysql, Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    for (String reported = ""; ; LockSupport.parkNanos(RETRY_INTERVAL.toNanos())) {
      try {
        mysql.migrate();
        return;
      } catch (StoreBackend.NotReady e) {
        String reason = String.valueOf(e.getMessage());
        if (System.nanoTime() - deadline >= 0) {
          throw new MaintenanceFailure("Nothing was moved. " + reason);
        }
        if (!reason.equals(reported)) {
          progress.accept("The migration is waiting. " + reason);
        }
        reported = reason;
      }
    }
  }

  private OptionalLong move(Handle sqlite, Handle mysql) {
    StoreTransactions.lockStore(mysql);
    String generation = StoreTransactions.readGeneration(mysql);
    if (generation.startsWith(GENERATION_PREFIX) && SqliteFence.isSet(sqlite)) {
      return OptionalLong.empty();
    }
    if (!generation.isEmpty()) {
      throw new MaintenanceFailure(
          "The hub's MySQL already has data, so nothing was moved. To replace them with a backup,"
              + " run \"upm hub restore\".");
    }
    try {
      steps.drain(sqlite);
      SqliteFence.refuseAllWrites(sqlite);
      progress.accept("The SQLite file is now read-only, and is being copied.");
      try (StoreArchive snapshot = StoreArchive.of(source, Instant.now())) {
        long rows = StoreRestore.load(snapshot, mysql, target.key());
        steps.verify(snapshot, mysql);
        StoreTransactions.writeGeneration(mysql, GENERATION_PREFIX + UUID.randomUUID());
        return OptionalLong.of(rows);
      }
    } catch (RuntimeException e) {
      SqliteFence.remove(sqlite);
      throw new MaintenanceFailure(
          "Nothing was moved, and the SQLite file is writable again. "
              + StoreTransactions.describe(e));
    }
  }
}
