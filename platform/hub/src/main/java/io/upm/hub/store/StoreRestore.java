package io.upm.hub.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * Replaces a store's data with those of an archive, in one transaction. It also changes the store's
 * generation, so a replica that is still running can't write to the restored data.
 */
public final class StoreRestore {
  private StoreRestore() {}

  /**
   * Returns the number of restored rows.
   *
   * @param beforeLoad reads the data that are about to be replaced
   * @param beforeCommit checks and adjusts the restored data
   */
  public static long replace(
      StoreSettings store,
      StoreArchive archive,
      Consumer<Handle> beforeLoad,
      Consumer<Handle> beforeCommit) {
    if (store.mysql().isEmpty() && isDamaged(store.sqliteFile())) {
      moveAside(store.sqliteFile());
    }
    try (StoreBackend target = store.openBackend()) {
      target.migrateForRestore();
      try (Handle handle = target.openForMaintenance()) {
        return handle.inTransaction(_ -> {
          if (store.mysql().isEmpty()) {
            SqliteFence.remove(handle);
          }
          StoreTransactions.writeGeneration(handle, UUID.randomUUID().toString());
          beforeLoad.accept(handle);
          long rows = load(archive, handle, store.key());
          beforeCommit.accept(handle);
          return rows;
        });
      }
    }
  }

  static long load(StoreArchive archive, Handle target, StoreEncryptionKey keyOfTarget) {
    target.execute("DELETE FROM store_replicas");
    new HubSecrets(keyOfTarget).storeRestoredKeys(target, archive.keys());
    return archive.use(source -> StoreTables.replaceData(source, target));
  }

  private static boolean isDamaged(Path file) {
    try (var store = new SqliteBackend(file);
        Handle handle = store.openForMaintenance()) {
      return !SqliteBackend.isIntact(handle);
    } catch (JdbiException e) {
      if (e.getCause() instanceof SQLiteException cause
          && List.of(SQLiteErrorCode.SQLITE_NOTADB.code, SQLiteErrorCode.SQLITE_CORRUPT.code)
              .contains(cause.getErrorCode())) {
        return true;
      }
      throw e;
    }
  }

  /** A specialist may still get newer rows out of the file. */
  private static void moveAside(Path file) {
    String name = "%s.damaged-%d".formatted(file, Instant.now().getEpochSecond());
    try {
      for (String suffix : List.of("-shm", "-wal", "")) {
        if (Files.exists(Path.of(file + suffix))) {
          Files.move(Path.of(file + suffix), Path.of(name + suffix));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
