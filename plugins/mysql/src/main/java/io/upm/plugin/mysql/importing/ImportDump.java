package io.upm.plugin.mysql.importing;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.WritePause;
import io.upm.plugin.mysql.client.MessageText;
import io.upm.plugin.mysql.client.Sql;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Streams a dump of the source into the target, and finds its position in the binary log. The
 * source's tables are locked only until mysqldump has its snapshot, so no write lies between the
 * position and the snapshot.
 */
record ImportDump(MysqlImportServers servers, ActionContext context, ImportedDatabases databases) {
  /** The script is fixed. Files and names are its arguments. */
  private static final String PIPELINE =
      """
      source=$1 target=$2 log=$3; shift 3
      mysqldump --defaults-file="$source" "$@" 2>"$log" | mysql --defaults-file="$target" --binary-mode --max-allowed-packet=1G
      """;

  /** Events would start to run on the target, so they are copied separately. */
  private static final List<String> OPTIONS =
      List.of(
          "--verbose",
          "--single-transaction",
          "--skip-lock-tables",
          "--quick",
          "--routines",
          "--triggers",
          "--skip-events",
          "--hex-blob",
          "--no-tablespaces",
          "--set-gtid-purged=OFF",
          "--column-statistics=0",
          "--network-timeout",
          "--default-character-set=utf8mb4",
          "--max-allowed-packet=1G",
          "--databases",
          "--");

  /** mysqldump logs this for its first database, after it has started its transaction. */
  private static final String HAS_SNAPSHOT = "-- Setting savepoint";

  private static final Pattern EVENT_STATUS =
      Pattern.compile("(ON COMPLETION (?:NOT )?PRESERVE) ENABLE ");

  SourcePosition load(SqlSession target, Duration maxPause) throws SQLException {
    List<Path> files = Stream.of("-source.cnf", "-target.cnf", ".log").map(servers::file).toList();
    Path log = files.getLast();
    ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    try {
      FileWork.run(
          "the import's files can't be written",
          () -> {
            OwnerOnly.write(files.get(0), servers.sourceOptions());
            OwnerOnly.write(files.get(1), servers.targetOptions());
            OwnerOnly.write(log, List.of());
          });
      SourcePosition position;
      Future<ProcessRunner.Result> pipeline;
      try (SqlSession locker = servers.openSource()) {
        WritePause pause = databases.lockTables(locker, maxPause);
        position = SourcePosition.current(locker);
        pipeline =
            executor.submit(() ->
                context.processes().run(command(files), new byte[0], MysqlImportServers.UNLIMITED));
        while (!pipeline.isDone() && !read(log).contains(HAS_SNAPSHOT)) {
          pause.remaining("mysqldump to start");
          locker.pause(Duration.ofMillis(10));
        }
        // This fails if the session, and with it the locks, was lost in the meantime.
        locker.run("UNLOCK TABLES");
      }
      awaitSuccess(pipeline, target, log);
      return position;
    } finally {
      executor.shutdownNow();
      executor.close();
      FileWork.run(
          "the import's files can't be deleted",
          () -> {
            for (Path file : files) {
              Files.deleteIfExists(file);
            }
          });
    }
  }

  private ProcessSpec command(List<Path> files) {
    var command = new ArrayList<>(List.of("bash", "-o", "pipefail", "-c", PIPELINE, "import"));
    files.forEach(file -> command.add(file.toString()));
    command.addAll(OPTIONS);
    command.addAll(databases.names());
    return new ProcessSpec(command, Map.of(), context.instance().layout().run());
  }

  private void awaitSuccess(Future<ProcessRunner.Result> pipeline, SqlSession target, Path log)
      throws SQLException {
    long total;
    try (SqlSession source = servers.openSource()) {
      total = databases.tables(source).size();
    }
    while (!pipeline.isDone()) {
      context.progress(
          new Progress(Math.max(0, databases.tables(target).size() - 1), total, "copying tables"));
      target.pause(Duration.ofSeconds(1));
    }
    if (pipeline.state() == Future.State.FAILED) {
      throw PluginException.retryable(
          "The dump can't be run: " + pipeline.exceptionNow().getMessage(),
          pipeline.exceptionNow());
    }
    if (!pipeline.resultNow().succeeded()) {
      // The client prints the failed statement, with its rows, before the error.
      Stream<String> errors =
          Stream.concat(
              pipeline
                  .resultNow()
                  .output()
                  .lines()
                  .filter(line -> line.matches("(ERROR|mysql:|import:).*")),
              read(log).lines().filter(line -> !line.startsWith("--") && !line.isBlank()));
      throw PluginException.user(
          "The copy failed: "
              + errors.limit(3).map(MessageText::truncate).collect(Collectors.joining("; ")));
    }
  }

  private static String read(Path log) {
    return FileWork.get(
        "mysqldump's log can't be read",
        () -> new String(Files.readAllBytes(log), StandardCharsets.UTF_8));
  }

  /** Creates the source's events as disabled. */
  void copyEvents(SqlSession source) throws SQLException {
    try (SqlSession target = servers.openTarget()) {
      for (Map<String, String> event :
          source.rows(
              "SELECT event_schema AS db, event_name AS name FROM information_schema.events WHERE "
                  + databases.contain("event_schema"))) {
        Map<String, String> definition =
            source.row("SHOW CREATE EVENT " + ImportedDatabases.qualifiedName(event)).orElseThrow();
        target.run("USE " + Sql.quoted(event.getOrDefault("db", "")));
        target.run(
            "SET SESSION sql_mode = ?, time_zone = ?, collation_connection = ?",
            definition.getOrDefault("sql_mode", ""),
            definition.getOrDefault("time_zone", ""),
            definition.getOrDefault("collation_connection", ""));
        target.run(
            EVENT_STATUS
                .matcher(definition.getOrDefault("create event", ""))
                .replaceFirst("$1 DISABLE "));
      }
    }
  }
}
