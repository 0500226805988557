package io.upm.plugin.mysql.engine;

import io.upm.plugin.kit.volume.DirectoryProgress;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlClients;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.VerbatimSession;
import io.upm.plugin.mysql.config.MallocArenas;
import io.upm.plugin.mysql.dump.LoadRules;
import io.upm.spi.PluginException;
import io.upm.spi.action.ClonedServer;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessRunner.Result;
import io.upm.spi.instance.ProcessSpec;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/**
 * A temporary server on a data directory that is not in use yet. It is reachable only through its
 * own socket, and runs without networking, grant tables, events and binary log. If anything fails,
 * its directory is discarded.
 */
public final class PrivateServer implements AutoCloseable {
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(30);
  private static final Duration PING_INTERVAL = Duration.ofMillis(100);
  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration RUN_TIMEOUT = Duration.ofDays(7);
  private static final Duration STOP_TIMEOUT = Duration.ofMinutes(30);

  private static final String SYNTAX_ERROR = "ERROR 1064 ";

  private static final String ROW_PREFIX = "upm: ";
  private static final String RELAY_LOG = "relay";

  /** The logs may create an account with it, although the parameter is gone by now. */
  private static final String NATIVE_PASSWORD = "--loose-mysql-native-password=ON";

  private static final String USER = "upm.restore";
  private static final String ACCOUNT = "'%s'@'localhost'".formatted(USER);

  private final ProcessRunner processes;
  private final Path directory;
  private final Path socket;
  private final FutureTask<Result> exit;
  private final Thread thread;
  private final boolean hasBinaryLog;
  private String user = "root";

  private PrivateServer(ProcessRunner processes, Path directory, Path socket, ProcessSpec server) {
    this.processes = processes;
    this.directory = directory;
    this.socket = socket;
    this.hasBinaryLog = !server.command().contains(PrivateServerOptions.NO_BINARY_LOG);
    this.exit = new FutureTask<>(() -> processes.run(server, new byte[0], RUN_TIMEOUT));
    this.thread = Thread.ofVirtual().name("private server").start(exit);
  }

  /**
   * Starts a server and waits until it accepts connections.
   *
   * @param data its data directory
   * @param directory its working directory
   */
  public static PrivateServer open(
      Instance instance, ProcessRunner processes, Path data, Path directory) {
    return start(instance, processes, directory, options(instance, data, directory));
  }

  /** Starts a server that has no authentication plugin which the unit's own server would lack. */
  public static PrivateServer openAsConfigured(
      Instance instance, ProcessRunner processes, Path data, Path directory) {
    List<String> command = options(instance, data, directory);
    command.remove(NATIVE_PASSWORD);
    return start(instance, processes, directory, command);
  }

  /**
   * Starts a server that recreates the tables of a dump or a log as their original server had them.
   */
  public static PrivateServer openRestoring(
      Instance instance, ProcessRunner processes, Path data, Path directory) {
    List<String> command = options(instance, data, directory);
    command.addAll(LoadRules.SERVER_OPTIONS);
    return start(instance, processes, directory, command);
  }

  /**
   * Starts a server and forces an upgrade of its system tables, which may come from an earlier
   * release than the data directory.
   */
  public static PrivateServer openUpgrading(
      Instance instance, ProcessRunner processes, Path data, Path directory) {
    List<String> command = options(instance, data, directory);
    command.addAll(LoadRules.SERVER_OPTIONS);
    command.add("--upgrade=FORCE");
    return start(instance, processes, directory, command);
  }

  /**
   * Starts a server that recovers from a crash with the help of its binary log, where a commit may
   * be that InnoDB has only prepared. Its clients log nothing.
   *
   * @param binaryLog the path of the log's files, without an extension
   */
  static PrivateServer openRecovering(
      Instance instance, ProcessRunner processes, Path data, Path binaryLog, Path directory) {
    List<String> command = options(instance, data, directory);
    command.remove(PrivateServerOptions.NO_BINARY_LOG);
    command.addAll(
        List.of(
            "--log-bin=" + binaryLog,
            "--log-replica-updates=OFF",
            // The list of cached pages is left for the unit's own server.
            "--innodb-buffer-pool-load-at-startup=OFF",
            "--innodb-buffer-pool-dump-at-shutdown=OFF"));
    return start(instance, processes, directory, command);
  }

  private static List<String> options(Instance instance, Path data, Path directory) {
    MysqlDataLayout layout = MysqlDataLayout.of(instance);
    var options =
        new ArrayList<>(
            List.of(
                "mysqld",
                "--defaults-file=" + layout.options(),
                "--datadir=" + data,
                "--tmpdir=" + directory,
                "--socket=" + socket(instance),
                "--pid-file=" + instance.layout().run().resolve("restore.pid"),
                "--skip-networking",
                "--mysqlx=OFF",
                "--skip-grant-tables",
                "--event-scheduler=OFF",
                "--skip-replica-start",
                // A replica's data refers to relay logs, which this server would otherwise use or
                // delete.
                "--relay-log=" + directory.resolve(RELAY_LOG),
                // Archived logs may have been written with this server's id.
                "--replicate-same-server-id",
                "--replica-max-allowed-packet=1G",
                "--replica-sql-verify-checksum=ON",
                // The original server has accepted every table.
                "--innodb-strict-mode=OFF",
                NATIVE_PASSWORD,
                // A large value is longer in a statement than in a table.
                "--max-allowed-packet=1G",
                // The data is discarded after a crash, and a clean shutdown flushes everything.
                "--innodb-flush-log-at-trx-commit=0"));
    if (ClonedServer.isClone(instance)) {
      // A clone's restore drops the tables of this engine, which the original may have turned off.
      options.add("--loose-federated=ON");
    }
    options.addAll(PrivateServerOptions.options());
    return options;
  }

  private static Path socket(Instance instance) {
    return instance.layout().run().resolve("restore.sock");
  }

  private static PrivateServer start(
      Instance instance, ProcessRunner processes, Path directory, List<String> command) {
    var server =
        new PrivateServer(
            processes,
            directory,
            socket(instance),
            new ProcessSpec(
                command,
                MallocArenas.environment(instance.limits(), instance.settings()),
                directory));
    try {
      // The recovery of a large copy may take hours.
      new DirectoryProgress(directory, STALL_TIMEOUT)
          .run("the starting private server", server::awaitReady, _ -> {});
    } catch (RuntimeException e) {
      server.close();
      throw e;
    }
    return server;
  }

  /** Returns a client process that reads statements from its standard input. */
  public ProcessSpec client() {
    return client(List.of());
  }

  private ProcessSpec client(List<String> options) {
    var all = new ArrayList<>(MysqlClients.CLIENT_OPTIONS);
    if (hasBinaryLog) {
      all.add("--init-command=SET sql_log_bin = 0");
    }
    all.addAll(options);
    return program("mysql", all);
  }

  public Path socket() {
    return socket;
  }

  /** Opens a session whose statements may take very long. */
  public MysqlSession openSession() throws SQLException {
    return MysqlSession.open(socket, user, RUN_TIMEOUT);
  }

  public VerbatimSession openVerbatimSession() throws SQLException {
    return VerbatimSession.open(socket, user);
  }

  /**
   * Loads the grant tables, so that account statements can run. It creates a temporary account for
   * itself, which {@link #finish} drops.
   */
  public void loadGrantTables() {
    run(
        """
        FLUSH PRIVILEGES;
        DROP USER IF EXISTS %1$s;
        CREATE USER %1$s;
        GRANT ALL ON *.* TO %1$s WITH GRANT OPTION;
        """
            .formatted(ACCOUNT),
        "the grant tables can't be loaded");
    user = USER;
  }

  /** Returns the path of a replication channel's relay log or index. */
  public Path relayLog(String channel, String extension) {
    return directory.resolve("%s-%s.%s".formatted(RELAY_LOG, channel, extension));
  }

  /** Returns the server's executed GTID set. */
  public GtidSet executed() {
    return GtidSet.parse(queryStrings("@@GLOBAL.gtid_executed", "DUAL").getFirst());
  }

  /**
   * Runs a query for one text column.
   *
   * @param expression the column, which may contain any character
   * @param from the FROM clause
   * @return one value per row
   */
  public List<String> queryStrings(String expression, String from) {
    String output =
        run(
            "SET NAMES utf8mb4;\nSELECT CONCAT('%s', HEX(%s)) FROM %s;\n"
                .formatted(ROW_PREFIX, expression, from),
            "the private server can't be queried");
    // The client may print warnings too.
    return output
        .lines()
        .filter(line -> line.startsWith(ROW_PREFIX))
        .map(line -> HexFormat.of().parseHex(line.substring(ROW_PREFIX.length())))
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
        .toList();
  }

  /** Runs statements that may take very long. */
  public void execute(String statements, String failureMessage) {
    run(statements, failureMessage, RUN_TIMEOUT);
  }

  private String run(String statements, String failureMessage) {
    return run(statements, failureMessage, QUERY_TIMEOUT);
  }

  private String run(String statements, String failureMessage, Duration timeout) {
    Result done =
        processes.run(
            client(List.of("--batch", "--raw", "--skip-column-names")),
            statements.getBytes(StandardCharsets.UTF_8),
            timeout);
    if (!done.succeeded()) {
      // A syntax error quotes the statement, which may contain a password.
      String output =
          done.output().contains(SYNTAX_ERROR)
              ? "a statement has a syntax error"
              : done.output().strip();
      throw PluginException.retryable(failureMessage + ": " + output, null);
    }
    return done.output();
  }

  /** Loads the grant tables, runs statements (one per line), and shuts the server down cleanly. */
  public void finish(byte[] statements) {
    var all = new ByteArrayOutputStream();
    all.writeBytes("FLUSH PRIVILEGES;\n".getBytes(StandardCharsets.UTF_8));
    all.writeBytes(statements);
    all.writeBytes(
        "\nDROP USER IF EXISTS %s;\n".formatted(ACCOUNT).getBytes(StandardCharsets.UTF_8));
    stop(all.toByteArray(), "the restored accounts can't be updated");
  }

  /** Runs statements and shuts the server down cleanly. */
  public void stop(String statements) {
    stop(statements.getBytes(StandardCharsets.UTF_8), "the private server can't be stopped");
  }

  private void stop(byte[] statements, String failureMessage) {
    var all = new ByteArrayOutputStream();
    all.writeBytes(statements);
    all.writeBytes("SHUTDOWN;\n".getBytes(StandardCharsets.UTF_8));
    Result done = processes.run(client(), all.toByteArray(), STOP_TIMEOUT);
    if (!done.succeeded()) {
      throw PluginException.retryable(failureMessage + ": " + done.output().strip(), null);
    }
    Result ended = awaitExit(STOP_TIMEOUT);
    if (!ended.succeeded()) {
      throw PluginException.retryable(
          "the private server ended with exit code %d: %s"
              .formatted(ended.exitCode(), ServerLog.firstError(ended.output())),
          null);
    }
  }

  /** Kills the server if it is still running. Its data is no longer needed. */
  @Override
  public void close() {
    thread.interrupt();
    boolean interrupted = Thread.interrupted();
    try {
      thread.join(QUERY_TIMEOUT);
    } catch (InterruptedException e) {
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void awaitReady() {
    ProcessSpec ping = program("mysqladmin", List.of("--connect-timeout=2", "ping"));

    while (!processes.run(ping, new byte[0], QUERY_TIMEOUT).succeeded()) {
      if (exit.isDone()) {
        throw PluginException.retryable(
            "the private server did not start: "
                + ServerLog.firstError(awaitExit(QUERY_TIMEOUT).output()),
            null);
      }
      LockSupport.parkNanos(PING_INTERVAL.toNanos());
      if (Thread.currentThread().isInterrupted()) {
        throw PluginException.retryable("interrupted", null);
      }
    }
  }

  private Result awaitExit(Duration timeout) {
    try {
      return exit.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw PluginException.retryable("interrupted", e);
    } catch (TimeoutException e) {
      throw PluginException.retryable("the private server does not stop", e);
    } catch (ExecutionException e) {
      throw PluginException.retryable("the private server can't be run: " + e.getMessage(), e);
    }
  }

  private ProcessSpec program(String name, List<String> options) {
    var command =
        new ArrayList<>(List.of(name, "--no-defaults", "--socket=" + socket, "--user=" + user));
    command.addAll(options);
    return new ProcessSpec(command, Map.of(), directory);
  }
}
