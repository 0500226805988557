package io.upm.plugin.mysql.backup;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.backup.AcceptedOmissions;
import io.upm.plugin.kit.backup.MaskScript;
import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.kit.volume.StagingFolder;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.backup.pitr.ArchivedBackup;
import io.upm.plugin.mysql.client.MysqlClients;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.dump.DumpRepair;
import io.upm.plugin.mysql.dump.SeparatePrograms;
import io.upm.plugin.mysql.dump.SessionDefaults;
import io.upm.plugin.mysql.engine.AccountScript;
import io.upm.plugin.mysql.engine.DataDirectoryInitializer;
import io.upm.plugin.mysql.engine.PrivateServer;
import io.upm.plugin.mysql.engine.PrivateServerOptions;
import io.upm.records.catalog.OmittedRows;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a clone's masking script, and leaves no trace of the values that it has replaced.
 *
 * <p>Old values stay in free pages, dropped columns, indexes, histograms and InnoDB's logs, and no
 * statement clears the data dictionary's file. So none of the original files is kept: the masked
 * data are dumped, and loaded into a new data directory. Only one server runs at a time, and the
 * volume holds the dump and one directory.
 */
record Masking(MaskScript script, AcceptedOmissions accepted, ActionContext context) {
  private static final Duration UNLIMITED = Duration.ofDays(7);
  private static final int TRANSACTION_IS_OPEN = 1568;
  private static final int NO_DATABASE = 1046;

  private static final Pattern DELIMITER =
      Pattern.compile("(?im)^[ \\t]*delimiter[ \\t]+['\"`]?([^\\s'\"`]+)");

  /**
   * Returns the masking that a restore's parameter asks for.
   *
   * @throws PluginException of kind USER unless the instance is a clone
   */
  static Optional<Masking> of(
      @Nullable String parameter, AcceptedOmissions accepted, ActionContext context) {
    return MaskScript.of(parameter, context.instance())
        .map(script -> new Masking(script, accepted, context));
  }

  /**
   * Replaces a data directory with its masked copy.
   *
   * @param data a stopped server's directory, in which the administrator has the unit's password
   * @param staging its parent, in which all other files are deleted
   */
  void run(Path data, Path staging) throws IOException {
    Path dump = Files.createDirectory(staging.resolve("masked"));
    try (PrivateServer server =
        PrivateServer.openRestoring(context.instance(), context.processes(), data, staging)) {
      server.loadGrantTables();
      mask(server);
      writeDump(server, dump);
      server.stop("");
    } catch (SQLException e) {
      throw errors().of("one of UPM's statements around it is refused", e);
    }
    // The staging folder has the original's binary logs too, and is cleared only after the swap.
    try (Stream<Path> entries = Files.list(staging)) {
      for (Path entry : entries.filter(other -> !other.equals(dump)).toList()) {
        Directories.delete(entry);
      }
    }
    loadDump(dump, data, staging);
  }

  private void mask(PrivateServer server) throws IOException, SQLException {
    context.progress(new ActionContext.Progress(0, 0, "running the masking script"));
    var triggers = new SuspendedTriggers(server);
    List<String> databases;
    try (MysqlSession session = server.openSession()) {
      rollBackPrepared(session);
      databases =
          session.rows("SHOW DATABASES").stream()
              .map(row -> row.getOrDefault("database", ""))
              .filter(name -> !name.matches(Sql.SYSTEM_DATABASES))
              .toList();
      for (String database : databases) {
        session.run("ALTER DATABASE %s READ ONLY = 0".formatted(Sql.quoted(database)));
      }
      triggers.suspend(session);
    }
    // The script may have to wait for the rollback of a transaction that a snapshot has cut off.
    server.execute(
        PrivateServerOptions.useConfiguredDefaults(context.instance())
            + "SET GLOBAL innodb_lock_wait_timeout = 604800, GLOBAL lock_wait_timeout = 604800;\n",
        "the server can't be prepared for the masking script");
    runScript(server, databases.size() == 1 ? databases.getFirst() : "");
    try (MysqlSession session = server.openSession()) {
      if (!session.rows("XA RECOVER").isEmpty()) {
        throw script.failure("it leaves an XA transaction prepared. End it with XA COMMIT.");
      }
      triggers.resume(session, errors());
    }
  }

  /** They hold locks, and nobody will commit them in a clone. */
  private static void rollBackPrepared(MysqlSession session) throws SQLException {
    for (Map<String, String> row : session.rows("XA RECOVER CONVERT XID")) {
      String id = row.getOrDefault("data", "").replaceFirst("^0x", "");
      int split = 2 * Integer.parseInt(row.getOrDefault("gtrid_length", ""));
      session.run(
          "XA ROLLBACK X'%s', X'%s', %d"
              .formatted(
                  id.substring(0, split),
                  id.substring(split),
                  Long.parseLong(row.getOrDefault("formatid", ""))));
    }
  }

  /**
   * The client also succeeds if it stops early, or if a transaction is left open. So two statements
   * follow the script: one that fails in a transaction, and one that always does.
   *
   * @param database the default database; empty for none
   */
  private void runScript(PrivateServer server, String database) throws IOException {
    String end = "upm-mask-" + UUID.randomUUID();
    String delimiter =
        DELIMITER
            .matcher(script.text())
            .results()
            .reduce((_, later) -> later)
            .map(found -> found.group(1))
            .orElse(";");
    String input =
        String.join(
            "\n" + delimiter + "\n",
            script.text(),
            "SET TRANSACTION READ WRITE",
            "SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = '%s'".formatted(end),
            "");
    String output = runAsAdministrator(server, database, input);
    MaskErrors.ClientError error = MaskErrors.ClientError.in(output).orElseThrow(this::earlyEnd);
    if (error.message().equals(end)) {
      return;
    }
    if (error.code() == TRANSACTION_IS_OPEN && error.line() > script.text().lines().count()) {
      throw script.failure("it leaves a transaction open. End it with COMMIT.");
    }
    if (error.code() == NO_DATABASE) {
      throw script.failure(
          "line %d: it has no default database, because the server has none or several. Choose one with: USE DATABASE_NAME;"
              .formatted(error.line()));
    }
    throw errors().ofScript(error);
  }

  private PluginException earlyEnd() {
    return script.failure(
        "it stops before its end. Check its quotes, comments and delimiters. Client commands other than DELIMITER are not allowed.");
  }

  /**
   * The administrator becomes the definer of the script's views and stored programs. Returns only
   * the errors, because rows may have original values.
   */
  private String runAsAdministrator(PrivateServer server, String database, String input)
      throws IOException {
    try (StagingFolder folder = StagingFolder.make(context.instance().layout().run(), "mask-")) {
      Path options = folder.path().resolve("client.cnf");
      OwnerOnly.write(options, ClientOptions.of(context, server.socket()));
      var command =
          new ArrayList<>(
              List.of(
                  "mysql", "--defaults-file=" + options, "--batch", "--quick", "--skip-reconnect"));
      command.addAll(MysqlClients.CLIENT_OPTIONS);
      if (!database.isEmpty()) {
        command.add("--database=" + database);
      }
      ProcessSpec client =
          redirected(new ProcessSpec(command, Map.of(), folder.path()), Path.of("/dev/null"));
      return context
          .processes()
          .run(client, input.getBytes(StandardCharsets.UTF_8), UNLIMITED)
          .output();
    }
  }

  private void writeDump(PrivateServer server, Path folder) throws IOException, SQLException {
    context.progress(new ActionContext.Progress(0, 0, "dumping the masked data"));
    List<String> invalidViews;
    try (MysqlSession session = server.openSession()) {
      session.run(
          "SET GLOBAL sql_select_limit = DEFAULT /*!80030 , GLOBAL %s = ON */"
              .formatted(SessionDefaults.SHOW_GENERATED_KEYS));
      invalidViews = InvalidViews.of(/* part= */ Optional.empty(), session);
    }
    accepted.checkCopy(
        new OmittedRows(
                OmittedRows.Kind.INVALID_VIEWS,
                invalidViews.size(),
                ImportFindings.list(invalidViews))
            .resultValues());
    new StoredDump(/* part= */ Optional.empty(), invalidViews, /* estimate= */ 0, accepted, context)
        .writeTo(
            folder,
            server,
            (dump, file) -> runOrFail(redirected(dump, file), "its result cannot be dumped"));
  }

  private void loadDump(Path folder, Path data, Path staging) throws IOException {
    context.progress(new ActionContext.Progress(0, 0, "loading the masked data"));
    Instance instance = context.instance();
    new DataDirectoryInitializer(context.processes(), MysqlDataLayout.of(instance))
        .initialize(data, staging, new byte[0]);
    try (PrivateServer server =
        PrivateServer.openRestoring(instance, context.processes(), data, staging)) {
      createPrograms(folder.resolve(SeparatePrograms.BEFORE_DUMP.objectName()), server);
      runOrFail(
          DumpRepair.fromFile(folder.resolve(ArchivedBackup.DUMP_OBJECT), server.client()),
          "its result cannot be loaded");
      createPrograms(folder.resolve(SeparatePrograms.AFTER_DUMP.objectName()), server);
      server.finish(new AccountScript(instance, context.accounts()).forRestored());
    }
  }

  private static void createPrograms(Path file, PrivateServer server) throws IOException {
    if (Files.exists(file)) {
      MysqlDumpLoad.createPrograms(file, server::openVerbatimSession);
    }
  }

  private void runOrFail(ProcessSpec program, String failure) {
    ProcessRunner.Result result = context.processes().run(program, new byte[0], UNLIMITED);
    if (!result.succeeded()) {
      throw errors().of(failure, result.output());
    }
  }

  private static ProcessSpec redirected(ProcessSpec program, Path output) {
    var command = new ArrayList<>(List.of("bash", "-c", "exec \"$@\" >\"$0\"", output.toString()));
    command.addAll(program.command());
    return new ProcessSpec(command, program.environment(), program.directory());
  }

  private MaskErrors errors() {
    return new MaskErrors(script);
  }
}
