package io.upm.plugin.mysql;

import static io.upm.spi.instance.ImageRequirement.program;

import io.upm.records.capability.ImportCodec;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.instance.ImageRequirement;
import java.util.List;

/** Lists the programs that the plugin runs in MySQL's image. The official image has all of them. */
public final class MysqlPrograms {
  private static final String IMPORT = ImportCodec.Step.START.action();

  private MysqlPrograms() {}

  public static List<ImageRequirement> required() {
    return List.of(
        program("mysqld"),
        program("mysql")
            .forActions(
                MysqlActions.RESTORE,
                MysqlActions.RESTORE_DATABASE,
                MysqlActions.CLONE,
                MysqlActions.LOGICAL_BACKUP,
                MysqlActions.FULL_BACKUP,
                RecoveryActions.EXPORT,
                RecoveryActions.LOAD,
                IMPORT),
        program("mysqladmin").forActions(MysqlActions.RESTORE, MysqlActions.CLONE),
        program("mysqldump")
            .forActions(MysqlActions.LOGICAL_BACKUP, MysqlActions.FULL_BACKUP, IMPORT),
        program("bash")
            .forActions(
                MysqlActions.LOGICAL_BACKUP,
                MysqlActions.FULL_BACKUP,
                RecoveryActions.EXPORT,
                IMPORT),
        program("sed").forActions(MysqlActions.RESTORE, MysqlActions.RESTORE_DATABASE, IMPORT),
        program("cat")
            .forActions(
                MysqlActions.LOGICAL_BACKUP,
                MysqlActions.FULL_BACKUP,
                RecoveryActions.EXPORT,
                IMPORT));
  }
}
