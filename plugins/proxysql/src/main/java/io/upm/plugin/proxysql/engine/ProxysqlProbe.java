package io.upm.plugin.proxysql.engine;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.proxy.WriteRouting;
import io.upm.plugin.proxysql.ProxysqlEngine;
import io.upm.plugin.proxysql.client.AdminSql;
import io.upm.plugin.proxysql.client.WireSession;
import io.upm.spi.Password;
import io.upm.spi.engine.Account;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes ProxySQL, keeps its credentials as the Secret has them, and ends a hold that has timed
 * out. For one thread at a time.
 */
final class ProxysqlProbe {
  static final String MONITOR_ENABLED = "mysql-monitor_enabled";

  private static final Logger LOG = LoggerFactory.getLogger(ProxysqlProbe.class);

  /** Selects the Service's row while its hostgroup has no other server. */
  private static final String HELD =
      "comment = '%s' AND hostgroup_id NOT IN (SELECT hostgroup_id FROM mysql_servers WHERE status = 'ONLINE')"
          .formatted(AdminSql.SERVICE_COMMENT);

  private final AgentContext context;
  private @Nullable Instant heldSince;

  ProxysqlProbe(AgentContext context) {
    this.context = context;
  }

  Health probe(Instance instance, WireSession admin) throws SQLException {
    var files = new ProxysqlFiles(instance);
    loadVariables(files, admin);
    ProxysqlBackendCa.load(instance, admin);
    endExpiredHold(admin);
    String missing = "";
    if (admin.run("SELECT 1 FROM stats_mysql_connection_pool LIMIT 1").isEmpty()) {
      missing = "ProxySQL has no servers yet. It gets them from a ProxysqlSync.";
    } else if (admin.run("SELECT 1 FROM stats_mysql_users LIMIT 1").isEmpty()) {
      missing =
          "ProxySQL has no users yet. Its ProxysqlSync copies those that match spec.rule from MySQL.";
    }
    String version =
        admin.value(
            "SELECT variable_value FROM GLOBAL_VARIABLES WHERE variable_name = 'admin-version'");
    Health health =
        new Health(
            true,
            missing.isEmpty(),
            "",
            missing,
            Map.of(Health.RUNNING_VERSION, version),
            Map.of());
    String shunned =
        admin.value(
            "SELECT srv_host FROM stats_mysql_connection_pool WHERE status = 'SHUNNED' ORDER BY 1");
    if (!shunned.isEmpty()) {
      health =
          health.withFact(
              Health.ADVICE + "server",
              "ProxySQL can't connect to %s. Its log has the error. Check the network and the mysql-ssl_p2s parameters"
                  .formatted(shunned));
    }
    boolean refused =
        !admin
            .run(
                "SELECT 1 FROM monitor.mysql_server_ping_log WHERE ping_error LIKE 'Access denied%%' AND time_start_us > %s LIMIT 1"
                    .formatted(context.clock().instant().minusSeconds(30).toEpochMilli() * 1000))
            .isEmpty();
    return refused
        ? health.withFact(
            Health.ADVICE + "monitor",
            "MySQL refuses the monitor's login. Routing is not affected. Put the MySQL password of %s into the proxy's Secret"
                .formatted(instance.user(ProxysqlEngine.MONITOR)))
        : health;
  }

  private void loadVariables(ProxysqlFiles files, WireSession admin) throws SQLException {
    Map<String, String> configured = ProxysqlConfig.read(files.instance().layout().config());
    boolean starting = Files.exists(files.startMarker());
    if (Boolean.parseBoolean(configured.get(ProxysqlRequiredTls.PARAMETER))) {
      ProxysqlRequiredTls.enforce(admin);
    } else {
      ProxysqlRequiredTls.lift(admin);
    }
    var wanted = new HashMap<String, String>(starting ? configured : Map.of());
    wanted.remove(ProxysqlRequiredTls.PARAMETER);
    wanted.putAll(files.credentials(context.accounts()));
    wanted.put(
        MONITOR_ENABLED,
        files.password(context.accounts(), ProxysqlEngine.MONITOR).isPresent()
            ? configured.getOrDefault(MONITOR_ENABLED, "true")
            : "false");
    ProxysqlVariables.load(admin, wanted);
    // Saved variables would bring back a removed parameter at the next start.
    if (!admin.run("SELECT 1 FROM disk.GLOBAL_VARIABLES LIMIT 1").isEmpty()) {
      admin.run("DELETE FROM disk.GLOBAL_VARIABLES");
    }
    if (starting) {
      FileWork.run("The start can't be recorded", () -> Files.deleteIfExists(files.startMarker()));
    }
    for (Account account : List.of(ProxysqlEngine.REMOTE_ADMIN, ProxysqlEngine.LOCAL_ADMIN)) {
      repairAsteriskLogin(files, account, admin);
    }
  }

  /**
   * After a caching_sha2_password login, ProxySQL caches the password, and takes one with a leading
   * asterisk for a hash. Reloading clears that cache.
   */
  private void repairAsteriskLogin(ProxysqlFiles files, Account account, WireSession admin)
      throws SQLException {
    Optional<Password> password =
        files.password(context.accounts(), account).filter(one -> one.reveal().startsWith("*"));
    if (password.isPresent()) {
      try {
        LocalAdmin.login(files.instance(), files.instance().user(account), password.get()).close();
      } catch (SQLException refused) {
        ProxysqlVariables.load(admin, files.credentials(_ -> Optional.empty()));
        ProxysqlVariables.load(admin, files.credentials(context.accounts()));
      }
    }
  }

  private void endExpiredHold(WireSession admin) throws SQLException {
    Instant now = context.clock().instant();
    boolean held =
        !admin
            .run(
                "SELECT 1 FROM mysql_servers WHERE %s UNION SELECT 1 FROM mysql_query_rules WHERE active AND rule_id = %s"
                    .formatted(HELD, AdminSql.DRAIN_RULE))
            .isEmpty();
    heldSince = held ? Objects.requireNonNullElse(heldSince, now) : null;
    if (heldSince != null && now.isAfter(heldSince.plus(WriteRouting.HOLD_TIMEOUT))) {
      LOG.warn("The hold has timed out. Writes go to the database's read-write Service.");
      admin.runAll(AdminSql.endDrain());
      admin.runAll(
          List.of(
              "UPDATE mysql_servers SET status = 'ONLINE' WHERE " + HELD, AdminSql.LOAD_SERVERS));
      heldSince = null;
    }
  }
}
