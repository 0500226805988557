package io.upm.plugin.mysql.engine;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.volume.StagingFolder;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * Creates a data directory with its accounts.
 *
 * <ol>
 *   <li>Remove what interrupted attempts left.
 *   <li>Initialize a staging directory, and create the accounts from standard input in the same
 *       run. There is no network and no binary log, so every new unit has an empty GTID set and can
 *       replicate from any other.
 *   <li>Run the user's {@code init_sql}, if this unit begins a new set.
 *   <li>Flush, and rename the directory into place.
 * </ol>
 *
 * <p>Only the rename creates an instance. An earlier failure leaves a directory with another name.
 */
final class Initialization {
  private static final String STAGING = ".init-";

  /** A file that every data directory has since 8.0. */
  static final String DICTIONARY = "mysql.ibd";

  private final AgentContext context;
  private final NewDataStep initSql;

  Initialization(AgentContext context, NewDataStep initSql) {
    this.context = context;
    this.initSql = initSql;
  }

  static boolean isDone(MysqlDataLayout layout) {
    return Files.isRegularFile(layout.server().resolve(DICTIONARY));
  }

  void run(Instance instance) {
    MysqlDataLayout layout = MysqlDataLayout.of(instance);
    if (!isDone(layout) && !layout.exchange().finish()) {
      FileWork.run("the data directory can't be created", () -> create(instance, layout));
    }
  }

  private void create(Instance instance, MysqlDataLayout layout) throws IOException {
    refuseForeignData(layout.server());
    byte[] accounts = new AccountScript(instance, context.accounts()).forNewDirectory();
    try (StagingFolder staging = StagingFolder.make(instance.layout().data(), STAGING)) {
      Path newData = staging.path().resolve("data");
      new DataDirectoryInitializer(context.processes(), layout)
          .initialize(newData, staging.path(), accounts);
      initSql.run(instance, newData, staging.path());
      DirectoryId.generate(newData);
      Directories.flushAll(newData);
      Files.move(newData, layout.server(), StandardCopyOption.ATOMIC_MOVE);
      Directories.flush(instance.layout().data());
    }
  }

  /** Creates the directories next to the data directory. This is repeated before each start. */
  static void prepareDirectories(MysqlDataLayout layout) throws IOException {
    for (Path directory :
        List.of(layout.binaryLogs(), layout.relayLogs(), layout.temporary(), layout.logs())) {
      Files.createDirectories(
          directory,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-x---")));
    }
  }

  private static void refuseForeignData(Path server) throws IOException {
    if (!Files.exists(server)) {
      return;
    }
    try (DirectoryStream<Path> content = Files.newDirectoryStream(server)) {
      if (content.iterator().hasNext()) {
        throw PluginException.user(
            ("%s contains files but is not a data directory of MySQL 8.0 or later;"
                    + " nothing was changed")
                .formatted(server));
      }
    }
  }
}
