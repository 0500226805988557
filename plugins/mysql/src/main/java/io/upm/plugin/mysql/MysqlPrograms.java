package io.upm.plugin.mysql;

import static io.upm.spi.instance.ImageRequirement.program;

import io.upm.plugin.mysql.backup.CloneUnit;
import io.upm.plugin.mysql.backup.FullBackup;
import io.upm.plugin.mysql.backup.LogicalBackup;
import io.upm.plugin.mysql.backup.MysqlRestore;
import io.upm.plugin.mysql.backup.RestoreDatabase;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.instance.ImageRequirement;
import java.util.List;

/** Lists the programs that the plugin runs in MySQL's image. The official image has all of them. */
public final class MysqlPrograms {
  /**
   * The options of every {@code mysql} client that reads users' names or definitions. They turn off
   * the client's own commands, such as {@code system}, and its access to files.
   */
  public static final List<String> CLIENT_OPTIONS =
      List.of(
          "--binary-mode",
          "--local-infile=0",
          "--comments",
          "--default-character-set=utf8mb4",
          "--max-allowed-packet=1G");

  private static final String IMPORT = "import-start";

  private MysqlPrograms() {}

  public static List<ImageRequirement> required() {
    return List.of(
        program("mysqld"),
        program("mysql")
            .forActions(
                MysqlRestore.NAME,
                RestoreDatabase.NAME,
                CloneUnit.NAME,
                LogicalBackup.NAME,
                FullBackup.NAME,
                RecoveryActions.EXPORT,
                RecoveryActions.LOAD,
                IMPORT),
        program("mysqladmin").forActions(MysqlRestore.NAME, CloneUnit.NAME),
        program("mysqldump").forActions(LogicalBackup.NAME, FullBackup.NAME, IMPORT),
        program("bash")
            .forActions(LogicalBackup.NAME, FullBackup.NAME, RecoveryActions.EXPORT, IMPORT),
        program("sed").forActions(MysqlRestore.NAME, RestoreDatabase.NAME, IMPORT),
        program("cat")
            .forActions(LogicalBackup.NAME, FullBackup.NAME, RecoveryActions.EXPORT, IMPORT));
  }
}
