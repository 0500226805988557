package io.upm.plugin.proxysql.sync;

import io.upm.plugin.kit.proxy.RunningTransactions;
import io.upm.plugin.proxysql.client.AdminSql;
import io.upm.plugin.proxysql.client.WireSession;
import io.upm.spi.topology.Endpoint;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Drains one proxy before a switchover.
 *
 * <p>After an INSERT with an AUTO_INCREMENT value, ProxySQL keeps a session on its server
 * connection for LAST_INSERT_ID(). A busy session would never let go. So that is turned off first,
 * while writes continue. Until they resume, a rule refuses statements that would get a wrong ID.
 */
final class ProxysqlDrain {
  private static final Duration POLL = Duration.ofMillis(5);

  /** UPM's default for how long ProxySQL keeps an idle session on its connection, and a margin. */
  private static final Duration RELEASE_TIMEOUT = Duration.ofMillis(2100);

  private static final String TRANSACTIONS =
      "SELECT trx_mysql_thread_id, trx_started FROM information_schema.innodb_trx WHERE trx_mysql_thread_id <> 0";

  /** InnoDB refreshes that table only if nobody has read it for 100 ms. */
  private static final Duration TRANSACTION_POLL = Duration.ofMillis(120);

  private ProxysqlDrain() {}

  /** Without multiplexing, a session never releases its server connection. */
  static boolean keepsSessions(WireSession admin) throws SQLException {
    return admin
        .value(
            "SELECT variable_value FROM GLOBAL_VARIABLES WHERE variable_name = "
                + AdminSql.text(AdminSql.MULTIPLEXING))
        .equals("false");
  }

  /** Waits for the primary's transactions, because ProxySQL doesn't show those of its sessions. */
  static boolean awaitTransactions(WireSession primary, long deadline)
      throws SQLException, InterruptedException {
    RunningTransactions.await(
        () -> primary.run(TRANSACTIONS).stream().map(String::valueOf).toList(),
        deadline,
        TRANSACTION_POLL);
    return true;
  }

  static void run(WireSession admin, ServerPlan plan) throws SQLException, InterruptedException {
    admin.runAll(AdminSql.beginDrain());
    loadWithoutAutoIncrementDelay(admin);
    Endpoint primary = plan.database().primary().orElseThrow();
    String inUse =
        "SELECT 1 FROM stats_mysql_connection_pool WHERE ConnUsed > 0 AND status <> 'OFFLINE_HARD' AND (hostgroup = %s OR hostgroup = %s AND srv_host = %s AND srv_port = %s)"
            .formatted(
                plan.spec().routing().writerHostgroup(),
                plan.spec().routing().readerHostgroup(),
                AdminSql.text(primary.host()),
                primary.port());
    awaitNoRow(admin, inUse, RELEASE_TIMEOUT);
    admin.runAll(plan.statements());
    awaitNoRow(admin, inUse, Duration.ofSeconds(plan.spec().routing().drainSeconds()));
  }

  /** The table gets its values back at once, so that any later LOAD restores them. */
  private static void loadWithoutAutoIncrementDelay(WireSession admin) throws SQLException {
    String delay = "mysql-auto_increment_delay_multiplex";
    String timeout = delay + "_timeout_ms";
    Map<String, String> configured =
        admin.pairs("SELECT * FROM GLOBAL_VARIABLES WHERE variable_name LIKE '" + delay + "%'");
    admin.runAll(
        List.of(
            AdminSql.setVariable(delay, "0"),
            AdminSql.setVariable(timeout, "61"),
            AdminSql.LOAD_VARIABLES));
    admin.runAll(
        configured.entrySet().stream()
            .map(one -> AdminSql.setVariable(one.getKey(), one.getValue()))
            .toList());
  }

  private static void awaitNoRow(WireSession admin, String query, Duration timeout)
      throws SQLException, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (System.nanoTime() < deadline && !admin.run(query).isEmpty()) {
      Thread.sleep(POLL);
    }
  }
}
