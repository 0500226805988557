package io.upm.plugin.mysql.backup;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.spi.store.BackupManifest;
import java.time.Instant;
import java.util.Optional;

/**
 * A stored backup: a full one, or the binary logs that continue another backup.
 *
 * @param place its location
 * @param manifest its manifest
 */
record Archived(Place place, BackupManifest manifest) {
  /** The position key for the GTID set that it continues from. */
  static final String GTID_BASE = "gtidBase";

  /** The position key for the commit time of its last transaction. */
  static final String LAST = "lastTransaction";

  /** The position key for the start of the recovery window. */
  static final String FROM = "recoverableFrom";

  /** The position key for the end of the recovery window. */
  static final String UNTIL = "recoverableUntil";

  static Archived of(FoundBackup found) {
    return new Archived(found.place(), found.manifest());
  }

  /** Whether it contains all data. */
  boolean isFull() {
    return isOf(LogicalBackup.NAME) || isPhysical();
  }

  /** Whether it is a copy of the server's files. */
  boolean isPhysical() {
    return isOf(PhysicalBackup.NAME);
  }

  boolean isLink() {
    return isOf(BinlogBackup.NAME);
  }

  /** Whether it is a backup of one database, which is no part of a recovery chain. */
  boolean isPart() {
    return isOf(Part.METHOD);
  }

  private boolean isOf(String method) {
    return manifest.engine().equals(MysqlEngine.DESCRIPTOR.engine())
        && manifest.method().equals(method);
  }

  /** Returns the transactions that a restore yields. A physical backup may contain more. */
  GtidSet gtids() {
    return GtidSet.parse(said(LogicalBackup.GTID_SET));
  }

  /** Returns all transactions that a restore may yield. */
  GtidSet most() {
    String atEnd = said(PhysicalBackup.GTIDS_AT_END);
    return atEnd.isEmpty() ? gtids() : gtids().plus(GtidSet.parse(atEnd));
  }

  /** Returns the transactions that must be restored before this backup. */
  GtidSet base() {
    return GtidSet.parse(said(GTID_BASE));
  }

  /** Returns the commit time of its last transaction, or empty if it has none of its own. */
  Optional<Instant> last() {
    return Optional.of(said(LAST)).filter(text -> !text.isEmpty()).map(Instant::parse);
  }

  /** Returns the start of the recovery window. */
  Instant from() {
    return Instant.parse(isFull() ? manifest.ended() : said(FROM));
  }

  /** Returns the time up to which it contains every commit. */
  Instant until() {
    return Instant.parse(isFull() ? manifest.ended() : said(UNTIL));
  }

  private String said(String name) {
    return manifest.position().getOrDefault(name, "");
  }
}
