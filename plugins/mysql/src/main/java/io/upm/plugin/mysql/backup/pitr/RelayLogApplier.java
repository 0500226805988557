package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MessageText;
import io.upm.plugin.mysql.engine.PrivateServer;
import io.upm.spi.PluginException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.DoubleConsumer;
import java.util.stream.Stream;

/**
 * Has a private server's replication applier execute a binary log file as its relay log. Unlike a
 * client, the applier may write to read-only schemas, and keeps the user who ran a statement.
 *
 * <p>A server reads a channel's index of relay logs when it creates the channel. So each file gets
 * a new channel, which never connects to a source. Removing the channel deletes the file.
 */
final class RelayLogApplier {
  private static final String CHANNEL = "upm_restore";

  /** Each check takes at least a second. */
  private static final int MAX_IDLE_CHECKS = 60;

  private static final String BUSY_THREADS =
      """
      information_schema.processlist WHERE user = 'system user'
        AND COALESCE(state, '') NOT REGEXP 'has read all relay log|an event from Coordinator'\
      """;

  private final PrivateServer server;

  RelayLogApplier(PrivateServer server) {
    this.server = server;
  }

  /** Returns where the file to apply must be. */
  Path file() {
    return server.relayLog(CHANNEL, "000001");
  }

  /**
   * Applies a part of {@link #file}.
   *
   * @param name the file's name for messages
   * @param progress receives the applied fraction about once a second, and may throw to cancel
   * @throws PluginException of kind USER if a transaction fails
   */
  void apply(String name, ReplayRange range, DoubleConsumer progress) throws IOException {
    range.truncate(file());
    Files.writeString(server.relayLog(CHANNEL, "index"), file() + "\n");
    server.execute(
        """
        CHANGE REPLICATION SOURCE TO SOURCE_HOST = 'unused.invalid', RELAY_LOG_FILE = '%2$s',
          RELAY_LOG_POS = %3$d, REQUIRE_TABLE_PRIMARY_KEY_CHECK = OFF FOR CHANNEL '%1$s';
        START REPLICA SQL_THREAD FOR CHANNEL '%1$s';
        """
            .formatted(CHANNEL, file().getFileName(), range.start()),
        "the replay of %s can't be started".formatted(name));
    awaitApplied(name, range.transactions(), progress);
    server.execute(
        "STOP REPLICA FOR CHANNEL '%1$s';\nRESET REPLICA ALL FOR CHANNEL '%1$s';\n"
            .formatted(CHANNEL),
        "the replay of %s can't be finished".formatted(name));
  }

  /** One statement may take hours, so only an applier that has no work times out. */
  private void awaitApplied(String name, GtidSet transactions, DoubleConsumer progress) {
    String wait = "CONCAT(WAIT_FOR_EXECUTED_GTID_SET('%s', 1))".formatted(transactions);
    int idleChecks = 0;
    long previouslyMissing = transactions.count();
    while (!server.queryStrings(wait, "DUAL").contains("0")) {
      GtidSet missing = transactions.minus(server.executed());
      progress.accept(1 - (double) missing.count() / transactions.count());
      if (server.queryStrings("service_state", statusTable("")).contains("OFF")) {
        throw failure(name, lastError());
      }
      boolean idle =
          missing.count() == previouslyMissing
              && server.queryStrings("user", BUSY_THREADS).isEmpty();
      idleChecks = idle ? idleChecks + 1 : 0;
      if (idleChecks > MAX_IDLE_CHECKS) {
        throw failure(name, "the server has read it without applying " + missing);
      }
      previouslyMissing = missing.count();
    }
  }

  /**
   * The coordinator only refers to a worker's error, and later workers fail because the first one
   * did. The statement is left out, because it may contain a password hash.
   */
  private String lastError() {
    return Stream.of("_by_worker", "_by_coordinator")
        .map(table -> statusTable(table) + " AND last_error_number <> 0 ORDER BY last_error_number")
        .flatMap(errors ->
            server
                .queryStrings(
                    "CONCAT('error ', last_error_number, ': ', last_error_message)", errors)
                .stream())
        .findFirst()
        .map(error -> error.replaceFirst("(?s)(\\. Query: |; handler error ).*", ""))
        .map(error -> error.replaceFirst(" at \\w+ log [^,]*, end_log_pos \\d+", ""))
        .map(MessageText::truncate)
        .orElse("the applier has stopped");
  }

  /** These tables have rows even if the performance schema is off. */
  private static String statusTable(String suffix) {
    return "performance_schema.replication_applier_status%s WHERE channel_name = '%s'"
        .formatted(suffix, CHANNEL);
  }

  private static PluginException failure(String name, String reason) {
    return PluginException.user(
        "Binary log %s can't be replayed: %s. Choose an earlier target, or another full backup."
            .formatted(name, reason));
  }
}
