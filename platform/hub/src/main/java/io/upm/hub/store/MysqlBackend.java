package io.upm.hub.store;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.jdbi.v3.core.ConnectionFactory;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;

/** A store on the source of a replicated MySQL, behind an address that follows failovers. */
final class MysqlBackend implements StoreBackend {
  /** Compares as SQLite does: case and trailing blanks count. */
  static final String COLLATION = "utf8mb4_0900_bin";

  private static final Duration STATEMENT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration MAINTENANCE_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration CONNECTION_LIFETIME = Duration.ofMinutes(10);

  /** A replica that is lost within a transaction blocks the others for this long. */
  private static final Duration WRITER_IDLE_TIMEOUT = Duration.ofSeconds(10);

  private static final int MAX_READERS = 6;

  /** The errors of a server that is read-only, because it is no longer the source. */
  private static final Set<Integer> READ_ONLY_ERRORS = Set.of(1290, 1792, 1836);

  private final StoreSettings.Mysql settings;
  private final MysqlSource maintenance;
  private final HikariDataSource readers;
  private final HikariDataSource writer;

  MysqlBackend(StoreSettings.Mysql settings) {
    this.settings = settings;
    maintenance = new MysqlSource(settings, MAINTENANCE_TIMEOUT, MAINTENANCE_TIMEOUT);
    readers = pool("readers", MAX_READERS, CONNECTION_LIFETIME.multipliedBy(2));
    writer = pool("writer", 1, WRITER_IDLE_TIMEOUT);
  }

  private HikariDataSource pool(String name, int size, Duration idleTimeout) {
    var config = new HikariConfig();
    config.setPoolName(name);
    config.setDataSource(new MysqlSource(settings, STATEMENT_TIMEOUT, idleTimeout));
    config.setMaximumPoolSize(size);
    config.setMinimumIdle(0);
    config.setIdleTimeout(CONNECTION_LIFETIME.toMillis() / 2);
    config.setMaxLifetime(CONNECTION_LIFETIME.toMillis());
    config.setConnectionTimeout(MysqlSource.CONNECT_TIMEOUT.toMillis());
    config.setValidationTimeout(MysqlSource.CONNECT_TIMEOUT.toMillis() / 3);
    config.setInitializationFailTimeout(-1);
    return new HikariDataSource(config);
  }

  @Override
  public void migrate() {
    try (Handle handle = openForMaintenance()) {
      // Closing the connection releases the lock.
      if (handle.select("SELECT GET_LOCK(DATABASE(), 10)").mapTo(Integer.class).one() != 1) {
        throw new NotReady("Another replica is upgrading the tables.");
      }
      if (!COLLATION.equals(
          handle.select("SELECT @@collation_database").mapTo(String.class).one())) {
        handle.execute("ALTER DATABASE CHARACTER SET utf8mb4 COLLATE " + COLLATION);
      }
      migrateOrStartAgain(handle);
    } catch (JdbiException e) {
      throw notReady(e);
    }
  }

  /** MySQL can't roll back DDL, so an interrupted first start leaves some of the tables. */
  private void migrateOrStartAgain(Handle handle) {
    try {
      Flyway.configure().dataSource(maintenance).locations("classpath:migrations").load().migrate();
    } catch (FlywayException e) {
      List<String> tables = StoreTables.namesIn(handle);
      if (wasNeverUsed(handle, tables)) {
        handle.execute("SET foreign_key_checks = 0");
        handle.execute("DROP TABLE " + String.join(", ", tables));
      }
      throw notReady(e);
    }
  }

  private static boolean wasNeverUsed(Handle handle, List<String> tables) {
    return tables.contains(StoreTables.HISTORY)
        && (!tables.contains("store_state") || StoreTransactions.readGeneration(handle).isEmpty())
        // A migration may insert one row.
        && tables.stream()
            .filter(table -> !table.equals(StoreTables.HISTORY))
            .allMatch(table -> StoreTables.countRows(handle, table) <= 1);
  }

  private NotReady notReady(RuntimeException failure) {
    return new NotReady(
        "MySQL at %s:%d can't be used: %s. %s"
            .formatted(
                settings.host(), settings.port(), StoreTransactions.describe(failure), advice()));
  }

  @Override
  public ConnectionFactory readers() {
    return readers::getConnection;
  }

  @Override
  public ConnectionFactory writer() {
    return writer::getConnection;
  }

  @Override
  public ConnectionFactory maintenance() {
    return maintenance::getConnection;
  }

  @Override
  public boolean isRemote() {
    return true;
  }

  @Override
  public Duration lockTimeout() {
    return STATEMENT_TIMEOUT.dividedBy(2);
  }

  @Override
  public void discardConnections(SQLException failure) {
    if (READ_ONLY_ERRORS.contains(failure.getErrorCode())
        || String.valueOf(failure.getSQLState()).startsWith("08")) {
      readers.getHikariPoolMXBean().softEvictConnections();
      writer.getHikariPoolMXBean().softEvictConnections();
    }
  }

  @Override
  public String advice() {
    return "If this lasts for more than a minute, run \"upm status upm-hub-store\" in the hub's"
        + " namespace.";
  }

  @Override
  public void close() {
    writer.close();
    readers.close();
  }
}
