package io.upm.plugin.mysql.backup;

import io.upm.plugin.kit.recovery.ReplayBase;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.pitr.ArchivedBackup;
import io.upm.plugin.mysql.backup.pitr.BinlogRecoveryTarget;
import io.upm.plugin.mysql.backup.pitr.PointInTimePlan;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.client.SuperuserAccounts;
import io.upm.plugin.mysql.engine.PrivateServer;
import io.upm.spi.action.ActionContext;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Brings the {@link ReplayBase} of a server that a user inspects to a target. */
record InspectedReplay(ReplayBase base, ActionContext context) {
  private static final String LAST_COMMIT = "lastCommit";

  void run(MysqlRestore.Plan plan, String until) throws IOException {
    Optional<Map<String, String>> previous = base.position();
    Instant lastCommit =
        previous.map(saved -> saved.get(LAST_COMMIT)).map(Instant::parse).orElse(Instant.EPOCH);
    if (previous.isPresent()) {
      GtidSet executed = GtidSet.parse(previous.get().getOrDefault(ArchivedBackup.GTID_SET, ""));
      PointInTimePlan logs =
          plan.history()
              .filter(found -> !hasPassed(found.until(), executed, lastCommit))
              .orElseThrow(() -> base.refusalOfEarlier(until));
      logs.skipReplayed(executed);
      base.invalidate();
    } else {
      base.clear();
    }
    Consumer<PrivateServer> finish =
        server -> {
          lockOtherAccounts(server);
          plan.finish(server, context.accounts(), context);
        };
    MysqlRestore.Reached reached;
    if (previous.isPresent()) {
      try (PrivateServer server =
          PrivateServer.openRestoring(
              context.instance(), context.processes(), base.data(), base.folder())) {
        reached = plan.replayLogs(server, plan.disabledEvents(), context);
        finish.accept(server);
      }
    } else {
      reached = plan.load(base.data(), base.folder(), context, finish);
    }
    base.save(
        until,
        Map.of(
            ArchivedBackup.GTID_SET,
            reached.position().getOrDefault(ArchivedBackup.GTID_SET, ""),
            LAST_COMMIT,
            (reached.lastCommit().isAfter(lastCommit) ? reached.lastCommit() : lastCommit)
                .toString()));
  }

  private static boolean hasPassed(
      BinlogRecoveryTarget target, GtidSet executed, Instant lastCommit) {
    return switch (target) {
      case BinlogRecoveryTarget.Time(var time) -> time.isBefore(lastCommit);
      case BinlogRecoveryTarget.Transaction(var gtid, _) -> executed.contains(gtid);
    };
  }

  /** They have the passwords and privileges of that time, which may have been revoked since. */
  private void lockOtherAccounts(PrivateServer server) {
    String withCurrentPassword =
        MysqlEngine.DESCRIPTOR.accounts().stream()
            .map(context.instance()::user)
            .filter(user -> context.accounts().password(user).isPresent())
            .map(Sql::literal)
            .collect(Collectors.joining(", "));
    server.execute(
        """
        UPDATE mysql.user SET account_locked = 'Y' WHERE NOT (
          CONVERT(user USING utf8mb4) COLLATE utf8mb4_bin IN (%s) AND host = '%%'
          OR CONVERT(user USING utf8mb4) COLLATE utf8mb4_bin = %s AND host = 'localhost' OR %s);
        """
            .formatted(
                withCurrentPassword,
                Sql.literal(context.instance().user(MysqlEngine.ADMIN)),
                SuperuserAccounts.IS_MARKED),
        "the restored accounts can't be locked");
  }
}
