package io.upm.plugin.postgresql.importing;

import static io.upm.plugin.postgresql.importing.ImportCatalog.isTrue;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.ImportActions;
import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.kit.importing.Importer;
import io.upm.plugin.kit.importing.OmittedData;
import io.upm.plugin.kit.importing.TableComparison;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.client.Unlogged;
import io.upm.plugin.postgresql.load.DumpLoader;
import io.upm.plugin.postgresql.load.LoadSettings;
import io.upm.plugin.postgresql.load.RestrictedRole;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.capability.ImportParameters;
import io.upm.spi.capability.ImportStatus;
import io.upm.spi.capability.ImportStatus.State;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Imports one database. pg_dump copies its schema, and a subscription copies and follows its rows.
 *
 * <p>The subscription is part of the target's data, so it continues after a restart or a failover.
 * A promoted standby may lack changes that the source has already discarded: if it is asynchronous,
 * or if the apply worker outlived its postmaster, which ends its waits for standbys. The comparison
 * before the cutover finds those.
 */
public final class PostgresImporter implements Importer {
  private static final int RETRY_SECONDS = 8;
  private static final Duration LAG_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration SLOT_RELEASE_TIMEOUT = Duration.ofSeconds(90);

  private final PostgresImportServers servers;
  private final ImportParameters parameters;
  private final ActionContext context;
  private final Duration maxPause;
  private final String name;

  public PostgresImporter(ImportParameters parameters, ActionContext context) {
    this.servers = new PostgresImportServers(parameters, context);
    this.parameters = parameters;
    this.context = context;
    this.maxPause = parameters.maxPause();
    this.name = parameters.objectName();
  }

  @Override
  public ImportFindings check() throws SQLException {
    try (SqlSession local = servers.openMaintenance();
        SqlSession source = servers.openSource()) {
      return new PostgresImportCheck(servers, source, local).run(context.instance(), parameters);
    } finally {
      servers.deleteCaFile();
    }
  }

  @Override
  public void start() throws SQLException {
    try (SqlSession local = servers.openMaintenance();
        SqlSession source = servers.openSource()) {
      context.progress(new Progress(0, 0, "copying the schema"));
      // This makes the user one of the database's roles, whose memberships the copy records.
      source.run("CREATE SCHEMA " + name);
      new ImportedSchema(servers, context, source, local).create();

      // FOR ALL TABLES would need a superuser.
      source.run(
          "CREATE PUBLICATION %s FOR TABLE ".formatted(name)
              + ImportCatalog.relations(source, ImportCatalog.REPLICATED).stream()
                  .map(table -> "ONLY " + table)
                  .collect(Collectors.joining(", ")));
      context.progress(
          new Progress(
              0, 0, "creating a replication slot, which waits for the source's open transactions"));
      source.run("SET lock_timeout = '10min'");
      source.run("SELECT pg_create_logical_replication_slot(?, 'pgoutput')", name);
    }
    try (SqlSession target = servers.openTarget()) {
      SubscriptionOwner.checkCopiedSchema(target, parameters);
      target.run("BEGIN");
      // The source may discard a change only when the synchronous standbys have it too.
      target.run(
          Unlogged.statements(
              "CREATE SUBSCRIPTION %1$s CONNECTION %2$s PUBLICATION %1$s WITH (create_slot = false, synchronous_commit = on)"
                  .formatted(name, Quoted.literal(servers.subscriptionConninfo()))));
      SubscriptionOwner.restrict(target, name);
      target.run("COMMIT");
    }
  }

  @Override
  public ImportStatus status() throws SQLException {
    Optional<ImportRecord> state = ImportRecord.find(servers);
    if (state.isPresent() && state.get().isCutOver()) {
      return ImportStatus.complete();
    }
    try (SqlSession source = servers.openSource()) {
      if (state.isEmpty()) {
        return new SourceWriteFence(source, name).isClosed()
            ? ImportStatus.complete()
            : ImportStatus.absent();
      }
      try (SqlSession target = servers.openTarget()) {
        Optional<String> damage = findDamage(state.get(), source, target);
        return damage.isPresent()
            ? ImportStatus.of(State.BROKEN, damage.get())
            : progress(source, target);
      }
    }
  }

  private Optional<String> findDamage(ImportRecord state, SqlSession source, SqlSession target)
      throws SQLException {
    if (!hasSubscription(target)) {
      return Optional.of(
          "The import was interrupted before it had a subscription. Abort it and start it again.");
    }
    if (!isTrue(
        source,
        "to_jsonb(s) ->> 'wal_status' IS DISTINCT FROM 'lost' FROM pg_replication_slots s WHERE slot_name = '%s'"
            .formatted(name))) {
      return Optional.of(
          "The source has lost the replication slot %s or its WAL. Abort the import and start it again."
              .formatted(name));
    }
    return ImportCatalog.hasFingerprint(source, state.fingerprint())
        ? Optional.empty()
        : Optional.of(PostgresImportCutover.SCHEMA_CHANGED);
  }

  private ImportStatus progress(SqlSession source, SqlSession target) throws SQLException {
    String conninfo = servers.subscriptionConninfo();
    if (!target
        .value("SELECT subconninfo FROM pg_subscription WHERE subname = '%s'".formatted(name))
        .equals(conninfo)) {
      target.run(
          Unlogged.statements(
              "ALTER SUBSCRIPTION %s CONNECTION %s".formatted(name, Quoted.literal(conninfo))));
    }
    String errorsQuery =
        "SELECT apply_error_count + sync_error_count FROM pg_stat_subscription_stats WHERE subname = '%s'"
            .formatted(name);
    String errors = target.value(errorsQuery);
    String failures =
        errors.equals("0")
            ? ""
            : " Replication has failed %s times; the log of %s has the errors.%s"
                .formatted(
                    errors,
                    context.instance().identity().unit(),
                    SubscriptionOwner.adviceOnFailure(target, name) + adviceOnTruncate(target));
    Map<String, String> tables =
        target
            .row(
                "SELECT count(*) FILTER (WHERE srsubstate IN ('s', 'r')) AS copied, count(*) AS total FROM pg_subscription_rel")
            .orElseThrow();
    if (isTrue(target, "bool_or(srsubstate <> 'r') FROM pg_subscription_rel")) {
      // The last tables become ready only when the source sends something.
      ImportMarker.awaitCatchUp(source, target, name, Duration.ZERO);
      if (keepsFailing(target, errorsQuery, errors)) {
        return ImportStatus.of(
            State.STALLED,
            "The copy keeps failing for at least one of these tables: %s.%s"
                .formatted(
                    ImportFindings.list(
                        ImportCatalog.column(
                            target,
                            "SELECT srrelid::regclass::text FROM pg_subscription_rel WHERE srsubstate IN ('i', 'd', 'f') ORDER BY srsubstate")),
                    failures));
      }
      long bytes = Long.parseLong(target.value("SELECT pg_database_size(current_database())"));
      return ImportStatus.of(
          State.COPYING,
          "%s of %s tables are copied, and the database has %s.%s"
              .formatted(
                  tables.get("copied"), tables.get("total"), ImportFindings.size(bytes), failures));
    }
    long start = System.nanoTime();
    if (ImportMarker.awaitCatchUp(source, target, name, LAG_TIMEOUT)) {
      return ImportStatus.following(Duration.ofNanos(System.nanoTime() - start).toMillis() + " ms");
    }
    String backlog =
        ImportFindings.size(
            Long.parseLong(
                source.value(
                    "SELECT pg_current_wal_lsn() - confirmed_flush_lsn FROM pg_replication_slots WHERE slot_name = '%s'"
                        .formatted(name))));
    String lag = "more than %d s (%s of WAL)".formatted(LAG_TIMEOUT.toSeconds(), backlog);
    return !keepsFailing(target, errorsQuery, errors)
            && isTrue(
                target,
                "bool_or(pid IS NOT NULL) FROM pg_stat_subscription WHERE subname = '%s'"
                    .formatted(name))
        ? ImportStatus.following(lag)
        : new ImportStatus(
            State.STALLED,
            "The subscription is not running, and the source retains %s of WAL for it.%s"
                .formatted(backlog, failures),
            lag);
  }

  private static String adviceOnTruncate(SqlSession target) throws SQLException {
    return ImportCatalog.relations(target, ImportCatalog.REFERENCED_BY_PARTITIONED).isEmpty()
        ? ""
        : " The error \"cannot truncate a table\" means that the source truncated one that a partitioned table refers to. Abort the import in that case, start it again, and use DELETE until the cutover.";
  }

  /** A failed worker is restarted every five seconds, and looks healthy in between. */
  private static boolean keepsFailing(SqlSession target, String errorsQuery, String errors)
      throws SQLException {
    for (int second = 0; second < RETRY_SECONDS && !errors.equals("0"); second++) {
      if (!target.value(errorsQuery).equals(errors)) {
        return true;
      }
      target.pause(Duration.ofSeconds(1));
    }
    return false;
  }

  @Override
  public List<OmittedData> findOmittedData() throws SQLException {
    try (SqlSession source = servers.openSource()) {
      return new UnreplicatedData(source).find();
    }
  }

  @Override
  public TableComparison compare() throws SQLException {
    return new PostgresImportComparison(servers, context, maxPause).run();
  }

  @Override
  public Duration cutOver() throws SQLException {
    return new PostgresImportCutover(
            servers, context, ImportRecord.find(servers).orElseThrow(), parameters)
        .run();
  }

  @Override
  public void finish() throws SQLException {
    try (SqlSession target = servers.openTarget();
        SqlSession source = servers.openSource()) {
      dropSubscription(target);
      dropSlotAndPublication(source);
      source.run("DROP SEQUENCE IF EXISTS %s.flush".formatted(name));
      target.run("DROP SCHEMA IF EXISTS %s CASCADE".formatted(name));
    }
    servers.deleteCaFile();
  }

  @Override
  public String unfenceStatement() {
    return "DROP SCHEMA %s CASCADE;".formatted(name);
  }

  @Override
  public boolean abort() throws SQLException {
    Optional<ImportRecord> state = requireNotCutOver();
    try (SqlSession source = servers.openSource()) {
      var fence = new SourceWriteFence(source, name);
      if (fence.isClosed()) {
        if (state.isEmpty()) {
          throw ImportActions.alreadyCutOver();
        }
        fence.open();
      }
      dropImportedData(state);
      dropSlotAndPublication(source);
      fence.remove();
      source.run("DROP SCHEMA IF EXISTS %s CASCADE".formatted(name));
    }
    servers.deleteCaFile();
    return state.isPresent();
  }

  @Override
  public String abortOnTarget() throws SQLException {
    dropImportedData(requireNotCutOver());
    servers.deleteCaFile();
    return "SELECT pg_drop_replication_slot('%1$s'); DROP PUBLICATION %1$s; DROP SCHEMA %1$s CASCADE;"
        .formatted(name);
  }

  @Override
  public String describe(SQLException failure) {
    return PostgresFailure.message(failure);
  }

  private Optional<ImportRecord> requireNotCutOver() throws SQLException {
    Optional<ImportRecord> state = ImportRecord.find(servers);
    if (state.filter(ImportRecord::isCutOver).isPresent()) {
      throw ImportActions.alreadyCutOver();
    }
    return state;
  }

  private void dropImportedData(Optional<ImportRecord> state) throws SQLException {
    try (SqlSession local = servers.openMaintenance()) {
      if (state.isPresent()) {
        try (SqlSession target = servers.openTarget()) {
          dropSubscription(target);
        }
        local.run(
            "DROP DATABASE %s WITH (FORCE)".formatted(Quoted.identifier(servers.targetDatabase())));
      }
      local.run("DROP DATABASE IF EXISTS %s WITH (FORCE)".formatted(name));
      DumpLoader.dropRoles(local);
    }
  }

  private boolean hasSubscription(SqlSession target) throws SQLException {
    return isTrue(
        target, "EXISTS (SELECT FROM pg_subscription WHERE subname = '%s')".formatted(name));
  }

  /**
   * Without its slot it can be dropped while the source is down. It still drops the slots of table
   * copies.
   */
  private void dropSubscription(SqlSession target) throws SQLException {
    if (hasSubscription(target)) {
      target.run("ALTER SUBSCRIPTION %s DISABLE".formatted(name));
      LoadSettings.reset(target, target.value("SELECT current_user"));
      target.run("ALTER SUBSCRIPTION %s SET (slot_name = NONE)".formatted(name));
      target.run("DROP SUBSCRIPTION " + name);
    }
    RestrictedRole.dropAll(target, name);
  }

  /** After a cancelled start, a session of this import may still be creating the slot. */
  private void dropSlotAndPublication(SqlSession source) throws SQLException {
    String slot = " FROM pg_replication_slots WHERE slot_name = '%s'".formatted(name);
    source.within(SLOT_RELEASE_TIMEOUT);
    while (isTrue(source, "active" + slot)) {
      source.run("SELECT pg_terminate_backend(active_pid)" + slot);
      source.pause(Duration.ofMillis(50));
    }
    source.run("SELECT pg_drop_replication_slot(slot_name)" + slot);
    source.within(PostgresImportServers.UNLIMITED);
    source.run("DROP PUBLICATION IF EXISTS " + name);
  }
}
