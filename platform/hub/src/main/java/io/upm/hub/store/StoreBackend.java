package io.upm.hub.store;

import java.sql.SQLException;
import java.time.Duration;
import org.jdbi.v3.core.ConnectionFactory;
import org.jdbi.v3.core.Handle;

/** What differs between SQLite and MySQL. */
interface StoreBackend extends AutoCloseable {
  /** The store can't be used yet. The message says why, and what the user can do. */
  final class NotReady extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NotReady(String message) {
      super(message);
    }
  }

  /**
   * Creates or upgrades the tables.
   *
   * @throws NotReady if a later attempt may succeed
   */
  void migrate();

  /** Like {@link #migrate}, also for a store that the hub refuses to run on. */
  default void migrateForRestore() {
    migrate();
  }

  ConnectionFactory readers();

  /** Returns a source of unpooled connections, with timeouts that suit a copy of all data. */
  ConnectionFactory maintenance();

  default Handle openForMaintenance() {
    return StoreTransactions.jdbiOf(maintenance()).open();
  }

  /** Returns the source of the connection that writes. One thread uses it at a time. */
  ConnectionFactory writer();

  /** Returns whether it is a server, which has concurrent writers and connections that break. */
  boolean isRemote();

  /** Returns how long a transaction waits for the earlier ones of this process. */
  Duration lockTimeout();

  /** Drops the connections whose state is unknown after a failure. */
  void discardConnections(SQLException failure);

  /** Returns a sentence with what to check when the store fails. */
  String advice();

  @Override
  void close();
}
