package io.upm.plugin.mysql.backup;

import java.time.Instant;

/**
 * A transaction in a binary log.
 *
 * @param gtid its GTID
 * @param time its original commit time
 */
record Committed(String gtid, Instant time) {}
