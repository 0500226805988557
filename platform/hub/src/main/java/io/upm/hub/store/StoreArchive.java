package io.upm.hub.store;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.transaction.TransactionIsolationLevel;

/**
 * A consistent copy of either store, in a temporary SQLite file. Compressed with gzip, that file is
 * the backup. So the hub's migrations also upgrade old backups, and {@code sqlite3} can read them.
 */
public final class StoreArchive implements AutoCloseable {
  /** Only an archive has this table, with its time and its encryption keys. */
  private static final String INFO = "store_archive";

  private static final int BUFFER_BYTES = 1 << 16;

  private final Path folder;
  private final Path file;

  private StoreArchive() {
    try {
      folder = Files.createTempDirectory("upm-hub");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    file = folder.resolve(HubDatabase.FILE_NAME);
  }

  /** Takes a snapshot of a store, which may be in use and isn't changed. */
  public static StoreArchive of(StoreSettings store, Instant now) {
    var archive = new StoreArchive();
    try {
      List<StoreEncryptionKey> keys =
          store.mysql().isPresent() ? archive.copyMysql(store) : archive.copySqlite(store);
      archive.writeInfo(now, keys);
      return archive;
    } catch (RuntimeException e) {
      archive.close();
      throw e;
    }
  }

  private List<StoreEncryptionKey> copySqlite(StoreSettings store) {
    if (!Files.exists(store.sqliteFile())) {
      throw new MaintenanceFailure(
          "The hub has no data: %s is missing.".formatted(store.sqliteFile()));
    }
    try (var source = new SqliteBackend(store.sqliteFile());
        Handle handle = source.openForMaintenance()) {
      handle.execute("VACUUM INTO ?", file.toString());
    }
    try (var copy = new SqliteBackend(file);
        Handle handle = copy.openForMaintenance()) {
      SqliteFence.remove(handle);
      copy.migrate();
      // A hub from before encryption keys has none.
      return Files.exists(store.directory().resolve(StoreEncryptionKey.FILE_NAME))
          ? keysOf(store, handle)
          : List.of();
    }
  }

  private List<StoreEncryptionKey> copyMysql(StoreSettings store) {
    try (var copy = new SqliteBackend(file);
        StoreBackend source = store.openBackend();
        Handle from = source.openForMaintenance()) {
      copy.migrate();
      return from.inTransaction(
          TransactionIsolationLevel.REPEATABLE_READ,
          _ -> {
            if (!StoreTables.namesIn(from).contains("store_state")
                || StoreTransactions.readGeneration(from).isEmpty()) {
              throw new MaintenanceFailure(
                  "The hub's MySQL has no data yet. If they are still in SQLite, run \"upm hub"
                      + " migrate\" first.");
            }
            var _ = use(to -> to.inTransaction(_ -> StoreTables.replaceData(from, to)));
            return keysOf(store, from);
          });
    }
  }

  private static List<StoreEncryptionKey> keysOf(StoreSettings store, Handle handle) {
    var secrets = new HubSecrets(store.key());
    secrets.loadRestoredKeys(handle);
    return secrets.keys();
  }

  private void writeInfo(Instant now, List<StoreEncryptionKey> keys) {
    var _ =
        use(handle -> {
          handle.execute("CREATE TABLE " + INFO + " (name TEXT NOT NULL, value TEXT NOT NULL)");
          String insert = "INSERT INTO " + INFO + " VALUES (?, ?)";
          keys.forEach(key -> handle.execute(insert, "key", key.text()));
          return handle.execute(insert, "time", now.toString());
        });
  }

  /** Reads and checks a backup, and upgrades it to this version of the hub. */
  public static StoreArchive read(InputStream backup) {
    var archive = new StoreArchive();
    try (var content = new GZIPInputStream(backup, BUFFER_BYTES)) {
      Files.copy(content, archive.file);
      archive.requireIntact();
      try (var copy = new SqliteBackend(archive.file)) {
        copy.migrate();
      }
      return archive;
    } catch (IOException | RuntimeException e) {
      archive.close();
      throw new MaintenanceFailure(
          "The file is damaged, or isn't from \"upm hub backup\" (%s). Nothing was changed."
              .formatted(StoreTransactions.describe(e)));
    }
  }

  private void requireIntact() {
    if (!use(SqliteBackend::isIntact)) {
      throw new MaintenanceFailure("SQLite's integrity check has failed");
    }
    var _ = time();
  }

  public void writeTo(OutputStream backup) throws IOException {
    requireIntact();
    var compressed = new GZIPOutputStream(backup, BUFFER_BYTES);
    Files.copy(file, compressed);
    compressed.finish();
    compressed.flush();
  }

  public Instant time() {
    return Instant.parse(info("time").getFirst());
  }

  List<StoreEncryptionKey> keys() {
    return info("key").stream().map(StoreEncryptionKey::new).toList();
  }

  private List<String> info(String name) {
    return use(handle ->
        handle
            .select("SELECT value FROM " + INFO + " WHERE name = ?", name)
            .mapTo(String.class)
            .list());
  }

  /**
   * Reads or changes the copy. Closing the only connection moves the WAL into the file.
   *
   * @throws JdbiException if a statement fails
   */
  public <T> T use(Function<Handle, T> work) {
    try (var copy = new SqliteBackend(file);
        Handle handle = copy.openForMaintenance()) {
      return work.apply(handle);
    }
  }

  @Override
  public void close() {
    try (Stream<Path> files = Files.list(folder)) {
      for (Path each : files.toList()) {
        Files.delete(each);
      }
      Files.delete(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
