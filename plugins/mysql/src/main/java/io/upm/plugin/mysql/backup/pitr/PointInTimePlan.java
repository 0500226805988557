package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.mysql.backup.MysqlRestoreRules;
import io.upm.spi.action.ActionContext;
import io.upm.spi.store.StoredObject;
import java.util.List;
import java.util.Optional;

/**
 * The binary log backups to replay after a full backup. The Secret can decrypt all of them.
 *
 * @param until the recovery target
 * @param route the backups that lead to it
 * @param links the opened binary log backups
 */
public record PointInTimePlan(
    BinlogRecoveryTarget until, BackupChain.Route route, List<FoundBackup> links) {
  public PointInTimePlan {
    links = List.copyOf(links);
  }

  /**
   * Plans the recovery.
   *
   * @param text the target as the user wrote it
   * @throws io.upm.spi.PluginException of kind USER if the target can't be reached on this unit
   */
  public static PointInTimePlan find(
      FoundBackup full, BinlogRecoveryTarget until, String text, ActionContext context) {
    BackupChain.Route route =
        BackupArchive.open(full.place().parent(), full.store())
            .route(ArchivedBackup.of(full), until, text);
    for (ArchivedBackup link : route.links()) {
      MysqlRestoreRules.checkVersion(link.manifest().version(), context.instance().version());
    }
    return new PointInTimePlan(
        until,
        route,
        route.links().stream()
            .map(link -> FoundBackup.of(link.place(), link.manifest(), full.store(), context))
            .toList());
  }

  /** Returns the total size of the binary logs. */
  public long bytes() {
    return links.stream().mapToLong(FoundBackup::bytes).sum();
  }

  /** Returns the size of the largest file. The files are downloaded one at a time. */
  public long stagingBytes() {
    return links.stream()
        .flatMap(link -> link.manifest().objects().stream())
        .mapToLong(StoredObject::bytes)
        .max()
        .orElse(0);
  }

  /** Returns the backups that are replayed completely. */
  List<FoundBackup> whole() {
    return links.subList(0, route.whole().size());
  }

  /** Returns the last backup, if it may be replayed only in part. */
  Optional<FoundBackup> partial() {
    return links.size() > whole().size() ? Optional.of(links.getLast()) : Optional.empty();
  }
}
