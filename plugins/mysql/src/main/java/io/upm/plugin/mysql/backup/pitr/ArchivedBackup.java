package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.mysql.MysqlActions;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.dump.DumpScope;
import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.records.catalog.ArchiveReportCodec;
import io.upm.records.catalog.CatalogKeys;
import io.upm.spi.store.BackupManifest;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/**
 * A stored backup: a full one, or the binary logs that continue another backup.
 *
 * @param place its location
 * @param manifest its manifest
 */
public record ArchivedBackup(Place place, BackupManifest manifest) {
  /** The position key for the server's GTID set at the end of the clone. */
  public static final String GTIDS_AT_END = "gtidAtEnd";

  public static final String CLONE_OBJECT = "data.tar";

  public static final String GTID_SET = "gtidExecuted";

  public static final String DUMP_OBJECT = "data.sql";

  /** The position key for the GTID set that it continues from. */
  public static final String GTID_BASE = "gtidBase";

  /** The position key for the time up to which {@link #GTID_BASE} has every commit. */
  static final String BASE_UNTIL = "baseUntil";

  /** The position key for the commit time of its last transaction. */
  public static final String LAST = "lastTransaction";

  public static ArchivedBackup of(FoundBackup found) {
    return new ArchivedBackup(found.place(), found.manifest());
  }

  /** Whether it contains all data. */
  public boolean isFull() {
    return hasMethod(MysqlActions.LOGICAL_BACKUP) || isPhysical();
  }

  /** Whether it is a copy of the server's files. */
  public boolean isPhysical() {
    return hasMethod(MysqlActions.PHYSICAL_BACKUP);
  }

  boolean isBinlogBackup() {
    return hasMethod(BinlogBackup.NAME);
  }

  /** Whether it is a backup of one database, which is no part of a recovery chain. */
  public boolean isPartial() {
    return hasMethod(DumpScope.METHOD);
  }

  private boolean hasMethod(String method) {
    return manifest.engine().equals(MysqlEngine.DESCRIPTOR.engine())
        && manifest.method().equals(method);
  }

  /** Returns the transactions that a restore yields. A physical backup may contain more. */
  public GtidSet gtids() {
    return GtidSet.parse(position(GTID_SET));
  }

  /** Returns all transactions that a restore may yield. */
  GtidSet maxGtids() {
    String atEnd = position(GTIDS_AT_END);
    return atEnd.isEmpty() ? gtids() : gtids().plus(GtidSet.parse(atEnd));
  }

  /** Returns the transactions that must be restored before this backup. */
  GtidSet baseGtids() {
    return GtidSet.parse(position(GTID_BASE));
  }

  /** Returns the commit time of its last transaction, or empty if it has none of its own. */
  Optional<Instant> lastCommit() {
    return Optional.of(position(LAST)).filter(text -> !text.isEmpty()).map(Instant::parse);
  }

  /** Returns the start of the recovery window. */
  Instant from() {
    return Instant.parse(isFull() ? manifest.ended() : position(CatalogKeys.FROM));
  }

  /** Returns the time up to which it contains every commit. */
  Instant until() {
    return Instant.parse(isFull() ? manifest.ended() : position(CatalogKeys.UNTIL));
  }

  List<Gap> gaps() {
    return ArchiveReportCodec.parseGaps(position(CatalogKeys.GAPS));
  }

  String position(String name) {
    return manifest.position().getOrDefault(name, "");
  }

  /** Returns the epoch if the manifest doesn't have that time. */
  Instant baseUntil() {
    return position(BASE_UNTIL).isEmpty() ? Instant.EPOCH : Instant.parse(position(BASE_UNTIL));
  }

  /** Returns its transactions that are also in a set. */
  GtidSet gtidsWithin(GtidSet history) {
    return gtids().minus(gtids().minus(history));
  }

  /** Returns the same backup, as if it ended with these transactions and at this time. */
  ArchivedBackup endingAt(GtidSet gtids, Instant until) {
    var position = new HashMap<>(manifest.position());
    position.put(GTID_SET, gtids.toString());
    position.put(CatalogKeys.UNTIL, until.toString());
    return new ArchivedBackup(
        place,
        new BackupManifest(
            manifest.format(),
            manifest.engine(),
            manifest.version(),
            manifest.method(),
            manifest.namespace(),
            manifest.set(),
            manifest.unit(),
            manifest.began(),
            manifest.ended(),
            position,
            manifest.compression(),
            manifest.keyId(),
            manifest.objects()));
  }
}
