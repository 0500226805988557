package io.upm.plugin.mysql.backup;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.plugin.kit.ownership.GuardedBackupAction;
import io.upm.plugin.kit.volume.StagingFolder;
import io.upm.plugin.mysql.MysqlActions;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.pitr.ArchivedBackup;
import io.upm.plugin.mysql.backup.pitr.BinlogArchiver;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.clone.CloneRules;
import io.upm.plugin.mysql.clone.LocalClone;
import io.upm.plugin.mysql.dump.MemoryTables;
import io.upm.plugin.mysql.event.DisabledEvents;
import io.upm.records.catalog.OmittedRows;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;

/**
 * Stores a consistent copy of the server's files in an object store. The running server first
 * clones them to a staging folder on its volume, because a clone writes at random offsets and can't
 * be streamed. Crash recovery of the copy is left to the restore, because it would take memory from
 * the running server.
 */
public final class PhysicalBackup extends GuardedBackupAction<BackupParameters> {
  public static final String NAME = MysqlActions.PHYSICAL_BACKUP;

  static final String STAGING = ".backup-";

  public PhysicalBackup(InstantSource clock) {
    super(MysqlEngine.DESCRIPTOR, NAME, BackupParameters.class, clock);
  }

  @Override
  public String description() {
    return "Stores a copy of the server's files in an object store. A replicated"
        + " server requires encryption, because the files contain the replication"
        + " password.";
  }

  @Override
  public ActionResult run(BackupParameters parameters, ActionContext context) {
    var encoding = WantedEncoding.of(parameters.compression(), parameters.encryption(), context);
    CloneRules.checkEncrypted(
        parameters.encryption(), encoding.key().isPresent(), context.instance().mode());
    BlankReplica.refuse(context);
    return FileWork.get(
        "the copy can't be created",
        () -> {
          try (NewBackup backup = begin(parameters, context);
              StagingFolder staging =
                  StagingFolder.make(context.instance().layout().data(), STAGING)) {
            return backUp(backup, staging, context);
          }
        });
  }

  private ActionResult backUp(NewBackup backup, StagingFolder staging, ActionContext context)
      throws IOException {
    Path copy = staging.path().resolve("data");
    long bytes = LocalMysql.query(context, LocalClone::bytes);
    GtidSet before = LocalMysql.query(context, MysqlSession::executed);
    DisabledEvents disabledEvents = DisabledEvents.read(context);
    CloneRules.checkDiskSpace(bytes, staging.free());
    // All data is read twice: by the clone and by the upload.
    context.progress(new Progress(0, 2 * bytes, "copying"));
    LocalClone.run(
        copy,
        context,
        copied -> context.progress(new Progress(Math.min(copied, bytes), 2 * bytes, "copying")));
    // Check again, because a table that can't be cloned may have been created meanwhile.
    LocalMysql.query(context, LocalClone::bytes);
    OmittedRows omitted = LocalMysql.query(context, MemoryTables::find);
    Map<String, String> position =
        Map.of(
            ArchivedBackup.GTID_SET,
            before.toString(),
            ArchivedBackup.GTIDS_AT_END,
            LocalMysql.query(context, MysqlSession::executed).toString());
    // Manifest times are whole seconds, so round up to a second after the clone ended.
    Instant ended = clock().instant().plusSeconds(1);
    backup.pack(
        ArchivedBackup.CLONE_OBJECT,
        copy,
        packed ->
            context.progress(
                new Progress(bytes + packed, bytes + Math.max(bytes, packed), "uploading")));
    var values =
        new HashMap<>(BinlogArchiver.markIfContinued(position, backup, context.instance()));
    values.putAll(omitted.manifestValues());
    backup.publish(disabledEvents.addTo(values), ended);
    values.putAll(omitted.resultValues());
    return backup.result(
        "backup %s is complete%s".formatted(backup.place(), MemoryTables.describeLoss(omitted)),
        values);
  }
}
