package io.upm.plugin.mysql.bootstrap;

import io.upm.plugin.kit.config.SecretReferences;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.MessageText;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.config.UpmParameters;
import io.upm.plugin.mysql.engine.AccountScript;
import io.upm.plugin.mysql.engine.NewDataStep;
import io.upm.plugin.mysql.engine.PrivateServer;
import io.upm.plugin.mysql.engine.PrivateServerOptions;
import io.upm.plugin.mysql.live.OptionFile;
import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Locale;

/**
 * Runs the parameter {@code init_sql} on a new data directory, before that is renamed into place.
 * So the script takes effect completely or not at all, and never on restored or cloned data.
 *
 * <p>In a replicated set only the first unit runs it, and only if all others are empty. The result
 * is recorded as one purged transaction of that unit. So the others are cloned from it, as after a
 * restore, and none of them has a transaction of its own.
 */
public final class MysqlInitSql implements NewDataStep {
  private static final Duration SCRIPT_TIMEOUT = Duration.ofMinutes(30);
  private static final Duration PEER_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private final AgentContext context;

  public MysqlInitSql(AgentContext context) {
    this.context = context;
  }

  @Override
  public void run(Instance instance, Path newData, Path staging) throws IOException {
    Path script = instance.layout().config().resolve(UpmParameters.INIT_SQL_FILE);
    if (!Files.exists(script) || (MysqlEngine.sharesData(instance.mode()) && !isFirst(instance))) {
      return;
    }
    String written = Files.readString(script);
    String resolved =
        SecretReferences.resolve(
            "init_sql", written, context.accounts(), value -> escape(instance, value));
    try (PrivateServer server =
        PrivateServer.open(instance, context.processes(), newData, staging)) {
      server.loadGrantTables();
      server.execute(preparation(instance), "the server can't be prepared for init_sql");
      runAsAdministrator(instance, server, written, resolved);
      server.execute(
          "SET GLOBAL gtid_purged = CONCAT('+', @@server_uuid, ':1');\n",
          "the result of init_sql can't be recorded");
      server.finish(new AccountScript(instance, context.accounts()).forRestored());
    }
  }

  /** Whether this unit begins a new set, and doesn't replace a unit that lost its volume. */
  private boolean isFirst(Instance instance) {
    if (instance.identity().ordinal() != 0) {
      return false;
    }
    var unknown = new ArrayList<>(instance.peers());
    unknown.removeIf(peer -> peer.unit().equals(instance.identity().unit()));
    long deadline = System.nanoTime() + PEER_TIMEOUT.toNanos();
    while (!unknown.isEmpty()) {
      Peer peer = unknown.removeFirst();
      try {
        if (isInUse(peer, instance)) {
          return false;
        }
      } catch (SQLException e) {
        if (System.nanoTime() > deadline) {
          throw PluginException.retryable(
              "init_sql runs only if no other unit has data, but %s can't be queried: %s. Start that unit, or remove the parameter."
                  .formatted(peer.unit(), MysqlFailure.describe(e)),
              e);
        }
        unknown.addLast(peer);
        pause();
      }
    }
    return true;
  }

  private boolean isInUse(Peer peer, Instance instance) throws SQLException {
    MysqlLogin login = MysqlLogin.at(peer, MysqlEngine.REPLICATION, instance, context.accounts());
    try (MysqlSession session = MysqlSession.open(login, LOGIN_TIMEOUT)) {
      return session.isWritable() || !session.executed().isEmpty();
    }
  }

  private static void pause() {
    try {
      Thread.sleep(POLL_INTERVAL);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw PluginException.retryable("The wait for the other units was interrupted.", e);
    }
  }

  /**
   * Restores the settings that a private server overrides and that stored programs keep. The
   * administrator has no password until the server stops, so that none has to be passed on.
   */
  private static String preparation(Instance instance) {
    return PrivateServerOptions.useConfiguredDefaults(instance)
        + """
            SET @statement = CONCAT('ALTER USER ', QUOTE(%s), '@localhost IDENTIFIED BY \\'\\'');
        PREPARE made FROM @statement;
        EXECUTE made;
        """
            .formatted(Sql.literal(instance.user(MysqlEngine.ADMIN)));
  }

  /** Escapes a value for a string in single quotes. */
  private static String escape(Instance instance, String value) {
    boolean backslashEscapes =
        OptionFile.in(instance.layout().config())
            .find("sql_mode")
            .filter(mode -> mode.toUpperCase(Locale.ROOT).contains("NO_BACKSLASH_ESCAPES"))
            .isEmpty();
    return (backslashEscapes ? value.replace("\\", "\\\\") : value).replace("'", "''");
  }

  /** The administrator becomes the definer of the script's views and stored programs. */
  private void runAsAdministrator(
      Instance instance, PrivateServer server, String written, String resolved) {
    ProcessSpec client = server.client();
    var command = new ArrayList<>(client.command());
    command.add("--user=" + instance.user(MysqlEngine.ADMIN));
    command.add("--default-character-set=utf8mb4");
    ProcessRunner.Result result =
        context
            .processes()
            .run(
                new ProcessSpec(command, client.environment(), client.directory()),
                resolved.getBytes(StandardCharsets.UTF_8),
                SCRIPT_TIMEOUT);
    if (!result.succeeded()) {
      String error =
          result
              .output()
              .lines()
              .filter(line -> line.startsWith("ERROR"))
              .findFirst()
              .orElse("the client exited with code " + result.exitCode());
      throw PluginException.user(
          "spec.parameters.init_sql failed, so no data was created. Correct it, and it runs again from the start: "
              + MessageText.truncate(SecretReferences.withoutValues(error, written)));
    }
  }
}
