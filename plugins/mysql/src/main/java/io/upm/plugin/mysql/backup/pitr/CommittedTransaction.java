package io.upm.plugin.mysql.backup.pitr;

import java.time.Instant;

/**
 * A transaction in a binary log.
 *
 * @param gtid its GTID
 * @param time its original commit time
 */
record CommittedTransaction(String gtid, Instant time) {}
