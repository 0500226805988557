package io.upm.plugin.mysql.simulation;

import java.time.Instant;

/**
 * One committed row.
 *
 * @param row the row that the client wrote
 * @param origin the originating server, identified by the number of its data directory
 * @param number the sequence number, which forms the GTID with the origin, whatever the row is
 * @param serverId the originating {@code server_id}, by which a replica recognizes its own events
 * @param at the commit time
 */
record Transaction(int row, int origin, int number, int serverId, Instant at) {
  /** The value of {@code row} for a transaction that wrote no row. */
  static final int NONE = -1;

  /** Returns the same transaction as committed directly on another server. */
  Transaction from(int otherId) {
    return new Transaction(row, origin, number, otherId, at);
  }
}
