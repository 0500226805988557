package io.upm.plugin.mysql.dump;

import io.upm.spi.instance.Instance;
import java.util.List;

/**
 * The overrides with which a server loads a dump as the original had it, whatever its own rules for
 * new tables and sessions are.
 */
public final class LoadRules {
  private static final long MEMORY_TABLE_BYTES = 1L << 36;

  /** The options of a private server that loads a dump or replays logs. */
  public static final List<String> SERVER_OPTIONS =
      List.of(
          // These would silently change a table's columns, engine or row format.
          "--loose-sql-generate-invisible-primary-key=OFF",
          "--explicit-defaults-for-timestamp=ON",
          "--disabled-storage-engines=",
          "--innodb-file-per-table=ON",
          // These would refuse a long index, a foreign key or rows.
          "--innodb-default-row-format=DYNAMIC",
          "--loose-restrict-fk-on-non-standard-key=OFF",
          "--max-heap-table-size=" + MEMORY_TABLE_BYTES,
          "--transaction-read-only=OFF",
          // These would disconnect the client at a commit, or during a slow download.
          "--completion-type=NO_CHAIN",
          "--wait-timeout=1728000",
          "--net-read-timeout=86400");

  /**
   * Without autocommit, the rows after a dump's last DDL statement would silently be rolled back.
   */
  private static final String SESSION =
      "SET autocommit = ON, completion_type = NO_CHAIN, transaction_read_only = OFF, wait_timeout = 1728000, net_read_timeout = 86400,"
          + " sql_require_primary_key = OFF, explicit_defaults_for_timestamp = ON /*!80030 , sql_generate_invisible_primary_key = OFF */";

  /** The binary log doesn't carry these, so a replica would stop at what they allow. */
  private static final String WITHOUT_REPLICAS =
      ", innodb_strict_mode = OFF, max_heap_table_size = " + MEMORY_TABLE_BYTES;

  private LoadRules() {}

  /** Returns the first statement of a client that loads a dump into a running server. */
  public static String initCommand(Instance instance) {
    return instance.peers().size() > 1 ? SESSION : SESSION + WITHOUT_REPLICAS;
  }
}
