package io.upm.plugin.mysql.backup;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.volume.StagingFolder;
import io.upm.plugin.mysql.backup.pitr.ArchivedBackup;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.VerbatimSession;
import io.upm.plugin.mysql.dump.DumpRepair;
import io.upm.plugin.mysql.dump.OldDumpCheck;
import io.upm.plugin.mysql.dump.SeparatePrograms;
import io.upm.plugin.mysql.dump.StoredProgram;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Loads a dump and its {@link SeparatePrograms} into a server.
 *
 * @param staging the directory for temporary files
 */
record MysqlDumpLoad(FoundBackup source, Path staging) {
  static final String TRUST_OWNERS =
      "Loads a dump of UPM 0.3.0 or earlier even if a stored program's text adds statements. They run as the administrator.";

  private static final String UNCHECKED_PROGRAMS = "unchecked-programs";

  /** Connects to the server and the database that the client uses. */
  @FunctionalInterface
  interface Connector {
    VerbatimSession open() throws SQLException;
  }

  /**
   * Reads a dump of 0.3.0 or earlier without loading it.
   *
   * @throws PluginException of kind USER if a program's author has added statements
   */
  void refuseTampering(Connector server, ActionContext context) throws IOException {
    if (source.manifest().position().containsKey(StoredDump.CHECKED)) {
      return;
    }
    try (StagingFolder folder = StagingFolder.make(context.instance().layout().data(), ".dump-")) {
      Path definitions = folder.path().resolve("definitions.sql");
      source.get(
          ArchivedBackup.DUMP_OBJECT,
          DumpRepair.into(
              OldDumpCheck.saveDefinitions(definitions), staging.resolve(UNCHECKED_PROGRAMS)),
          bytes ->
              context.progress(
                  new ActionContext.Progress(bytes, source.bytes(), "checking the dump")));
      Optional<String> program =
          hasUncheckedPrograms() ? findTampering(definitions, server) : Optional.empty();
      if (program.isPresent()) {
        throw PluginException.user(
            ("Backup %s is refused, and nothing was restored. The text of \"%s\" is not one valid statement, so its author may have added others,"
                    + " which would run as the administrator. To get the data anyway, restore it into a UnitSet that has no clients, with the parameter trustOwners: true.")
                .formatted(source.place(), program.get()));
      }
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    }
  }

  private Optional<String> findTampering(Path definitions, Connector server)
      throws IOException, SQLException {
    try (VerbatimSession session = server.open()) {
      StoredProgram.StatementSink sink =
          text -> session.run(text.getBytes(StandardCharsets.ISO_8859_1));
      // The server parses a program only with a default database.
      sink.run("USE mysql");
      return new OldDumpCheck(sink, ArchivedBackup.of(source).isPartial())
          .findTampering(definitions);
    }
  }

  private boolean hasUncheckedPrograms() throws IOException {
    Path unchecked = staging.resolve(UNCHECKED_PROGRAMS);
    return Files.exists(unchecked) && Files.size(unchecked) > 0;
  }

  void run(ProcessSpec client, Connector server, LongConsumer progress) throws IOException {
    create(SeparatePrograms.BEFORE_DUMP, server);
    source.get(
        ArchivedBackup.DUMP_OBJECT,
        DumpRepair.into(client, staging.resolve(UNCHECKED_PROGRAMS)),
        progress);
    create(SeparatePrograms.AFTER_DUMP, server);
  }

  /** Returns clauses for the result of the restore that has used the directory, or nothing. */
  String describeWarnings() throws IOException {
    return hasUncheckedPrograms()
        ? "; warning: this dump is from UPM 0.3.0 or earlier, and has stored programs. Their authors could have added statements"
            + " that look like the dump's own. Unless you trust them, check the server's accounts, privileges and definers"
        : StoredDump.describeOmitted(source.manifest().position());
  }

  private void create(SeparatePrograms programs, Connector server) throws IOException {
    String name = programs.objectName();
    if (source.manifest().objects().stream().noneMatch(object -> object.key().equals(name))) {
      return;
    }
    source.getFile(name, staging.resolve(name), _ -> {});
    createPrograms(staging.resolve(name), server);
  }

  /** Runs a file of {@link SeparatePrograms}. */
  static void createPrograms(Path file, Connector server) throws IOException {
    try (VerbatimSession session = server.open()) {
      for (String line : Files.readAllLines(file)) {
        session.run(HexFormat.of().parseHex(line));
      }
    } catch (SQLException e) {
      throw PluginException.retryable(
          "The server can't create a stored program of %s: %s"
              .formatted(file.getFileName(), MysqlFailure.describe(e)),
          e);
    }
  }
}
