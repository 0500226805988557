package io.upm.plugin.postgresql.online;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.importing.ImportCatalog;
import io.upm.plugin.postgresql.importing.ImportMarker;
import io.upm.plugin.postgresql.importing.SubscriptionOwner;
import io.upm.plugin.postgresql.importing.UnvalidatedConstraints;
import io.upm.plugin.postgresql.load.LoadSettings;
import io.upm.plugin.postgresql.load.RestrictedRole;
import io.upm.plugin.postgresql.load.UpgradeTraces;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.OnlineUpgradeCapability.LinkState;
import io.upm.spi.capability.OnlineUpgradeCapability.LinkStatus;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The logical replication of one database from the writer into the fenced server. */
record DatabaseLink(UpgradeServer writer, UpgradeServer fenced, String database) {
  private static final Duration LAG_TIMEOUT = Duration.ofSeconds(2);

  /** TRUNCATE of a partitioned table would reach its foreign partitions on other servers. */
  private static final String TRUNCATED =
      """
      SELECT CASE relkind WHEN 'r' THEN 'ONLY ' ELSE '' END || c.oid::regclass::text %s AND %s
        AND NOT EXISTS (SELECT FROM pg_partition_tree(c.oid) JOIN pg_foreign_table ON ftrelid = relid)
      """
          .formatted(ImportCatalog.RELATIONS, ImportCatalog.WRITABLE);

  /** Drops a database's subscription with the role and the settings of its workers. */
  static void unsubscribe(UpgradeServer server, String database) throws SQLException {
    SqlSession session = server.in(database);
    if (hasSubscription(session, database)) {
      LoadSettings.reset(session, session.value("SELECT current_user"));
      session.run(String.join("; ", UpgradeTraces.UNSUBSCRIBE));
      RestrictedRole.dropAll(session, UpgradeTraces.objectName(database));
    }
  }

  private static boolean hasSubscription(SqlSession session, String database) throws SQLException {
    return ImportCatalog.isTrue(
        session,
        "EXISTS (SELECT FROM pg_subscription WHERE subname = '%s')"
            .formatted(UpgradeTraces.objectName(database)));
  }

  /** Continues the replication, or starts a new copy if it may have a gap. */
  void ensureRunning(ActionContext context) throws SQLException {
    switch (gaplessRecord().orElse(null)) {
      case LinkRecord.Running _ -> {
        local().run("ALTER SUBSCRIPTION %s ENABLE".formatted(name()));
        if (!isCopying() && UnvalidatedConstraints.areRemoved(local(), name())) {
          UnvalidatedConstraints.restore(local(), name());
        }
      }
      case LinkRecord.Pending pending -> resumeAt(pending.position(), context);
      case null -> copyAgain(context);
    }
  }

  /** Whether the subscription has all of the writer's commits up to its lag. */
  boolean isComplete() throws SQLException {
    return gaplessRecord().filter(LinkRecord.Running.class::isInstance).isPresent()
        && !isCopying()
        && !UnvalidatedConstraints.areRemoved(local(), name());
  }

  private boolean isCopying() throws SQLException {
    return ImportCatalog.isTrue(local(), "bool_or(srsubstate <> 'r') FROM pg_subscription_rel");
  }

  private Optional<LinkRecord> gaplessRecord() throws SQLException {
    var now =
        new LinkRecord.Observed(
            writer.timeline(), fenced.timeline(), confirmed(), hasSubscription(local(), database));
    return LinkRecord.parse(fenced.setting(database, UpgradeTraces.LINK))
        .filter(record -> record.isGapless(now));
  }

  private Optional<String> confirmed() throws SQLException {
    return Optional.of(
            writer
                .maintenance()
                .value(
                    "SELECT confirmed_flush_lsn FROM pg_replication_slots WHERE slot_name = '%s' AND wal_status <> 'lost'"
                        .formatted(name())))
        .filter(position -> !position.isEmpty());
  }

  private void resumeAt(String position, ActionContext context) throws SQLException {
    unsubscribe(fenced, database);
    local().run("BEGIN");
    subscribe("copy_data = false", context);
    local()
        .run(
            "SELECT pg_replication_origin_advance('pg_' || oid, ?::pg_lsn) FROM pg_subscription WHERE subname::text = ?",
            position,
            name());
    local().run("ALTER SUBSCRIPTION %s ENABLE; COMMIT".formatted(name()));
  }

  /** The schema is frozen, so only the rows are replaced. */
  private void copyAgain(ActionContext context) throws SQLException {
    context.log(
        "Database %s may have missed changes, so its rows are copied again.".formatted(database));
    local().run(UpgradeServer.assignment(database, UpgradeTraces.LINK, "none"));
    unsubscribe(fenced, database);
    // A failover of the writer may have lost these too.
    SchemaFreeze.of(writer, database).refuseDdl();
    SchemaFreeze.of(writer, database).guardAndPublishTables();
    writer.recreateSlot(database);
    if (!UnvalidatedConstraints.areRemoved(local(), name())) {
      UnvalidatedConstraints.remove(local(), name());
    }
    List<String> tables = ImportCatalog.column(local(), TRUNCATED);
    local().run("BEGIN");
    if (!tables.isEmpty()) {
      local().run("TRUNCATE " + String.join(", ", tables));
    }
    subscribe("copy_data = true", context);
    local().run("ALTER SUBSCRIPTION %s ENABLE; COMMIT".formatted(name()));
  }

  /** Its commits are asynchronous, because one worker has to keep up with all of the clients. */
  private void subscribe(String option, ActionContext context) throws SQLException {
    local()
        .run(
            "CREATE SUBSCRIPTION %1$s CONNECTION %2$s PUBLICATION %1$s WITH (create_slot = false, enabled = false, %3$s)"
                .formatted(name(), Quoted.literal(writer.conninfo(database, context)), option));
    SubscriptionOwner.restrict(local(), name());
    record(new LinkRecord.Running(writer.timeline(), fenced.timeline()));
  }

  /** Replaces the subscription by its position, because pg_upgrade can't keep it. */
  void detach() throws SQLException {
    if (!hasSubscription(local(), database)) {
      return;
    }
    if (!isComplete()) {
      unsubscribe(fenced, database);
      return;
    }
    local().run("ALTER SUBSCRIPTION %s DISABLE".formatted(name()));
    String worker =
        " FROM pg_stat_subscription WHERE pid IS NOT NULL AND subname = '%s'".formatted(name());
    while (ImportCatalog.isTrue(local(), "count(pg_terminate_backend(pid, 1000)) > 0" + worker)) {
      local().pause(Duration.ofMillis(10));
    }
    // The walsender may still be about to record the worker's last confirmation.
    writer
        .maintenance()
        .run(
            "SELECT pg_terminate_backend(active_pid, 5000) FROM pg_replication_slots WHERE slot_name = '%s' AND active"
                .formatted(name()));
    String position =
        local()
            .value(
                "SELECT greatest(pg_replication_origin_progress('pg_' || oid, true), '%s') FROM pg_subscription WHERE subname = '%s'"
                    .formatted(confirmed().orElse("0/0"), name()));
    record(new LinkRecord.Pending(writer.timeline(), position));
    unsubscribe(fenced, database);
  }

  void record(LinkRecord record) throws SQLException {
    local().run(UpgradeServer.assignment(database, UpgradeTraces.LINK, record.text()));
  }

  /** Returns whether the fenced server gets all commits up to now within the timeout. */
  boolean awaitCatchUp(Duration timeout) throws SQLException {
    return ImportMarker.awaitCatchUp(writer.in(database), local(), name(), timeout);
  }

  LinkStatus status() throws SQLException {
    long start = System.nanoTime();
    // The last tables of a copy become ready only when the writer sends something.
    boolean hasCaughtUp = awaitCatchUp(LAG_TIMEOUT);
    Duration lag = Duration.ofNanos(System.nanoTime() - start);
    Map<String, String> state =
        local()
            .row(
                """
                SELECT apply_error_count + sync_error_count AS errors,
                  (SELECT count(*) FROM pg_subscription_rel WHERE srsubstate <> 'r') AS copying,
                  EXISTS (SELECT FROM pg_stat_subscription s JOIN pg_stat_activity USING (pid)
                    WHERE s.subid = t.subid AND relid IS NULL AND backend_start < now() - interval '2 s') AS is_running
                FROM pg_stat_subscription_stats t WHERE subname = '%s'
                """
                    .formatted(name()))
            .orElseThrow();
    String errors =
        "0".equals(state.get("errors"))
            ? ""
            : " It has failed %s times, and the log of %s has the errors."
                .formatted(state.get("errors"), fenced.name());
    if (!"0".equals(state.get("copying")) || UnvalidatedConstraints.areRemoved(local(), name())) {
      return new LinkStatus(
          LinkState.COPYING,
          Optional.empty(),
          "Database %s is copied again, because a failover or a lost slot may have left a gap. Tables to go: %s.%s"
              .formatted(database, state.get("copying"), errors));
    }
    if (hasCaughtUp) {
      return new LinkStatus(LinkState.FOLLOWING, Optional.of(lag), "");
    }
    return "t".equals(state.get("is_running")) || errors.isEmpty()
        ? new LinkStatus(
            LinkState.FOLLOWING,
            Optional.empty(),
            "Database %s is %s of WAL behind.".formatted(database, backlog()))
        : new LinkStatus(
            LinkState.STALLED,
            Optional.empty(),
            "The replication of database %s has stopped.%s To copy all rows again instead, run on %s: SELECT pg_drop_replication_slot('%s');"
                .formatted(database, errors, writer.name(), name()));
  }

  private String backlog() throws SQLException {
    return writer
        .maintenance()
        .value(
            "SELECT pg_size_pretty(pg_current_wal_lsn() - '%s')"
                .formatted(confirmed().orElse("0/0")));
  }

  private SqlSession local() throws SQLException {
    return fenced.in(database);
  }

  private String name() {
    return UpgradeTraces.objectName(database);
  }
}
