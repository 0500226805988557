package io.upm.plugin.mysql.backup;

import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.backup.AcceptedOmissions;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.kit.volume.StagingFolder;
import io.upm.plugin.mysql.backup.pitr.ArchivedBackup;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.dump.DumpLimits;
import io.upm.plugin.mysql.dump.DumpScope;
import io.upm.plugin.mysql.dump.DumpScripts;
import io.upm.plugin.mysql.dump.DumpedTable;
import io.upm.plugin.mysql.dump.ExactDump;
import io.upm.plugin.mysql.dump.SeparatePrograms;
import io.upm.plugin.mysql.dump.SessionDefaults;
import io.upm.plugin.mysql.dump.SourcePosition;
import io.upm.plugin.mysql.engine.PrivateServer;
import io.upm.records.catalog.OmittedRows;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.store.Feed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;

/**
 * Dumps the local server into a backup. Writers are blocked only while the dump takes its snapshot,
 * and the log position is recorded at that moment.
 *
 * @param part the scope of the dump; empty for the whole server
 * @param estimate roughly how many bytes the dump has
 */
record StoredDump(
    Optional<DumpScope> part,
    List<String> invalidViews,
    long estimate,
    AcceptedOmissions accepted,
    ActionContext context) {
  private static final Duration LOCK_TIMEOUT = Duration.ofMinutes(1);
  static final Duration SETUP_TIMEOUT = Duration.ofHours(2);
  private static final int XA_ATTEMPTS = 20;
  private static final String XA_KIND = "prepared-transactions";

  /** mysqldump omits general tablespaces, without which their tables can't be created. */
  private static final String TABLESPACES =
      "SELECT name, IF(zip_page_size = 0, page_size, zip_page_size) AS size FROM information_schema.innodb_tablespaces WHERE space_type = 'General' AND name <> 'mysql'";

  /**
   * mysqldump omits spatial reference systems too. Those that the server comes with are all EPSG's.
   */
  private static final String REFERENCE_SYSTEMS =
      """
      SELECT CONCAT_WS(' ', 'CREATE SPATIAL REFERENCE SYSTEM IF NOT EXISTS', srs_id, 'NAME', QUOTE(srs_name), 'DEFINITION', QUOTE(definition),
        CONCAT('ORGANIZATION ', QUOTE(organization), ' IDENTIFIED BY ', organization_coordsys_id), IF(description IS NULL, NULL, CONCAT('DESCRIPTION ', QUOTE(description)))) AS statement
      FROM information_schema.st_spatial_reference_systems WHERE srs_id > 0 AND NOT (organization <=> 'EPSG' AND organization_coordsys_id = srs_id)\
      """;

  /** The position key for the number of prepared XA transactions, which a dump can't contain. */
  static final String PREPARED = "preparedTransactions";

  /** The position key for the names of the stored programs that the dump lacks. */
  static final String OMITTED = "omittedPrograms";

  /** The position key of a dump whose programs were checked when it was taken. */
  static final String CHECKED = "checkedPrograms";

  /** A new server creates the objects of these databases itself. */
  private static final String DATABASES =
      "SELECT schema_name AS name FROM information_schema.schemata WHERE schema_name NOT IN ('sys', 'information_schema', 'performance_schema', 'ndbinfo') ORDER BY 1";

  /** Returns a clause for the result of a backup or a restore, or nothing. */
  static String describeOmitted(Map<String, String> position) {
    return position.containsKey(OMITTED)
        ? "; it lacks these stored programs, whose stored text the server can't parse: %s. The dump has them as hexadecimal comments. Correct and recreate them"
            .formatted(position.get(OMITTED))
        : "";
  }

  /**
   * Refuses the dump of one database if it would lack objects. That of the whole server goes on,
   * because it protects everything else. Its restore is refused instead.
   */
  void checkOmission(OmittedRows omitted) {
    String kind = omitted.kind().word();
    if (part.isPresent() && omitted.count() > 0 && !accepted.contains(kind)) {
      throw PluginException.user(
          "The dump would lack %s. To keep them, %s. To dump without them, add %s to the parameter %s."
              .formatted(omitted.describe(), omitted.kind().remedy(), kind, OmittedRows.PARAMETER));
    }
  }

  /** Returns the log position. */
  Map<String, String> storeIn(NewBackup backup) throws IOException {
    var lock = new GlobalReadLock(context);
    // A long wait must precede the upload, and the change of other sessions' defaults.
    try (MysqlSession watcher = LocalMysql.open(context)) {
      lock.awaitQuietMoment(watcher);
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    }
    return storeIn(backup, lock);
  }

  private Map<String, String> storeIn(NewBackup backup, GlobalReadLock lock) throws IOException {
    try (SessionDefaults defaults = SessionDefaults.forDump(context);
        MysqlSession server = LocalMysql.open(context)) {
      server.within(SETUP_TIMEOUT);
      // A replica must not log the dump's temporary tables, whatever its binlog_format is.
      server.run("SET SESSION sql_log_bin = 0");
      try (var dump = new ExactDump(server, this::includes, context.instance().layout().run())) {
        OwnerOnly.write(dump.sourceOptions(), ClientOptions.of(context));
        Future<String> upload =
            dump.start(
                arguments(dump.tables()),
                shell ->
                    backup.put(
                        ArchivedBackup.DUMP_OBJECT,
                        new Feed(shell, new byte[0], estimate),
                        this::report));
        Map<String, String> position = takeSnapshots(dump, upload, lock);
        defaults.restore();
        var separate = new EnumMap<SeparatePrograms, List<String>>(SeparatePrograms.class);
        dump.proceed(scripts -> {
          addContents(scripts, dump.tables(), position, server);
          separate.putAll(scripts.separatePrograms());
          if (!scripts.invalidPrograms().isEmpty()) {
            OmittedRows programs = invalidPrograms(scripts);
            checkOmission(programs);
            position.put(OMITTED, programs.names());
            position.putAll(programs.manifestValues());
          }
        });
        position.put(CHECKED, "true");
        await(upload);
        storeSeparatePrograms(separate, backup);
        return position;
      }
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    }
  }

  private static OmittedRows invalidPrograms(DumpScripts scripts) {
    return new OmittedRows(
        OmittedRows.Kind.INVALID_PROGRAMS,
        scripts.invalidPrograms().size(),
        ImportFindings.list(scripts.invalidPrograms()));
  }

  /**
   * Dumps a private server, which has no writers, into a folder. The files have the names of a
   * backup's objects.
   *
   * @param runner runs the dump with its output redirected to a file, and throws if it fails
   */
  void writeTo(Path folder, PrivateServer source, BiConsumer<ProcessSpec, Path> runner)
      throws IOException, SQLException {
    try (MysqlSession server = source.openSession();
        var dump = new ExactDump(server, this::includes, context.instance().layout().run())) {
      OwnerOnly.write(dump.sourceOptions(), ClientOptions.of(context, source.socket()));
      Future<Path> shell =
          dump.start(
              arguments(dump.tables()),
              process -> {
                Path file = folder.resolve(ArchivedBackup.DUMP_OBJECT);
                runner.accept(process, file);
                return file;
              });
      dump.takeSnapshots(shell, () -> {});
      Map<String, String> position = Map.of(ArchivedBackup.GTID_SET, server.executed().toString());
      dump.proceed(scripts -> {
        addContents(scripts, dump.tables(), position, server);
        accepted.checkCopy(invalidPrograms(scripts).resultValues());
        for (Map.Entry<SeparatePrograms, List<String>> object :
            scripts.separatePrograms().entrySet()) {
          Files.write(folder.resolve(object.getKey().objectName()), object.getValue());
        }
      });
      await(shell);
    }
  }

  private static void await(Future<?> dump) {
    try {
      dump.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof PluginException failure
          ? failure
          : PluginException.retryable("The dump failed: " + e.getCause(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw PluginException.retryable("The dump was interrupted.", e);
    }
  }

  private void storeSeparatePrograms(Map<SeparatePrograms, List<String>> programs, NewBackup backup)
      throws IOException {
    for (Map.Entry<SeparatePrograms, List<String>> object : programs.entrySet()) {
      try (StagingFolder folder =
          StagingFolder.make(context.instance().layout().run(), "programs-")) {
        String name = object.getKey().objectName();
        backup.putFile(name, Files.write(folder.path().resolve(name), object.getValue()), _ -> {});
      }
    }
  }

  List<String> describeLimits() {
    return LocalMysql.query(
        context,
        server -> {
          server.within(SETUP_TIMEOUT);
          return DumpLimits.describe(server, this::includes);
        });
  }

  private boolean includes(String database, String table) {
    return part.map(scope -> scope.includes(database, table)).orElse(true);
  }

  private List<String> arguments(List<DumpedTable> skipped) {
    var arguments = new ArrayList<String>();
    invalidViews.forEach(view -> arguments.add("--ignore-table=" + view));
    arguments.addAll(
        part.map(scope -> scope.arguments(skipped.stream().map(DumpedTable::name).toList()))
            .orElse(List.of("--all-databases")));
    return arguments;
  }

  private void report(long bytes) {
    context.progress(new ActionContext.Progress(bytes, Math.max(bytes, estimate), "dumping"));
  }

  private Map<String, String> takeSnapshots(ExactDump dump, Future<?> upload, GlobalReadLock lock)
      throws IOException, SQLException {
    var position = new LinkedHashMap<String, String>();
    try (MysqlSession locker = LocalMysql.open(context)) {
      int prepared = lockWithoutPreparedTransactions(lock, locker);
      if (prepared > 0 && !accepted.contains(XA_KIND)) {
        throw PluginException.retryable(
            ("The dump would lack %d prepared XA transactions, so a point-in-time recovery from it would fail at their commit."
                    + " End those that XA RECOVER lists, or take a physical-backup. To dump without them, run: kubectl annotate unitset %s -n %s upm.io/omit=%s")
                .formatted(
                    prepared,
                    context.instance().identity().set(),
                    context.instance().identity().namespace(),
                    XA_KIND),
            null);
      }
      locker.within(LOCK_TIMEOUT);
      long deadline = System.nanoTime() + LOCK_TIMEOUT.toNanos();
      dump.takeSnapshots(
          upload,
          () -> {
            if (System.nanoTime() - deadline > 0) {
              throw PluginException.retryable(
                  "The dump could not log in within a minute. Check that the server has five free connections.",
                  null);
            }
          });
      if (part.isEmpty()) {
        position.put(ArchivedBackup.GTID_SET, locker.executed().toString());
      }
      if (prepared > 0) {
        position.put(PREPARED, Integer.toString(prepared));
      }
      SourcePosition log = SourcePosition.current(locker);
      position.put("binaryLogFile", log.file());
      position.put("binaryLogOffset", Long.toString(log.offset()));
      // This fails if the session, and with it the lock, was lost in the meantime.
      locker.run("UNLOCK TABLES");
    }
    return position;
  }

  /** Returns how many XA transactions are still prepared after the last attempt. */
  private static int lockWithoutPreparedTransactions(GlobalReadLock lock, MysqlSession locker)
      throws SQLException {
    for (int attempt = 1; ; attempt++) {
      lock.acquire(locker);
      int prepared = locker.rows("XA RECOVER").size();
      if (prepared == 0 || attempt == XA_ATTEMPTS) {
        return prepared;
      }
      locker.run("UNLOCK TABLES");
      locker.pause(Duration.ofMillis(250));
    }
  }

  /**
   * A partial dump sets no GTIDs, because its target has its own history, and must replicate the
   * load.
   */
  private void addContents(
      DumpScripts scripts,
      List<DumpedTable> tables,
      Map<String, String> position,
      MysqlSession server)
      throws IOException, SQLException {
    if (part.isPresent()) {
      scripts.add(tables);
      String database = part.get().database();
      boolean ignoresCase = !server.global("lower_case_table_names").equals("0");
      scripts.addTriggers(
          database,
          table ->
              includes(database, table)
                  || (ignoresCase
                      && part.get().tables().stream().anyMatch(table::equalsIgnoreCase)));
      if (part.get().tables().isEmpty()) {
        scripts.addRoutines(database);
        scripts.addEvents(database);
      }
      return;
    }
    scripts.addToHead(
        "SET @@SESSION.SQL_LOG_BIN = 0;\nSET @@GLOBAL.GTID_PURGED = '+%s';\n"
            .formatted(position.get(ArchivedBackup.GTID_SET)));
    for (Map<String, String> space : server.rows(TABLESPACES)) {
      scripts.addToHead(
          "CREATE TABLESPACE %s FILE_BLOCK_SIZE = %s;\n"
              .formatted(Sql.quoted(space.getOrDefault("name", "")), space.get("size")));
    }
    for (Map<String, String> system : server.rows(REFERENCE_SYSTEMS)) {
      scripts.addToHead(system.get("statement") + ";\n");
    }
    List<String> databases =
        server.rows(DATABASES).stream().map(row -> row.getOrDefault("name", "")).toList();
    for (String database : databases) {
      scripts.addDatabase(database, tables);
    }
    for (String database : databases) {
      scripts.use(database);
      scripts.addEvents(database);
    }
  }
}
