package io.upm.plugin.postgresql.backup;

import io.upm.plugin.kit.backup.AcceptedOmissions;
import io.upm.plugin.kit.backup.MaskScript;
import io.upm.plugin.kit.backup.RestoreParameters;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.kit.volume.SnapshotCopy;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.ArchiveGeneration;
import io.upm.plugin.postgresql.archive.BasePoint;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.engine.CopiedForeignServers;
import io.upm.records.catalog.CatalogKeys;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.capability.SnapshotCapability;
import io.upm.spi.instance.Instance;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Volume snapshots. The data volume has the WAL too, so a snapshot is restored by crash recovery.
 */
public record PostgresSnapshots(PostgresRestore restore) implements SnapshotCapability {
  private static final String LSN = "lsn";
  private static final Duration CHECKPOINT_TIMEOUT = Duration.ofMinutes(30);

  @Override
  public Map<String, String> prepare(ActionContext context) {
    Instance instance = context.instance();
    BackupSource.requireCurrentData(context);
    var values = new HashMap<>(UnloggedTables.find(_ -> true, context).rows().resultValues());
    try (var session =
        PostgresSession.openLocal(instance, context.accounts(), CHECKPOINT_TIMEOUT)) {
      BaseBackup.refuseTablespaces(session, "a snapshot");
      String unsafe =
          session.value(
              "SELECT name FROM pg_settings WHERE name IN ('fsync', 'full_page_writes') AND setting = 'off'");
      if (!unsafe.isEmpty()) {
        throw PluginException.user(
            "A snapshot could be corrupt, because the parameter %s is off. Turn it on."
                .formatted(unsafe));
      }
      values.put(CatalogKeys.COMPLETE_UNTIL, BaseBackup.completeUntil(session).toString());
      // It flushes asynchronous commits too, and shortens the recovery.
      session.run("CHECKPOINT");
      values.put(LSN, session.value("SELECT checkpoint_lsn FROM pg_control_checkpoint()"));
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
    values.put(CatalogKeys.GENERATION, ArchiveGeneration.of(PostgresLayout.of(instance).data()));
    SnapshotCopy.recordPosition(instance, values);
    return values;
  }

  @Override
  public ActionResult restore(RestoreParameters parameters, ActionContext context) {
    Instance instance = context.instance();
    Optional<MaskScript> mask = MaskScript.of(parameters.mask(), instance);
    Map<String, String> position = new SnapshotCopy(instance).position();
    DataExchange exchange = PostgresLayout.of(instance).exchange();
    return exchange
        .resume(RESTORE_ACTION, /* overwrite= */ null)
        .or(() -> restore.leaveToPrimary(context))
        .orElseGet(() -> {
          new AcceptedOmissions(instance, parameters.omit()).checkCopy(position);
          return exchange.replace(
              DataExchange.REPLACED,
              0,
              restore.clock(),
              (newData, staging) -> {
                context.progress(new ActionContext.Progress(0, 0, "recovering the snapshot"));
                PrivateRecovery.EndPoint reached =
                    new SnapshotData(newData, staging, context).recover();
                if (reached.lsn() < BasePoint.lsn(position.getOrDefault(LSN, "0/0"))) {
                  throw PluginException.user(
                      "The snapshot is incomplete: its WAL ends at %s, before the checkpoint at %s. Its driver may not take atomic snapshots."
                          .formatted(BasePoint.formatLsn(reached.lsn()), position.get(LSN)));
                }
                RestoredData.Outcome outcome =
                    RestoredData.adopt(reached, newData, staging, context);
                CopiedForeignServers.mark(newData);
                new ClonedData(newData, staging, context).prepare(mask);
                return new ActionResult(
                    "the snapshot is restored" + UnloggedTables.describeLoss(position),
                    PostgresRestore.values(outcome, newData));
              });
        });
  }
}
