package io.upm.hub.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.jdbi.v3.core.ConnectionFactory;
import org.jdbi.v3.core.Handle;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteDataSource;

/** A store in a SQLite file. */
final class SqliteBackend implements StoreBackend {
  private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration MAINTENANCE_LOCK_TIMEOUT = Duration.ofSeconds(30);

  private final DataSource source;
  private final StoreConnections connections;

  /** Creates the file if it doesn't exist. */
  SqliteBackend(Path file) {
    restrictToOwner(file.toAbsolutePath());
    var config = new SQLiteConfig();
    config.setJournalMode(SQLiteConfig.JournalMode.WAL);
    config.setSynchronous(SQLiteConfig.SynchronousMode.FULL);
    config.setTransactionMode(SQLiteConfig.TransactionMode.IMMEDIATE);
    config.setBusyTimeout((int) LOCK_TIMEOUT.toMillis());
    config.enforceForeignKeys(true);
    var sqlite = new SQLiteDataSource(config);
    sqlite.setUrl("jdbc:sqlite:" + file.toAbsolutePath().toUri());
    source = sqlite;
    connections = new StoreConnections(source);
  }

  private static void restrictToOwner(Path file) {
    try {
      Files.createDirectories(file.getParent());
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
  }

  @Override
  public void migrate() {
    try (Handle handle = openForMaintenance()) {
      if (SqliteFence.isSet(handle)) {
        throw new NotReady(
            "The SQLite file is read-only, because \"upm hub migrate\" has moved its data to MySQL."
                + " Set the chart value hub.store to mysql, or replace the data with \"upm hub"
                + " restore\".");
      }
    }
    upgradeTables();
  }

  @Override
  public void migrateForRestore() {
    upgradeTables();
  }

  static boolean isIntact(Handle handle) {
    return handle.select("PRAGMA integrity_check(1)").mapTo(String.class).one().equals("ok");
  }

  @Override
  public ConnectionFactory maintenance() {
    return () -> {
      Connection connection = source.getConnection();
      connection
          .unwrap(SQLiteConnection.class)
          .setBusyTimeout((int) MAINTENANCE_LOCK_TIMEOUT.toMillis());
      return connection;
    };
  }

  private void upgradeTables() {
    Flyway.configure().dataSource(source).locations("classpath:migrations").load().migrate();
  }

  @Override
  public ConnectionFactory readers() {
    return connections;
  }

  @Override
  public ConnectionFactory writer() {
    return connections;
  }

  @Override
  public boolean isRemote() {
    return false;
  }

  @Override
  public Duration lockTimeout() {
    return LOCK_TIMEOUT;
  }

  @Override
  public void discardConnections(SQLException failure) {
    connections.closeIdle();
  }

  @Override
  public String advice() {
    return "Check the hub's log, and the free space on its volume.";
  }

  @Override
  public void close() {
    connections.close();
  }
}
