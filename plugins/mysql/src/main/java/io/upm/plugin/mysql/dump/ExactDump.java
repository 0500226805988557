package io.upm.plugin.mysql.dump;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.volume.StagingFolder;
import io.upm.plugin.mysql.client.MysqlClients;
import io.upm.plugin.mysql.client.OptionFiles;
import io.upm.spi.PluginException;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs mysqldump together with a {@code mysql} client, which dumps {@linkplain DumpedTable the
 * tables that mysqldump would change}. The output is one SQL script, and no row passes through the
 * agent.
 *
 * <p>Both programs take their snapshots while the caller holds up all writes, so they see the same
 * data. The caller calls {@link #start}, locks, calls {@link #takeSnapshots}, unlocks, and calls
 * {@link #proceed}. Files in a private directory signal these steps to the shell. {@link
 * LockedTables} get a second client.
 */
public final class ExactDump implements AutoCloseable {
  /** The script is fixed. Its arguments are the directory, the filter and mysqldump's options. */
  private static final String SCRIPT =
      """
      dir=$1 repair=$2; shift 2
      await() { until [[ -e $dir/$1 ]]; do [[ -d $dir ]] || return; sleep 0.01; done; }
      fail() { : >"$dir/failed"; sed '/^--/d' "$dir/log" >&2; return 1; }
      query() { mysql --defaults-file="$dir/source.cnf" --batch --raw --quick --skip-column-names --skip-reconnect %1$s; }
      definitions() { await planned && [[ ! -e $dir/failed ]] && cat "$dir/head.sql" >&3; }
      begin() {
        [[ -e $dir/lock.sql ]] || { definitions; return; }
        { cat "$dir/lock.sql" && definitions && cat "$dir/locked.sql"; } | { query || fail; }
      }
      dump() {
        { cat "$dir/snapshot.sql" &&
          { mysqldump --defaults-file="$dir/source.cnf" "$@" 2>"$dir/log" || fail; } | { begin && cat; } >&3 &&
          cat "$dir/tail.sql"
        } | { query || fail; }
      } 3>&1
      mkdir "$dir/started" && await locked || exit
      [[ -e $dir/target.cnf ]] || { dump "$@"; exit; }
      dump "$@" | LC_ALL=C sed "$repair" | mysql --defaults-file="$dir/target.cnf" %1$s
      """
          .formatted(String.join(" ", MysqlClients.CLIENT_OPTIONS));

  static final String SETTINGS =
      """
      SET NAMES utf8mb4 COLLATE utf8mb4_bin;
      SET character_set_results = 'binary', sql_mode = '', time_zone = '+00:00', transaction_isolation = 'REPEATABLE-READ', max_execution_time = 0,
        wait_timeout = 1728000, net_write_timeout = 86400, sql_big_selects = 1, sql_select_limit = ~0, group_concat_max_len = 4294967295, cte_max_recursion_depth = 1000;
      """;

  static final String SNAPSHOT =
      SETTINGS + "START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY;\nSAVEPOINT unlocked;\n";

  /** mysqldump logs this for its first database, after it has started its transaction. */
  private static final String HAS_SNAPSHOT = "-- Setting savepoint";

  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  private final SqlSession server;
  private final BiPredicate<String, String> scope;
  private final List<DumpedTable> inexact;
  private final List<DumpedTable> crowded;
  private final List<DumpedTable> tables;
  private final LockedTables locked;
  private final StagingFolder folder;
  private final String lockName = "upm_dump_" + UUID.randomUUID();
  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private List<String> refusedDefiners = List.of();

  /** Adds {@link #tables} to the scripts. */
  @FunctionalInterface
  public interface Contents {
    void addTo(DumpScripts scripts) throws IOException, SQLException;
  }

  /**
   * @param server a session with the server to dump, which stays open until {@link #proceed}
   *     returns
   * @param scope tests the names of a database and a table
   * @param run the directory for temporary files
   */
  public ExactDump(SqlSession server, BiPredicate<String, String> scope, Path run)
      throws IOException, SQLException {
    this.server = server;
    this.scope = scope;
    this.inexact = DumpedTable.find(server, scope);
    this.crowded = CrowdedTables.find(server, scope);
    this.tables = Stream.concat(inexact.stream(), crowded.stream()).distinct().toList();
    this.locked = new LockedTables(inexact, server);
    this.folder = StagingFolder.make(run, "dump-");
  }

  /** Returns the tables that mysqldump skips. */
  public List<DumpedTable> tables() {
    return tables;
  }

  /**
   * Returns where the caller must write the option file for the server to dump, before the start.
   */
  public Path sourceOptions() {
    return file("source.cnf");
  }

  /**
   * If the caller writes this option file, the dump is loaded into that server instead of being
   * printed.
   */
  public Path targetOptions() {
    return file("target.cnf");
  }

  /**
   * Makes a load fail before it creates an object for one of these accounts, given as user@host.
   */
  public void refuseDefiners(List<String> accounts) {
    refusedDefiners = List.copyOf(accounts);
  }

  /**
   * Starts the shell, and waits until it runs.
   *
   * @param arguments tell mysqldump what to dump
   * @param runner runs the shell to its end
   */
  public <T> Future<T> start(List<String> arguments, Function<ProcessSpec, T> runner)
      throws IOException, SQLException {
    // The named lock shows that the client has its snapshot.
    Files.writeString(
        file("snapshot.sql"), SNAPSHOT + "DO GET_LOCK('%s', 0);\n".formatted(lockName));
    if (!locked.isEmpty()) {
      Files.writeString(
          file("lock.sql"),
          locked.lockScript() + "DO GET_LOCK('%s_tables', 0);\n".formatted(lockName));
    }
    Files.createFile(file("log"));
    var command =
        new ArrayList<>(
            List.of(
                "bash",
                "-o",
                "pipefail",
                "-c",
                SCRIPT,
                "dump",
                folder.path().toString(),
                DumpRepair.importScript(refusedDefiners),
                "--verbose",
                "--single-transaction",
                "--quick",
                "--skip-triggers",
                "--hex-blob",
                "--set-gtid-purged=OFF",
                "--default-character-set=utf8mb4",
                "--max-allowed-packet=1G"));
    skipTables();
    command.addAll(arguments);
    Future<T> shell =
        executor.submit(() -> runner.apply(new ProcessSpec(command, Map.of(), folder.path())));
    while (!shell.isDone() && Files.notExists(file("started"))) {
      server.pause(POLL_INTERVAL);
    }
    return shell;
  }

  /** A command line has no space for thousands of names. */
  private void skipTables() throws IOException {
    try (Writer options = Files.newBufferedWriter(sourceOptions(), StandardOpenOption.APPEND)) {
      options.write("\n[mysqldump]\n");
      for (DumpedTable table : tables) {
        options.write(
            "ignore-table=%s\n"
                .formatted(OptionFiles.quoted(table.database() + "." + table.name())));
      }
    }
  }

  /**
   * Returns when both programs have their snapshots, or the dump has failed.
   *
   * @param checkDeadline throws if writes have waited for too long
   */
  public void takeSnapshots(Future<?> shell, Runnable checkDeadline)
      throws IOException, SQLException {
    Files.createFile(file("locked"));
    while (!shell.isDone() && Files.notExists(file("failed")) && !hasSnapshots()) {
      checkDeadline.run();
      server.pause(POLL_INTERVAL);
    }
    locked.readDefinitions(server);
  }

  private boolean isTaken(String namedLock) throws SQLException {
    return server.value("SELECT IS_FREE_LOCK('%s')".formatted(namedLock)).equals("0");
  }

  private boolean hasSnapshots() throws IOException, SQLException {
    return isTaken(lockName)
        && (locked.isEmpty() || isTaken(lockName + "_tables"))
        && Files.readString(file("log"), StandardCharsets.ISO_8859_1).contains(HAS_SNAPSHOT);
  }

  /**
   * Starts the output. Definitions are read only now, so that they have every column of the
   * snapshot.
   */
  public void proceed(Contents contents) throws IOException, SQLException {
    try (var scripts = new DumpScripts(server, locked, folder.path())) {
      contents.addTo(scripts);
    }
    if (!DumpedTable.find(server, scope).equals(inexact)
        || !locked.areSameAs(new LockedTables(inexact, server))
        || !CrowdedTables.areUnchanged(crowded, server)) {
      throw PluginException.retryable(
          "Tables were created or dropped while the dump started. Try again.", null);
    }
    Files.createFile(file("planned"));
  }

  private Path file(String name) {
    return folder.path().resolve(name);
  }

  /** Stops the programs if they still run. */
  @Override
  public void close() throws IOException {
    try (executor;
        folder) {
      executor.shutdownNow();
    }
  }
}
