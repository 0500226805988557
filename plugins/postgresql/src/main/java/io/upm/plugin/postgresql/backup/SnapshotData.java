package io.upm.plugin.postgresql.backup;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.volume.SnapshotCopy;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.SnapshotWal;
import io.upm.plugin.postgresql.archive.UnarchivedWal;
import io.upm.plugin.postgresql.archive.WalHistory;
import io.upm.plugin.postgresql.archive.WalReplayPath;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Recovers the data directory of a volume snapshot. The server first replays all of its own WAL, as
 * after a crash, and refuses a target within that.
 *
 * @param data where the recovered directory is left
 */
record SnapshotData(Path data, Path staging, ActionContext context) {
  /** With these, the server would follow its primary, or keep WAL for its original's standbys. */
  private static final List<String> OWN_FILES =
      List.of("postmaster.pid", "postmaster.opts", "standby.signal", "current_logfiles", "log");

  private static final List<String> EMPTIED_FOLDERS =
      List.of("pg_replslot", "pg_stat", "pg_stat_tmp", "pg_wal/archive_status");

  /** Whether the volume still has a snapshot's data. */
  static boolean exists(Instance instance) {
    return new SnapshotCopy(instance).find(PostgresLayout.of(instance).data()).isPresent();
  }

  /** Promotes the snapshot at the end of its own WAL. */
  PrivateRecovery.EndPoint recover() throws IOException {
    take();
    WalReplayPath path = new SnapshotWal(data).ownPath();
    return new PrivateRecovery(data, staging, context)
        .runOnLocalWal(path, RecoveryTarget.of("", path.base()));
  }

  /**
   * Replays the archived WAL. Returns empty and leaves no data if the snapshot doesn't lead to the
   * target.
   */
  Optional<PrivateRecovery.EndPoint> replay(
      WalReplayPath path, WalHistory archive, UnarchivedWal unarchived, RecoveryTarget target)
      throws IOException {
    if (!exists(context.instance())) {
      return Optional.empty();
    }
    take();
    String cause = "its WAL doesn't end between the backup and the end of the archive";
    var wal = new SnapshotWal(data);
    OptionalLong first = wal.indexOn(path);
    if (target.isTime()
        ? !wal.isCheckpointBefore(target.time())
        : !wal.isCheckpointBefore(target.lsn().orElse(Long.MAX_VALUE))) {
      cause = "it is newer than the target";
    } else if (first.isPresent() && unarchived.files().isEmpty()) {
      var recovery = new PrivateRecovery(data, staging, context);
      try {
        Optional<PrivateRecovery.EndPoint> reached =
            recovery.run(path, first.getAsLong(), archive, target);
        var fetched =
            new WalReplayPath(path.base(), path.history(), /* files= */ 0, Optional.empty());
        return Optional.of(
            reached.isPresent()
                ? reached.get()
                : recovery.runOnLocalWal(fetched, target.atEndOfWal()));
      } catch (PluginException e) {
        if (e.kind() != PluginException.Kind.USER) {
          throw e;
        }
        cause = String.valueOf(e.getMessage());
      }
    }
    context.log(
        "The backup is restored from the bucket, because the snapshot can't be used: " + cause);
    Directories.delete(data);
    return Optional.empty();
  }

  private void take() throws IOException {
    var copy = new SnapshotCopy(context.instance());
    Files.move(
        copy.require(PostgresLayout.of(context.instance()).data()),
        data,
        StandardCopyOption.ATOMIC_MOVE);
    copy.discard();
    // Kubernetes may have opened the volume's files to its fsGroup, which the server refuses.
    Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwx------"));
    for (String name : OWN_FILES) {
      Directories.delete(data.resolve(name));
    }
    for (String name : EMPTIED_FOLDERS) {
      Directories.deleteAll(Files.createDirectories(data.resolve(name)), "");
    }
    OwnerOnly.write(data.resolve("postgresql.auto.conf"), List.of());
  }
}
