package io.upm.plugin.postgresql.backup;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.backup.MaskScript;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.engine.PrivatePostgres;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.instance.ProcessRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a clone's masking script, and then removes every trace of the values that it has replaced.
 *
 * <p>Old values stay in dead rows, dropped columns, indexes, materialized views, statistics, the
 * WAL and the files of unfinished transactions. A table that the script didn't change may have dead
 * rows with them too, so all tables are rewritten.
 */
record PostgresMasking(PrivatePostgres server, Path data, Path staging, ActionContext context) {
  /** A database's own settings must not limit or redirect a session. */
  private static final String OPTIONS =
      "-c role=none -c statement_timeout=0 -c lock_timeout=0 -c default_transaction_read_only=off -c session_replication_role=origin";

  private static final String DATABASES =
      "SELECT encode(convert_to(datname, 'UTF8'), 'hex') FROM pg_database WHERE datallowconn AND datconnlimit <> -2 ORDER BY datname";

  /**
   * Users' triggers and rules could copy old values into other tables. Those of foreign keys stay
   * on, so that a changed key leaves no old value in a child table. The rows are the statements
   * that turn them on again.
   */
  private static final String SUSPEND_TRIGGERS =
      """
      SELECT format('ROLLBACK PREPARED %L', gid) FROM pg_prepared_xacts WHERE database = current_database() \\gexec
      UPDATE pg_trigger t SET tgenabled = 'D' FROM pg_trigger o WHERE o.oid = t.oid AND NOT t.tgisinternal AND t.tgtype & 64 = 0
        RETURNING format('UPDATE pg_trigger SET tgenabled = %L WHERE oid = %s;', o.tgenabled, o.oid);
      UPDATE pg_rewrite r SET ev_enabled = 'D' FROM pg_rewrite o JOIN pg_class c ON c.oid = o.ev_class WHERE o.oid = r.oid AND c.relkind IN ('r', 'p')
        RETURNING format('UPDATE pg_rewrite SET ev_enabled = %L WHERE oid = %s;', o.ev_enabled, o.oid);
      UPDATE pg_event_trigger e SET evtenabled = 'D' FROM pg_event_trigger o WHERE o.oid = e.oid
        RETURNING format('UPDATE pg_event_trigger SET evtenabled = %L WHERE oid = %s;', o.evtenabled, o.oid);
      """;

  /**
   * All views are emptied first, so that one fails instead of reading another's old rows. One that
   * never succeeds, such as that of a foreign table, stays empty.
   */
  private static final String REFRESH_VIEWS =
      """
      DO $$DECLARE pending regclass[]; one regclass; before int; BEGIN
        pending := ARRAY(SELECT oid FROM pg_class WHERE relkind = 'm' AND relispopulated ORDER BY oid);
        FOREACH one IN ARRAY pending LOOP EXECUTE format('REFRESH MATERIALIZED VIEW %s WITH NO DATA', one); END LOOP;
        LOOP
          before := cardinality(pending);
          FOREACH one IN ARRAY pending LOOP
            BEGIN
              EXECUTE format('REFRESH MATERIALIZED VIEW %s', one);
              pending := array_remove(pending, one);
            EXCEPTION WHEN object_not_in_prerequisite_state OR connection_exception THEN NULL;
            END;
          END LOOP;
          EXIT WHEN cardinality(pending) IN (0, before);
        END LOOP;
      END$$;
      """;

  /** The rows are the files that are in use afterwards. */
  private static final String REWRITE =
      """
      DELETE FROM pg_catalog.pg_statistic;
      DELETE FROM pg_catalog.pg_statistic_ext_data;
      VACUUM FULL;
      ANALYZE;
      SELECT path FROM pg_catalog.pg_class, pg_catalog.pg_relation_filepath(oid) path WHERE path IS NOT NULL;
      """;

  private static final String OWN_SESSION = "SET search_path = pg_catalog;\n";
  private static final Pattern RELATION_FILE = Pattern.compile("(\\d+)(_[a-z]+)?(\\.\\d+)?");

  void run(MaskScript script) throws IOException {
    Optional<String> error = server.start(settings());
    if (error.isPresent()) {
      throw PluginException.user("The server for the masking doesn't start: " + error.get());
    }
    var resumption = new HashMap<String, String>();
    List<String> databases = databases();
    for (String database : databases) {
      resumption.put(
          database, Files.readString(query(database, OWN_SESSION + SUSPEND_TRIGGERS, script)));
    }
    context.progress(new Progress(0, 0, "running the masking script"));
    runScript(script, databases);
    var inUse = new HashSet<Path>();
    databases = databases();
    for (String database : databases) {
      context.progress(
          new Progress(
              databases.indexOf(database), databases.size(), "rewriting the masked tables"));
      String statements =
          REFRESH_VIEWS + REWRITE + OWN_SESSION + resumption.getOrDefault(database, "");
      Files.readAllLines(query(database, statements, script))
          .forEach(file -> inUse.add(data.resolve(file)));
    }
    List<String> folders =
        Files.readAllLines(
            query(
                PostgresLogin.MAINTENANCE,
                "SELECT oid FROM pg_catalog.pg_database WHERE datconnlimit <> -2",
                script));
    server.stop();
    deleteUnusedFiles(folders, inUse);
    Directories.delete(data.resolve("pg_stat/pg_stat_statements.stat"));
    PostgresPrograms.of(context.instance())
        .run(
            context.processes(),
            "pg_resetwal",
            List.of("--pgdata=" + data),
            "",
            PrivateRecovery.UNLIMITED);
  }

  private Map<String, String> settings() {
    // The rewritten tables need no WAL, and autovacuum's snapshots would keep dead rows.
    var settings =
        new HashMap<>(
            Map.of(
                "wal_level",
                "minimal",
                "max_wal_senders",
                "0",
                "autovacuum",
                "off",
                "logging_collector",
                "off"));
    if (PostgresEngine.majorVersion(context.instance()) >= 17) {
      settings.putAll(
          Map.of("summarize_wal", "off", "sync_replication_slots", "off", "event_triggers", "off"));
    }
    return settings;
  }

  /** psql also succeeds if it stops early, or rolls back a transaction that was left open. */
  private void runScript(MaskScript script, List<String> databases) throws IOException {
    List<String> own =
        databases.stream()
            .filter(name -> !Set.of(PostgresLogin.MAINTENANCE, "template1").contains(name))
            .toList();
    String end = "upm-mask-" + UUID.randomUUID();
    ProcessRunner.Result result =
        server.psql(
            own.size() == 1 ? own.getFirst() : PostgresLogin.MAINTENANCE,
            OPTIONS,
            "%s\n;\nDISCARD ALL;\n\\echo %s".formatted(script.text(), end),
            Path.of("/dev/null"),
            PrivateRecovery.UNLIMITED);
    String error = PrivatePostgres.errorIn(result.output());
    if (error.contains("DISCARD ALL cannot run")) {
      throw script.failure("it leaves a transaction open. End it with COMMIT.");
    }
    if (!result.succeeded() && !error.contains(end)) {
      throw script.failure(
          error
              + (own.size() > 1 && error.contains("does not exist")
                  ? ". With several databases, the script starts in postgres. Choose one with: \\connect DATABASE"
                  : ""));
    }
    if (!result.succeeded() || !result.output().contains(end)) {
      throw script.failure("it stops before its end. Check its quotes and comments.");
    }
  }

  /** A crash leaves the files of tables and databases that were being created. */
  private void deleteUnusedFiles(List<String> folders, Set<Path> inUse) throws IOException {
    Set<Path> rewritten = inUse.stream().map(Path::getParent).collect(Collectors.toSet());
    for (Path folder : entries(data.resolve("base"))) {
      if (!folders.contains(folder.getFileName().toString())) {
        Directories.delete(folder);
      } else if (rewritten.contains(folder)) {
        for (Path file : entries(folder)) {
          Matcher name = RELATION_FILE.matcher(file.getFileName().toString());
          if (name.matches() && !inUse.contains(folder.resolve(name.group(1)))) {
            Files.delete(file);
          }
        }
      }
    }
  }

  private static List<Path> entries(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.toList();
    }
  }

  private List<String> databases() throws IOException {
    return RestoredData.readHexLines(
        query(PostgresLogin.MAINTENANCE, OWN_SESSION + DATABASES, new MaskScript("")));
  }

  /** Returns the file with the rows. An error may quote original values too. */
  private Path query(String database, String sql, MaskScript script) {
    Path rows = staging.resolve("rows");
    ProcessRunner.Result result =
        server.psql(database, OPTIONS, sql, rows, PrivateRecovery.UNLIMITED);
    if (!result.succeeded()) {
      throw script.failure(
          "UPM can't rewrite database %s: %s"
              .formatted(
                  database,
                  PrivatePostgres.errorIn(result.output()).replaceFirst("^line \\d+: *", "")));
    }
    return rows;
  }
}
