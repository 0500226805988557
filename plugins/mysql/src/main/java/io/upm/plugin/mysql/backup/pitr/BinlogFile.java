package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.mysql.client.GtidSet;

/**
 * A binary log file.
 *
 * @param name its name without a directory
 * @param bytes its size
 * @param previous the transactions of all earlier files, including purged ones. Transactions that
 *     came from a clone or a restore are not included.
 */
record BinlogFile(String name, long bytes, GtidSet previous) {}
