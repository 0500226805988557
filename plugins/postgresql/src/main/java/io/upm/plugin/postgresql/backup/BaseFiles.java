package io.upm.plugin.postgresql.backup;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.plugin.kit.standby.SetHistories;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.archive.BaseBackups;
import io.upm.plugin.postgresql.archive.BasePoint;
import io.upm.plugin.postgresql.archive.WalHistory;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.records.standby.SetHistory;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.store.BackupManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A stored base backup.
 *
 * @param full the full backup that an incremental one depends on
 */
public record BaseFiles(FoundBackup backup, Optional<FoundBackup> full) {
  static BaseFiles find(SourceParameters parameters, ActionContext context) {
    return of(FoundBackup.find(parameters, PostgresEngine.DESCRIPTOR, context), context);
  }

  public static BaseFiles of(FoundBackup backup, ActionContext context) {
    if (!backup.manifest().method().equals(BaseBackups.METHOD)) {
      throw backup.refusal("a physical-backup (restore-database takes a logical-backup)");
    }
    Optional<FoundBackup> full =
        base(backup.place(), backup.manifest())
            .map(location -> {
              BackupManifest manifest =
                  backup
                      .store()
                      .manifest(location.prefix())
                      .orElseThrow(() ->
                          PluginException.user(
                              "backup %s depends on %s, which doesn't exist"
                                  .formatted(backup.place(), location)));
              FoundBackup base = FoundBackup.of(location, manifest, backup.store(), context);
              return backup.isAuthenticated() ? base.requireAuthenticated() : base;
            });
    return new BaseFiles(backup, full);
  }

  /**
   * The full backup is looked up in the same parent folder, so that a set's backups can be copied
   * to another bucket.
   */
  static Optional<Place> base(Place place, BackupManifest manifest) {
    return Optional.ofNullable(manifest.position().get(BackupDescriptor.BASE))
        .map(base -> place.parent().below(base.replaceFirst(".*/([^/]+)/$", "$1")));
  }

  BasePoint point() {
    return BasePoint.of(backup.manifest().position());
  }

  /**
   * Returns the WAL that continues the backup.
   *
   * @param set the folder of the set whose history is wanted; null for the backup's own
   */
  public WalHistory wal(@Nullable String set, ActionContext context) {
    SetHistory history =
        new SetHistories(backup.store(), context).continuing(backup.place(), point().time(), set);
    return new WalHistory(history, point().generation(), backup.storeForLogs());
  }

  /** An incremental backup needs space for its two parts and for the combined result. */
  public long requiredBytes() {
    return full.map(base -> 2 * (base.bytes() + backup.bytes())).orElse(backup.bytes());
  }

  /**
   * Creates a data directory, without the settings and signal file of the server that was backed
   * up.
   */
  public void unpack(Path target, Path staging, ActionContext context) throws IOException {
    if (full.isEmpty()) {
      unpack(backup, target, context);
    } else {
      Path first = unpack(full.get(), staging.resolve("full"), context);
      Path second = unpack(backup, staging.resolve("increment"), context);
      List<String> arguments =
          List.of(
              "--no-sync",
              "--no-manifest",
              "--output=" + target,
              first.toString(),
              second.toString());
      PostgresPrograms.of(context.instance())
          .run(context.processes(), "pg_combinebackup", arguments, "", PrivateRecovery.UNLIMITED);
      Directories.delete(first);
      Directories.delete(second);
    }
    for (String name : List.of("standby.signal", BaseBackup.PG_MANIFEST)) {
      Files.deleteIfExists(target.resolve(name));
    }
    OwnerOnly.write(target.resolve("postgresql.auto.conf"), List.of());
  }

  private static Path unpack(FoundBackup part, Path folder, ActionContext context)
      throws IOException {
    OwnerOnly.directory(folder);
    LongConsumer progress =
        bytes -> context.progress(new Progress(bytes, part.bytes(), "downloading"));
    part.unpack(BaseBackup.DATA, folder, progress);
    return folder;
  }
}
