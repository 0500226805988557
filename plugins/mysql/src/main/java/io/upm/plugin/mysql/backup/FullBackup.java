package io.upm.plugin.mysql.backup;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.BackupAction;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.plugin.mysql.MysqlActions;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.clone.LocalClone;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;

/** Takes a physical backup, which restores fastest, or a dump where that isn't possible. */
public final class FullBackup extends BackupAction<BackupParameters> {
  public static final String NAME = MysqlActions.FULL_BACKUP;

  public FullBackup(InstantSource clock) {
    super(MysqlEngine.DESCRIPTOR, NAME, BackupParameters.class, clock);
  }

  @Override
  public String description() {
    return "Takes a physical-backup if the volume, the tables and the encryption allow it, and a logical-backup otherwise.";
  }

  @Override
  public ActionResult run(BackupParameters parameters, ActionContext context) {
    Optional<String> obstacle = findObstacle(parameters, context);
    if (obstacle.isEmpty()) {
      return new PhysicalBackup(clock()).run(parameters, context);
    }
    ActionResult dump =
        new LogicalBackup(clock())
            .run(
                new LogicalBackup.Parameters(
                    parameters.destination(),
                    parameters.endpoint(),
                    parameters.region(),
                    parameters.compression(),
                    parameters.encryption(),
                    /* backupType= */ null,
                    /* database= */ null,
                    /* tables= */ null),
                context);
    return new ActionResult(
        "%s; it is a dump, which restores more slowly than a copy of the files, because %s"
            .formatted(dump.message(), obstacle.get()),
        dump.values());
  }

  private static Optional<String> findObstacle(BackupParameters parameters, ActionContext context) {
    if (MysqlEngine.sharesData(context.instance().mode())
        && WantedEncoding.of(parameters.compression(), parameters.encryption(), context)
            .key()
            .isEmpty()) {
      return Optional.of(
          "the files contain the replication password, and the store has no encryption");
    }
    Path data = context.instance().layout().data();
    FileWork.run(
        "an interrupted backup's copy can't be deleted",
        () -> Directories.deleteAll(data, PhysicalBackup.STAGING));
    return LocalMysql.query(
        context,
        session ->
            LocalClone.findObstacle(
                session, data.toFile().getTotalSpace(), data.toFile().getUsableSpace()));
  }
}
