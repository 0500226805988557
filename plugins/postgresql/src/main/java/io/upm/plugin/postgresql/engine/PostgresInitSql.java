package io.upm.plugin.postgresql.engine;

import io.upm.plugin.kit.config.SecretReferences;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.SystemRoles;
import io.upm.plugin.postgresql.config.PostgresParameters;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import io.upm.spi.instance.ProcessRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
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
    try (var server = new PrivatePostgres(instance, context.processes(), data)) {
      Optional<String> error = server.start(Map.of());
      if (error.isPresent()) {
        throw failure("can't run, because the server doesn't start: " + error.get());
      }
      ProcessRunner.Result result = psql(server, resolved);
      if (!result.succeeded()) {
        throw failure(
            "failed: "
                + SecretReferences.withoutValues(PrivatePostgres.errorIn(result.output()), script));
      }
      // The script may have changed UPM's roles, and a standby couldn't repair them.
      result =
          psql(
              server,
              "SET search_path = pg_catalog; "
                  + SystemRoles.transaction(instance, context.accounts()));
      if (!result.succeeded()) {
        throw failure(
            "has made UPM's own roles unusable: " + PrivatePostgres.errorIn(result.output()));
      }
      server.stop();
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

  private static ProcessRunner.Result psql(PrivatePostgres server, String sql) {
    return server.psql(
        PostgresLogin.MAINTENANCE, /* options= */ "", sql, Path.of("/dev/null"), SCRIPT_TIMEOUT);
  }

  private static PluginException failure(String what) {
    return PluginException.user(
        "spec.parameters.%s %s. Correct spec.parameters; the script then runs again on new data"
            .formatted(PostgresParameters.INIT_SQL, what));
  }
}
