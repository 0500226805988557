package io.upm.plugin.postgresql.replication;

import java.util.Map;
import java.util.Optional;

/**
 * A logical replication slot from which a consumer can continue.
 *
 * @param failsOver on a primary, whether standbys copy it; on a standby, whether it is such a copy
 * @param active whether a process is using it
 */
record LogicalSlot(String name, boolean failsOver, boolean active) {

  /**
   * Reads a row of pg_replication_slots, whose columns depend on the major version. A standby's
   * copy is temporary until the consumer has passed the oldest position that the standby can
   * decode. A promotion drops it until then.
   */
  static Optional<LogicalSlot> ifUsable(Map<String, String> row) {
    boolean usable =
        "logical".equals(row.get("slot_type"))
            && !"t".equals(row.get("temporary"))
            && !"t".equals(row.get("conflicting"))
            && !"lost".equals(row.get("wal_status"))
            && row.getOrDefault("invalidation_reason", "").isEmpty();
    return usable
        ? Optional.of(
            new LogicalSlot(
                row.getOrDefault("slot_name", ""),
                "t".equals(row.get("failover")) && "t".equals(row.get("synchronizes")),
                "t".equals(row.get("active"))))
        : Optional.empty();
  }

  String dropStatement() {
    return "SELECT pg_drop_replication_slot('%s')".formatted(name);
  }
}
