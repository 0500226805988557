package io.upm.plugin.postgresql.online;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.WritePause;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.client.Unlogged;
import io.upm.plugin.postgresql.client.VerifiedConninfo;
import io.upm.plugin.postgresql.importing.ImportCatalog;
import io.upm.plugin.postgresql.load.UpgradeTraces;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.UpgradeStep;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The superuser's sessions on one primary, for one step of an upgrade. A session stays open until
 * the step ends, so that no login has to happen while the writes pause.
 */
final class UpgradeServer implements AutoCloseable {
  /** Copies and refreshes take as long as the data need. */
  static final Duration UNLIMITED = Duration.ofDays(20);

  /** Lets a session run DDL despite the {@link SchemaFreeze}. */
  static final String OWN_SESSION = "upm_upgrade.own_session";

  private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(15);

  /** The key of the advisory lock that each step holds. It spells "UPMU". */
  private static final int STEP_LOCK = 0x55504d55;

  private static final String SETTINGS =
      "; SET session_replication_role = replica; SET row_security = off; SET synchronous_commit = on; SET %s = on"
          .formatted(OWN_SESSION);

  private final PostgresLogin login;
  private final String name;
  private final Map<String, PostgresSession> sessions = new LinkedHashMap<>();

  private UpgradeServer(PostgresLogin login, String name) {
    this.login = login;
    this.name = name;
  }

  static UpgradeServer local(ActionContext context) {
    Instance instance = context.instance();
    return new UpgradeServer(
        PostgresLogin.administrator(instance, context.accounts()), instance.identity().unit());
  }

  /** Both sets have the same Secret, port and CA. */
  static UpgradeServer peer(UpgradeStep step, ActionContext context) {
    String host =
        Optional.ofNullable(step.peer())
            .orElseThrow(() -> PluginException.user("This step needs the parameter peer."));
    String unit = host.split("\\.", 2)[0];
    return new UpgradeServer(
        PostgresLogin.administrator(context.instance(), context.accounts())
            .atPeer(new Peer(unit, 0, host), context.instance()),
        unit);
  }

  /** Returns the name of its unit. */
  String name() {
    return name;
  }

  /** Returns the connection string of a subscription to one of its databases. */
  String conninfo(String database, ActionContext subscriber) {
    return login
            .withDatabase(database)
            .conninfo(PostgresLayout.of(subscriber.instance()).passfile())
        + VerifiedConninfo.options(login, subscriber.instance())
        + " connect_timeout=15 options='-c statement_timeout=0 -c idle_in_transaction_session_timeout=0 -c row_security=off'";
  }

  SqlSession maintenance() throws SQLException {
    return in(PostgresLogin.MAINTENANCE);
  }

  SqlSession in(String database) throws SQLException {
    PostgresSession session = sessions.get(database);
    if (session == null) {
      // Clients wait for these logins, so the loopback interface gets no TLS handshake.
      session =
          login.host().equals(PostgresLogin.LOOPBACK)
              ? PostgresSession.openForMonitoring(login.withDatabase(database), LOGIN_TIMEOUT)
              : PostgresSession.open(login.withDatabase(database), LOGIN_TIMEOUT);
      sessions.put(database, session);
      session.prepareForDdl();
      session.run(Unlogged.NO_SAMPLING + SETTINGS);
      session.within(UNLIMITED);
    }
    return session;
  }

  /** Limits all open sessions. */
  void within(Duration timeout) {
    sessions.values().forEach(session -> session.within(timeout));
  }

  boolean isStandby() throws SQLException {
    return ImportCatalog.isTrue(maintenance(), "pg_is_in_recovery()");
  }

  void requirePrimary() throws SQLException {
    if (isStandby()) {
      throw PluginException.retryable("%s is not the primary any more.".formatted(name), null);
    }
  }

  /** Waits for the server's other steps, and refuses one that a later step has overtaken. */
  void begin(UpgradeStep step) throws SQLException {
    requirePrimary();
    maintenance().run("SELECT pg_advisory_lock(%d)".formatted(STEP_LOCK));
    requireCurrent(step);
  }

  /** Like {@link #begin}, but ends an earlier step, which may never return. */
  void beginAtOnce(UpgradeStep step) throws SQLException {
    requirePrimary();
    requireCurrent(step);
    maintenance()
        .run(
            "SELECT pg_terminate_backend(pid) FROM pg_locks WHERE locktype = 'advisory' AND objid = %d AND pid <> pg_backend_pid() AND database = (SELECT oid FROM pg_database WHERE datname = current_database())"
                .formatted(STEP_LOCK));
    begin(step);
  }

  private void requireCurrent(UpgradeStep step) throws SQLException {
    String stored = setting(PostgresLogin.MAINTENANCE, UpgradeTraces.EPOCH);
    if (!stored.isEmpty() && Integer.parseInt(stored) > step.epoch()) {
      throw PluginException.user(
          "Step %d is outdated, because %s has seen step %s."
              .formatted(step.epoch(), name, stored));
    }
  }

  /** Returns one of the {@link UpgradeTraces}' settings, or the empty string. */
  String setting(String database, String setting) throws SQLException {
    return maintenance()
        .value(
            "SELECT %s FROM pg_database d WHERE datname = %s"
                .formatted(UpgradeTraces.setting(setting), Quoted.literal(database)));
  }

  static String assignment(String database, String setting, String value) {
    return "ALTER DATABASE %s SET %s = %s"
        .formatted(Quoted.identifier(database), setting, Quoted.literal(value));
  }

  /** A promotion changes it, and may have lost commits or slots. */
  String timeline() throws SQLException {
    return maintenance().value("SELECT left(pg_walfile_name(pg_current_wal_lsn()), 8)");
  }

  List<String> databases() throws SQLException {
    return ImportCatalog.column(
        maintenance(),
        "SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2 ORDER BY datname");
  }

  /** An empty template1 has no clients. */
  List<String> databasesOfClients() throws SQLException {
    return ImportCatalog.column(
        maintenance(),
        "SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2 AND (datname <> 'template1' OR oid IN (SELECT datoid FROM pg_replication_slots)) ORDER BY datname");
  }

  /** Returns the databases with data. Each needs a slot and a worker, so the others get none. */
  List<String> replicatedDatabases() throws SQLException {
    var found = new ArrayList<String>();
    for (String database : databases()) {
      if (ImportCatalog.isTrue(
          in(database),
          "EXISTS (SELECT" + ImportCatalog.RELATIONS + "AND relkind IN ('r', 'S', 'm'))")) {
        found.add(database);
      }
    }
    return found;
  }

  /** Like {@link #replicatedDatabases} for a fenced server, without a login to each database. */
  List<String> linkedDatabases() throws SQLException {
    return ImportCatalog.column(
        maintenance(),
        "SELECT datname FROM pg_database d WHERE %s IS NOT NULL ORDER BY datname"
            .formatted(UpgradeTraces.setting(UpgradeTraces.LINK)));
  }

  /** Drops the upgrade's slots whose names begin like this. */
  void dropSlots(String prefix) throws SQLException {
    String slots = " FROM pg_replication_slots WHERE slot_name ~ '^%s'".formatted(prefix);
    SqlSession session = maintenance();
    while (ImportCatalog.isTrue(session, "count(*) > 0" + slots)) {
      session.run("SELECT pg_terminate_backend(active_pid, 1000)" + slots + " AND active");
      session.run("SELECT pg_drop_replication_slot(slot_name)" + slots + " AND NOT active");
    }
  }

  /** It waits for the transactions that are open. */
  void recreateSlot(String database) throws SQLException {
    dropSlots(UpgradeTraces.objectName(database));
    in(database)
        .run(
            "SELECT pg_create_logical_replication_slot(?, 'pgoutput')",
            UpgradeTraces.objectName(database));
  }

  /** Waits until no failover can lose what the server has committed by now. */
  void awaitReplicas(int count, WritePause pause) throws SQLException {
    SqlSession session = maintenance();
    String position = session.value("SELECT pg_current_wal_flush_lsn()");
    while (!ImportCatalog.isTrue(
        session,
        "count(*) >= %d FROM pg_stat_replication r JOIN pg_stat_activity a USING (pid) WHERE a.datid IS NULL AND r.state = 'streaming' AND flush_lsn >= '%s' AND r.application_name <> 'pg_basebackup'"
            .formatted(count, position))) {
      pause.remaining("the standbys of " + name);
      session.pause(Duration.ofMillis(5));
    }
  }

  @Override
  public void close() {
    sessions.values().forEach(SqlSession::close);
  }
}
