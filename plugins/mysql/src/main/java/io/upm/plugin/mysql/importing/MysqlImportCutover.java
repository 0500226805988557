package io.upm.plugin.mysql.importing;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.kit.importing.OmittedData;
import io.upm.plugin.kit.importing.WritePause;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.dump.SourcePosition;
import io.upm.plugin.mysql.event.ScheduledEvent;
import io.upm.plugin.mysql.importing.MysqlImportRecord.Phase;
import io.upm.spi.PluginException;
import io.upm.spi.capability.ImportParameters;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** Moves the writes from the source to the target. */
record MysqlImportCutover(MysqlImportServers servers, ImportedDatabases databases) {

  Duration run(ImportParameters parameters) throws SQLException {
    Duration maxPause = parameters.maxPause();
    try (MysqlSession target = servers.openTarget();
        SqlSession source = servers.openSource()) {
      if (MysqlImportCheck.isReplica(source)) {
        throw PluginException.user(
            "The source now replicates from another server, whose writes the cutover can't stop.");
      }
      var channel = new ImportChannel(servers, target);
      channel.awaitSmallLag(source, databases);
      // The comparison of the rows may have taken hours.
      MysqlSchemaComparison.requireEqual(source, target, databases);
      checkDefiners(source, target, parameters);
      MysqlImportRecord.enter(target, servers.name(), Phase.FENCING);
      var pause = new WritePause(maxPause);
      try {
        fence(source, pause);
        source.within(maxPause);
        channel.catchUp(source, pause);
        // Only now can no more DDL arrive.
        checkDefiners(source, target, parameters);
        OmittedData.requireAccepted(OtherDatabases.find(parameters, source, databases), parameters);
      } catch (SQLException | RuntimeException failure) {
        throw reopenSource(failure);
      }
      try {
        MysqlImportRecord.enter(target, servers.name(), Phase.CUT_OVER);
        openTarget(target);
      } catch (SQLException e) {
        throw PluginException.retryable(
            "The source stays read-only, because the target may have been opened: %s. Repeat the cutover."
                .formatted(MysqlFailure.describe(e)),
            e);
      }
      return pause.elapsed();
    }
  }

  /** Replication has applied the source's DDL since the import's check. */
  private void checkDefiners(SqlSession source, SqlSession target, ImportParameters parameters)
      throws SQLException {
    if (parameters.trustsOwners()) {
      return;
    }
    List<String> gaining =
        ImportedDefiners.read(target, databases).gainingPrivileges(source, target);
    if (!gaining.isEmpty()) {
      throw PluginException.user(
          ImportedDefiners.GAINING.formatted(ImportFindings.list(gaining))
              + " Do that on the source, and repeat the cutover. If the definers have SUPER there, you can instead grant SELECT ON mysql.* to user %s."
                  .formatted(parameters.user()));
    }
  }

  private void fence(SqlSession source, WritePause pause) throws SQLException {
    String awaited = "open transactions on the source";
    for (String database : databases.names()) {
      // The timeout counts in seconds. One of them is left for the target to catch up.
      Duration remaining = pause.remaining(awaited);
      source.within(remaining.plusSeconds(10));
      source.run("SET SESSION lock_wait_timeout = ?", Math.max(1, remaining.toSeconds() - 1));
      try {
        new ImportedDatabases(List.of(database)).makeReadOnly(source);
      } catch (SQLException e) {
        if (ImportedDatabases.isLockTimeout(e)) {
          throw pause.exceeded(awaited);
        }
        throw e;
      }
    }
    if (databases.readOnly(source).size() != databases.names().size()) {
      throw PluginException.user("The source's databases did not stay read-only.");
    }
  }

  /** The channel goes first, so that nothing from the source arrives after a client's write. */
  void openTarget(SqlSession target) throws SQLException {
    new ImportChannel(servers, target).remove();
    databases.makeWritable(target);
  }

  /** Enables the events that are enabled on the source, where they can no longer write. */
  void enableEvents(SqlSession source, MysqlSession target) throws SQLException {
    for (String database : databases.names()) {
      List<String> enabled =
          ImportedDatabases.column(
              source,
              "SELECT event_name FROM information_schema.events WHERE status = 'ENABLED' AND event_schema = '%s'"
                  .formatted(database));
      for (ScheduledEvent event : ScheduledEvent.of(database, "status <> 'ENABLED'", target)) {
        if (enabled.contains(event.name())) {
          event.enable(target);
        } else {
          event.disable(target);
        }
      }
    }
  }

  private PluginException reopenSource(Exception failure) {
    String reason =
        failure instanceof SQLException sql
            ? "The cutover failed: " + MysqlFailure.describe(sql) + "."
            : String.valueOf(failure.getMessage());
    try (SqlSession target = servers.openTarget();
        SqlSession source = servers.openSource()) {
      databases.makeWritable(source);
      MysqlImportRecord.enter(target, servers.name(), Phase.FOLLOWING);
      // That change replicates, and opens the target too.
      new ImportChannel(servers, target)
          .awaitApplied(SourcePosition.current(source), Duration.ofSeconds(30));
      databases.makeReadOnly(target);
      return PluginException.user(reason + " The source accepts writes again.", failure);
    } catch (SQLException | PluginException e) {
      failure.addSuppressed(e);
      return PluginException.user(
          reason + " The source may still be read-only. Repeat the cutover, or abort the import.",
          failure);
    }
  }
}
