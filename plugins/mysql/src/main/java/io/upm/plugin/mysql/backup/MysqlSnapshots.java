package io.upm.plugin.mysql.backup;

import io.upm.plugin.kit.backup.AcceptedOmissions;
import io.upm.plugin.kit.backup.RestoreParameters;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.kit.volume.SnapshotCopy;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.pitr.ArchivedBackup;
import io.upm.plugin.mysql.backup.pitr.LastAppliedCommit;
import io.upm.plugin.mysql.backup.pitr.RestoredEvents;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.dump.MemoryTables;
import io.upm.plugin.mysql.dump.SourcePosition;
import io.upm.plugin.mysql.engine.DataReplacement;
import io.upm.plugin.mysql.engine.PrivateServer;
import io.upm.plugin.mysql.event.DisabledEvents;
import io.upm.records.catalog.CatalogKeys;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.capability.SnapshotCapability;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Volume snapshots. The data volume has the redo log and the binary logs too, so a snapshot is
 * restored by crash recovery.
 */
public record MysqlSnapshots(InstantSource clock) implements SnapshotCapability {
  /** A recovery reads the whole last binary log, so a larger one is rotated. */
  private static final long MAX_LOG_BYTES = 16 << 20;

  private static final String LAST_APPLIED =
      "SELECT COALESCE(FLOOR(MAX(UNIX_TIMESTAMP(last_applied_transaction_original_commit_timestamp))), 0) FROM performance_schema.replication_applier_status_by_worker";

  @Override
  public Map<String, String> prepare(ActionContext context) {
    BlankReplica.refuse(context);
    Map<String, String> position =
        LocalMysql.query(context, session -> prepareServer(session, context.instance()));
    Map<String, String> values = DisabledEvents.read(context).addTo(position);
    SnapshotCopy.recordPosition(context.instance(), values);
    return values;
  }

  private Map<String, String> prepareServer(MysqlSession session, Instance instance)
      throws SQLException {
    SnapshotRules.check(session);
    if (SourcePosition.current(session).offset() > MAX_LOG_BYTES) {
      session.run("FLUSH NO_WRITE_TO_BINLOG BINARY LOGS");
    }
    var values = new HashMap<>(MemoryTables.find(session).resultValues());
    values.put(
        CatalogKeys.COMPLETE_UNTIL,
        completeUntil(session, instance).truncatedTo(ChronoUnit.SECONDS).toString());
    values.put(ArchivedBackup.GTID_SET, session.executed().toString());
    return values;
  }

  /** Returns a time up to which the server has every commit of its source. */
  private Instant completeUntil(MysqlSession session, Instance instance) throws SQLException {
    Instant now = clock.instant();
    if (session.isWritable() || !MysqlEngine.sharesData(instance.mode())) {
      return now;
    }
    String lag =
        session.row("SHOW REPLICA STATUS").map(row -> row.get("seconds_behind_source")).orElse("");
    if (!lag.isEmpty()) {
      return now.minusSeconds(Long.parseLong(lag));
    }
    long lastApplied = Long.parseLong(session.value(LAST_APPLIED));
    return lastApplied > 0
        ? Instant.ofEpochSecond(lastApplied)
        : new LastAppliedCommit(instance).read(session);
  }

  @Override
  public ActionResult restore(RestoreParameters parameters, ActionContext context) {
    Instance instance = context.instance();
    MysqlDataLayout layout = MysqlDataLayout.of(instance);
    var accepted = new AcceptedOmissions(instance, parameters.omit());
    Optional<Masking> masking = Masking.of(parameters.mask(), accepted, context);
    return layout
        .exchange()
        .resume(RESTORE_ACTION, /* overwrite= */ null)
        .orElseGet(() -> {
          Map<String, String> position = new SnapshotCopy(instance).position();
          accepted.checkCopy(position);
          return DataReplacement.run(
              layout,
              DataExchange.REPLACED,
              0,
              clock,
              (newData, staging) -> {
                Map<String, String> reached = adopt(position, newData, staging, context);
                if (masking.isPresent()) {
                  masking.get().run(newData, staging);
                }
                return new ActionResult("the snapshot is restored", reached);
              });
        });
  }

  /** Needs one start of a private server, and returns its position. */
  private static Map<String, String> adopt(
      Map<String, String> position, Path newData, Path staging, ActionContext context)
      throws IOException {
    try (PrivateServer server = BackupLoader.openSnapshot(position, newData, staging, context)) {
      GtidSet executed = server.executed();
      MysqlRestore.enableEvents(
          server,
          RestoredEvents.read(server, DisabledEvents.fromPosition(position)),
          Instant.EPOCH,
          context);
      RestoredAccounts.finish(server, context.accounts(), context);
      return Map.of(ArchivedBackup.GTID_SET, executed.toString());
    }
  }
}
