package io.upm.plugin.postgresql.engine;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.config.SecretReferences;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.client.SystemRoles;
import io.upm.plugin.postgresql.config.PostgresParameters;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import io.upm.spi.instance.ProcessRunner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the parameter {@code init_sql} on a new data directory, with a private server that no client
 * can reach. The directory is moved into place only afterwards. So the data has the effect of
 * exactly one complete run: after a failure or a crash, the next attempt starts with a new
 * directory. Clones and restores don't create their data this way, and never run it.
 */
record PostgresInitSql(Instance instance, AgentContext context, String script) {
  private static final Logger LOG = LoggerFactory.getLogger(PostgresInitSql.class);
  private static final Duration SCRIPT_TIMEOUT = Duration.ofMinutes(30);
  private static final Duration SERVER_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration PEER_TIMEOUT = Duration.ofSeconds(10);
  private static final String HAS_DATA =
      "SELECT NOT pg_is_in_recovery() OR NOT starts_with(coalesce(current_setting('%s', true), ''), '%s')"
          .formatted(StandbyStart.DATA_MARKER, StandbyStart.EMPTY);

  /** Returns the script, unless there is none or this unit will be cloned from another one. */
  static Optional<PostgresInitSql> dueFor(Instance instance, AgentContext context) {
    return Optional.ofNullable(
            SettingsFile.read(PostgresLayout.of(instance).configuration())
                .get(PostgresParameters.INIT_SQL))
        .filter(script -> !script.isBlank())
        .map(script -> new PostgresInitSql(instance, context, script))
        .filter(PostgresInitSql::createsTheSetsData);
  }

  /**
   * The first unit of a set may also have lost its volume. If no other unit can be reached then,
   * the script runs on data that a clone replaces later.
   */
  private boolean createsTheSetsData() {
    int ordinal = instance.identity().ordinal();
    return !PostgresEngine.isReplicated(instance.mode())
        || (instance.peers().stream().noneMatch(peer -> peer.ordinal() < ordinal)
            && instance.peers().stream()
                .filter(peer -> peer.ordinal() != ordinal)
                .noneMatch(this::hasData));
  }

  /** Logs in as the replication user, which may connect from any address. */
  private boolean hasData(Peer peer) {
    String user = instance.user(PostgresEngine.REPLICATION);
    var login =
        PostgresLogin.local(instance, user, PostgresLogin.password(context.accounts(), user))
            .atPeer(peer, instance);
    try (PostgresSession session = PostgresSession.open(login, PEER_TIMEOUT)) {
      return session.value(HAS_DATA).equals("t");
    } catch (SQLException e) {
      LOG.info(
          "{} is assumed to have no data, because it doesn't answer: {}",
          peer.unit(),
          e.getMessage());
      return false;
    }
  }

  /**
   * Runs the script, and leaves the data cleanly shut down.
   *
   * @throws PluginException of kind USER if a statement fails
   */
  void run(Path data) throws IOException {
    String resolved =
        SecretReferences.resolve(
            PostgresParameters.INIT_SQL, script, context.accounts(), this::escape);
    // The server of a crashed attempt may still have its socket. It exits once its data is deleted.
    Path scratch = Files.createTempDirectory(instance.layout().run(), "init");
    try {
      start(data, scratch);
      ProcessRunner.Result result = psql(scratch, resolved);
      if (!result.succeeded()) {
        throw failure(
            "failed: " + SecretReferences.withoutValues(errorIn(result.output()), script));
      }
      // The script may have changed UPM's roles, and a standby couldn't repair them.
      result =
          psql(
              scratch,
              "SET search_path = pg_catalog; "
                  + SystemRoles.transaction(instance, context.accounts()));
      if (!result.succeeded()) {
        throw failure("has made UPM's own roles unusable: " + errorIn(result.output()));
      }
      programs()
          .run(
              context.processes(),
              "pg_ctl",
              stop(data, "fast", SERVER_TIMEOUT),
              "",
              SERVER_TIMEOUT);
    } finally {
      if (Files.exists(data.resolve("postmaster.pid"))) {
        context
            .processes()
            .run(
                programs().spec("pg_ctl", stop(data, "immediate", ABORT_TIMEOUT)),
                new byte[0],
                SERVER_TIMEOUT);
      }
      Directories.delete(scratch);
    }
  }

  /** Escapes a value for a string in single quotes. */
  private String escape(String value) {
    boolean backslashEscapes =
        "off"
            .equals(
                SettingsFile.read(PostgresLayout.of(instance).configuration())
                    .get("standard_conforming_strings"));
    return (backslashEscapes ? value.replace("\\", "\\\\") : value).replace("'", "''");
  }

  /** The server has the set's parameters, because an extension may need its preloaded library. */
  private void start(Path data, Path scratch) throws IOException {
    PostgresLayout layout = PostgresLayout.of(instance);
    Files.createDirectories(layout.settings());
    Path hba = Files.writeString(scratch.resolve("pg_hba.conf"), "local all all trust\n");
    var overrides =
        new TreeMap<>(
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
        context.processes().run(programs().spec("pg_ctl", arguments), new byte[0], SERVER_TIMEOUT);
    if (!result.succeeded()) {
      String output =
          Files.exists(log)
              ? new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
              : result.output();
      throw failure("can't run, because the server doesn't start: " + errorIn(output));
    }
  }

  private ProcessRunner.Result psql(Path scratch, String sql) {
    List<String> arguments =
        List.of(
            "--no-psqlrc",
            "--quiet",
            "--output=/dev/null",
            "--set=ON_ERROR_STOP=1",
            // Otherwise an error quotes its statement.
            "--set=VERBOSITY=terse",
            "--host=" + scratch,
            "--port=" + PostgresEngine.port(instance),
            "--username=" + instance.user(PostgresEngine.ADMIN),
            "--dbname=dbname=%s client_encoding=UTF8".formatted(PostgresLogin.MAINTENANCE),
            "--file=-");
    return context
        .processes()
        .run(
            programs().spec("psql", arguments),
            (sql + "\n").getBytes(StandardCharsets.UTF_8),
            SCRIPT_TIMEOUT);
  }

  private static List<String> stop(Path data, String mode, Duration timeout) {
    return List.of(
        "stop", "--pgdata=" + data, "--mode=" + mode, "--timeout=" + timeout.toSeconds());
  }

  /** Notices may come before the error, and the server's shutdown after it. */
  private static String errorIn(String output) {
    return output
        .lines()
        .filter(line -> line.matches(".*(ERROR|FATAL|error):.*"))
        .findFirst()
        .orElseGet(() -> PostgresPrograms.lastLines(output))
        .replaceFirst("^psql:<stdin>:(\\d+):", "line $1:");
  }

  private static PluginException failure(String what) {
    return PluginException.user(
        "spec.parameters.%s %s. Correct spec.parameters; the script then runs again on new data"
            .formatted(PostgresParameters.INIT_SQL, what));
  }

  private PostgresPrograms programs() {
    return PostgresPrograms.of(instance);
  }
}
