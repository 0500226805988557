package io.upm.plugin.postgresql.engine;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A server on a data directory that is not in use yet. It is reachable only through a socket in a
 * private folder. Closing it without {@link #stop} leaves data that must be discarded.
 */
public final class PrivatePostgres implements AutoCloseable {
  private static final Duration SERVER_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(10);

  private final Instance instance;
  private final ProcessRunner processes;
  private final Path data;
  private final Path scratch;

  public PrivatePostgres(Instance instance, ProcessRunner processes, Path data) throws IOException {
    this.instance = instance;
    this.processes = processes;
    this.data = data;
    // The server of a crashed attempt may still have its socket. It exits once its data is deleted.
    this.scratch = Files.createTempDirectory(instance.layout().run(), "init");
  }

  /**
   * Starts it with the set's parameters, because an extension may need its preloaded library.
   *
   * @return the error if it doesn't start
   */
  public Optional<String> start(Map<String, String> settings) throws IOException {
    PostgresLayout layout = PostgresLayout.of(instance);
    Files.createDirectories(layout.settings());
    Path hba = Files.writeString(scratch.resolve("pg_hba.conf"), "local all all trust\n");
    var overrides = new TreeMap<>(settings);
    overrides.putAll(
        Map.of(
            "listen_addresses", "",
            "unix_socket_directories", scratch.toString(),
            "hba_file", hba.toString(),
            "ssl", "off",
            "archive_mode", "off",
            "synchronous_standby_names", "",
            // The whole directory is flushed before it is moved into place.
            "fsync", "off"));
    Path configuration =
        Files.writeString(
            scratch.resolve(PostgresLayout.MAIN),
            "include %s\n%s"
                .formatted(
                    Quoted.setting(layout.configuration().toString()),
                    SettingsFile.text(overrides)));
    Path log = scratch.resolve("server.log");
    List<String> arguments =
        List.of(
            "start",
            "--pgdata=" + data,
            "--log=" + log,
            "--timeout=" + SERVER_TIMEOUT.toSeconds(),
            "--options=--config_file='%s'".formatted(configuration));
    ProcessRunner.Result result =
        processes.run(programs().spec("pg_ctl", arguments), new byte[0], SERVER_TIMEOUT);
    if (result.succeeded()) {
      return Optional.empty();
    }
    return Optional.of(
        errorIn(
            Files.exists(log)
                ? new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                : result.output()));
  }

  /**
   * Runs a script as the superuser, until its first error.
   *
   * @param options the session's settings, such as {@code -c role=none}
   * @param rows the file for the results of queries, one line for each row
   */
  public ProcessRunner.Result psql(
      String database, String options, String sql, Path rows, Duration timeout) {
    List<String> arguments =
        List.of(
            "--no-psqlrc",
            "--quiet",
            "--no-align",
            "--tuples-only",
            "--output=" + rows,
            "--set=ON_ERROR_STOP=1",
            // Otherwise an error quotes its statement.
            "--set=VERBOSITY=terse",
            "--host=" + scratch,
            "--port=" + PostgresEngine.port(instance),
            "--username=" + instance.user(PostgresEngine.ADMIN),
            "--dbname=dbname=%s client_encoding=UTF8 options=%s"
                .formatted(Quoted.connection(database), Quoted.connection(options)),
            "--file=-");
    return processes.run(
        programs().spec("psql", arguments), (sql + "\n").getBytes(StandardCharsets.UTF_8), timeout);
  }

  /** Shuts it down cleanly. */
  public void stop() {
    programs().run(processes, "pg_ctl", stopArguments("fast", SERVER_TIMEOUT), "", SERVER_TIMEOUT);
  }

  @Override
  public void close() throws IOException {
    if (Files.exists(data.resolve("postmaster.pid"))) {
      processes.run(
          programs().spec("pg_ctl", stopArguments("immediate", ABORT_TIMEOUT)),
          new byte[0],
          SERVER_TIMEOUT);
    }
    Directories.delete(scratch);
  }

  private List<String> stopArguments(String mode, Duration timeout) {
    return List.of(
        "stop", "--pgdata=" + data, "--mode=" + mode, "--timeout=" + timeout.toSeconds());
  }

  /** Notices may come before the error, and the server's shutdown after it. */
  public static String errorIn(String output) {
    return output
        .lines()
        .filter(line -> line.matches(".*(ERROR|FATAL|error):.*"))
        .findFirst()
        .orElseGet(() -> PostgresPrograms.lastLines(output))
        .replaceFirst("^psql:<stdin>:(\\d+):", "line $1:");
  }

  private PostgresPrograms programs() {
    return PostgresPrograms.of(instance);
  }
}
