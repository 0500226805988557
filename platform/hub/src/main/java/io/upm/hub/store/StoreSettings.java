package io.upm.hub.store;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Where the hub's data are.
 *
 * @param directory has the SQLite file and its encryption key, unless there is a MySQL server
 */
public record StoreSettings(Path directory, Optional<Mysql> mysql) {
  /**
   * A database on a MySQL server.
   *
   * @param passwordFile is read for each new connection, as is {@code caFile}
   * @param keyFile has the encryption key that all replicas share
   */
  public record Mysql(
      String host,
      int port,
      String database,
      String user,
      Path passwordFile,
      Path caFile,
      Path keyFile) {}

  public static StoreSettings sqlite(Path directory) {
    return new StoreSettings(directory, Optional.empty());
  }

  Path sqliteFile() {
    return directory.resolve(HubDatabase.FILE_NAME);
  }

  StoreBackend openBackend() {
    return mysql
        .<StoreBackend>map(MysqlBackend::new)
        .orElseGet(() -> new SqliteBackend(sqliteFile()));
  }

  StoreEncryptionKey key() {
    return mysql
        .map(server -> StoreEncryptionKey.read(server.keyFile()))
        .orElseGet(() -> StoreEncryptionKey.inDirectory(directory));
  }
}
