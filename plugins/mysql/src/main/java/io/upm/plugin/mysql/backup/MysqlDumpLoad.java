package io.upm.plugin.mysql.backup;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.VerbatimSession;
import io.upm.plugin.mysql.dump.DumpRepair;
import io.upm.plugin.mysql.dump.SeparatePrograms;
import io.upm.spi.PluginException;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.function.LongConsumer;

/**
 * Loads a dump and its {@link SeparatePrograms} into a server.
 *
 * @param staging the directory for temporary files
 */
record MysqlDumpLoad(FoundBackup source, Path staging) {
  private static final String UNCHECKED_PROGRAMS = "unchecked-programs";

  /** Connects to the server and the database that the client uses. */
  @FunctionalInterface
  interface Connector {
    VerbatimSession open() throws SQLException;
  }

  void run(ProcessSpec client, Connector server, LongConsumer progress) throws IOException {
    create(SeparatePrograms.BEFORE_DUMP, server);
    source.get(
        LogicalBackup.DATA, DumpRepair.into(client, staging.resolve(UNCHECKED_PROGRAMS)), progress);
    create(SeparatePrograms.AFTER_DUMP, server);
  }

  /** Returns clauses for the result of the restore that has used the directory, or nothing. */
  String describeWarnings() throws IOException {
    Path unchecked = staging.resolve(UNCHECKED_PROGRAMS);
    return Files.exists(unchecked) && Files.size(unchecked) > 0
        ? "; warning: this dump is from UPM 0.3.0 or earlier, and has stored programs. Their authors could have added statements,"
            + " which have now run as the administrator. Unless you trust them, check the server's accounts, privileges and definers"
        : StoredDump.describeOmitted(source.manifest().position());
  }

  private void create(SeparatePrograms programs, Connector server) throws IOException {
    String name = programs.objectName();
    if (source.manifest().objects().stream().noneMatch(object -> object.key().equals(name))) {
      return;
    }
    source.getFile(name, staging.resolve(name), _ -> {});
    try (VerbatimSession session = server.open()) {
      for (String line : Files.readAllLines(staging.resolve(name))) {
        session.run(HexFormat.of().parseHex(line));
      }
    } catch (SQLException e) {
      throw PluginException.retryable(
          "The server can't create a stored program of %s: %s"
              .formatted(name, MysqlFailure.describe(e)),
          e);
    }
  }
}
